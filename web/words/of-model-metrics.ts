import type { Table } from './table.ts'

/** Labels of the metrics whose names do not speak for themselves, by model; `any` serves all bundled models. */
export const metricsOfModels: Table = {
  any: `success: Success rate; hits: Hit ratio; meanTime: Mean response time; p50Time: Median response time
    p99Time: 99th percentile of response time; p999Time: 99.9th percentile of response time; speedUp: Speed-up
    meanCall: Mean call latency; p99Call: 99th percentile of call latency; response: Mean response time
    rejection: Rejection rate; refused: Rejection rate; waitProbability: Probability of waiting
    catchUp: Catch-up time; failedShare: Share of failed lookups; wrongShare: Share of wrong answers
    deadShare: Share of dead entries; uploadUse: Upload utilisation; downloadUse: Download utilisation
    found: Share of senders identified; effectiveSet: Size of the anonymity set; lowerBound: Lower bound of the makespan
    carried: Carried traffic; forces: Forced log writes; originRate: Origin requests per second
    completion: Completion time; fairness: Fairness index; stretch: Latency stretch; knee: Saturation point`,
  'clusters/dispatch': `busiest: Utilisation of the busiest server`,
  'clusters/fan-out': `slow: Share of slow queries; extraRequests: Hedged requests per leaf request`,
  'clusters/map-reduce': `copies: Backup tasks`,
  'clusters/slice-bandwidth': `cappedRate: Throttled rate; cappedAfter: Time until throttling`,
  'clusters/slices': `slowest: Slowdown of a parallel task; slowdown: Slowdown of a subtask; wait: Wake-up delay; share: CPU share`,
  'clusters/task-graph': `idle: Share of idle time`,
  'clusters/tiers': `waitingThreads: Blocked threads`,
  'clusters/work-stealing': `steals: Steals per task`,
  'control/feedback': `growth: Growth of the oscillation; settling: Settling time`,
  'coordination/failure-detection': `detection: Detection time; alarmRate: False alarms per second; alarms: False alarms per heartbeat`,
  'coordination/logical-clocks': `early: Messages received before sent; wrongOrder: Misordered causal pairs`,
  'coordination/lost-updates': `surviving: Share of surviving updates; wrongTotals: Share of wrong totals`,
  'coordination/redundancy': `unavailable: Unavailability; mttf: Mean time to failure`,
  'coordination/replicas': `unwritable: Share of failed writes; unreadable: Share of failed reads; writeTime: Write latency
    readTime: Read latency`,
  'coordination/scalability': `measured: Measured throughput`,
  'machines/code-migration': `total: Total time; away: Migration time; perAccess: Time per access; sent: Data sent`,
  'machines/live-migration': `total: Migration time; sent: Memory transferred; rounds: Pre-copy rounds`,
  'machines/load-sharing': `placed: Share of processes sent elsewhere`,
  'machines/time-slices': `deviation: Standard deviation of time slices; received: Time slices received`,
  'messaging/consumer-group': `largestShare: Share of the busiest consumer; lag: Consumer lag`,
  'messaging/data-space': `outRefused: Share of rejected tuples; inRefused: Share of rejected requests`,
  'messaging/mail': `canSend: Share of time able to send; canReceive: Share of time able to receive`,
  'messaging/publish-subscribe': `staleness: Notification delay; messageRate: Messages per second`,
  'messaging/queue': `effects: Effects per message; executed: Executions per message; sent: Deliveries per message`,
  'messaging/stream': `gaps: Share of packets not played`,
  'naming/dns': `stale: Share of stale answers; queries: Upstream queries per second`,
  'naming/dns-resolution': `topQueries: Top-level queries per second`,
  'naming/mobile-objects': `asked: Sites visited per lookup; meanUpdate: Update delay per move`,
  'network/address-translation': `cut: Share of flows cut off`,
  'network/availability': `availability: Host availability; delivered: Share of messages delivered`,
  'network/communication-time': `communicationShare: Share of time on the network`,
  'network/firewall': `largestRate: Capacity`,
  'network/link': `queueDrops: Drop rate`,
  'network/random-access': `untilCrowd: Time until collapse; backlog: Backlogged stations`,
  'network/tcp-transfer': `overhead: Latency over transmission time`,
  'p2p/aggregation': `variance: Remaining variance; mean: Mean of the values`,
  'p2p/bittorrent': `maxServed: Largest upload; contributorTime: Download time of contributors
    freeRiderTime: Download time of free riders; originShare: Share from the initial seeds; growth: Growth of the crowd`,
  'p2p/can': `largestVolume: Largest zone over the mean; shareAtVolume: Share of zones of the counted volume`,
  'p2p/chord': `messages: Messages per lookup; timeouts: Time-outs per lookup; bandwidth: Traffic per node
    misledShare: Share of wrong successors`,
  'p2p/epidemic': `traffic: Messages per site; lastDelay: Cycles to the last site`,
  'p2p/kademlia': `messages: Messages per lookup; timeouts: Time-outs per lookup; bandwidth: Traffic per node`,
  'p2p/pastry': `messages: Messages per lookup; timeouts: Time-outs per lookup; bandwidth: Traffic per node
    deadLeafShare: Share of dead leaf set entries`,
  'p2p/peer-sampling': `deadLinks: Dead links per node; inDegreeSd: Standard deviation of in-degree
    shareAtDegree: Share of nodes of that in-degree; outsideLargest: Share of disconnected nodes
    components: Connected components; inDegreeMin: Minimum in-degree; inDegreeMax: Maximum in-degree`,
  'p2p/search': `messages: Messages per query; duplicates: Share of duplicates; busiest: Messages at the busiest node`,
  'p2p/super-peers': `aggregateLoad: Total traffic; superPeerLoad: Traffic per super-peer; clientLoad: Traffic per client
    served: Availability`,
  'p2p/t-man': `missing: Share of missing links; growth: Convergence speed`,
  'queueing/fork-join': `meanSyncDelay: Mean synchronisation delay`,
  'queueing/machine-repair': `meanDownTime: Mean downtime; meanWorking: Working machines`,
  'queueing/mmck': `blocking: Blocking probability`,
  'queueing/processor-sharing': `shortSlowdown: Slowdown of short jobs; longSlowdown: Slowdown of long jobs`,
  'queueing/tandem': `firstCustomers: Customers at the first station; secondCustomers: Customers at the second station
    thirdCustomers: Customers at the third station; emptyProbability: Share of time empty`,
  'rpc/call': `callerBlocked: Blocked time per call`,
  'rpc/optimistic-update': `calls: Total attempts`,
  'rpc/replication-stub': `messages: Requests per call`,
  'rpc/retries': `transmissions: Requests per call; executions: Executions per call; errorExecuted: Failed although executed
    tableSize: Duplicate table size; sliceRequests: Request rate in the interval; sliceGoodput: Goodput in the interval`,
  'servers/state': `relativeLoad: Relative consistency traffic; records: Leases or callbacks`,
  'threads/thread-mapping': `meanCycle: Mean cycle time`,
  'transactions/commit': `time: Transaction time; writes: Log writes`,
  'transactions/orphans': `orphans: Orphaned resources; delay: Clean-up delay; halfDone: Share of partial writes`,
  'transactions/two-phase-commit': `time: Commit time; messages: Messages per transaction; writes: Log writes`,
  'web/consistent-hashing': `largestShare: Largest load over the mean; spread: Coefficient of variation
    movedByJoin: Keys moved by a join; movedByLeave: Keys moved by a leave`,
  'web/page': `pageTime: Page load time; bytes: Data sent; opened: Connections opened`,
  'web/request-routing': `distance: Distance to the edge server; lost: Lost requests`,
  'webos/aliases': `largestShare: Largest load over the mean; spread: Coefficient of variation
    overloaded: Share of overloaded replicas`,
  'webos/offline-files': `conflicts: Files in conflict; replayed: Files replayed`,
  'webos/replica-choice': `serverTime: Time at the replica; reports: Load reports per second`,
  'webos/server-choice': `lost: Lost requests; delayed: Delayed requests; firstResponse: Response time of first requests
    laterResponse: Response time of later requests`,
  'webos/shared-files': `messages: Messages per second; fetches: Share of reads fetched`,
}
