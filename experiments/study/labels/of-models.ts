/** Labels that the models with `labels` of their own have in common, in the format of `table.ts`. */
export const sharedLabels = {
  parameters: `think: Think time; work: Service time; service: Service time; rate: Arrival rate; cpu: CPU time; disk: Disk time
    meanUp: Mean uptime; meanDown: Mean downtime; discipline: Scheduling discipline; alpha: Zipf exponent
    exponent: Zipf exponent; skew: Zipf exponent; points: Virtual nodes; quantum: Time slice; blocking: Blocking time
    loadPeriod: Time between load reports; loss: Loss rate; catalogue: Objects in the catalogue
    failedFraction: Share of failed nodes; missRatio: Cache miss ratio; corrupt: Corrupt members
    failsAt: Time of the failure; detection: Detection time; revolution: Disk rotation time; mss: Maximum segment size`,
  metrics: `success: Success rate; hits: Hit ratio; meanTime: Mean response time; p50Time: Median response time
    p99Time: 99th percentile of response time; p999Time: 99.9th percentile of response time; speedUp: Speed-up
    meanCall: Mean call latency; p99Call: 99th percentile of call latency; response: Mean response time
    rejection: Rejection rate; refused: Rejection rate; waitProbability: Probability of waiting
    catchUp: Catch-up time; failedShare: Share of failed lookups; wrongShare: Share of wrong answers
    deadShare: Share of dead entries; uploadUse: Upload utilisation; downloadUse: Download utilisation
    found: Share of senders identified; effectiveSet: Size of the anonymity set; lowerBound: Lower bound of the makespan
    carried: Carried traffic; forces: Forced log writes; originRate: Origin requests per second
    completion: Completion time; fairness: Fairness index; stretch: Latency stretch; knee: Saturation point`,
}
