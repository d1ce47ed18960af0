# yaml-language-server: $schema=../study.schema.json
title: Why is a service throttled at 30 % of its CPU limit?
question: A service uses far less CPU than its limit on average. What does the limit do to its latency?
description: >-
  Linux enforces a CPU limit as a quota for each period of 100 ms, and unused quota is lost. A request that needs more than is left
  waits for the next period, however idle the service was before. The sizes are ours.
system:
  clients: { part: open-clients, rate: 4/s, calls: api }
  api: { part: service, cpu: 200m, work: exponential(15ms) }
vary:
  clients.rate: [2/s, 4/s, 6/s]
  api.cpu: [200m, 500m, 1, unlimited]
run: { warmUp: 10s, horizon: 30min, replications: 10 }
measure: [clients.p99Latency, api.cpuUsage, api.throttled]
charts:
  - id: latency
    kind: line
    title: 4 requests per second use 60m of CPU
    x: clients.rate
    y: clients.p99Latency
    by: api.cpu
    band: ci
    names: { api.cpu: { 0.2: 200m, 0.5: 500m, 1: 1 core, unlimited: no limit } }
    xLabel: Load (requests/s)
    yLabel: p99 latency (s)
claims:
  - claim: At 4 requests per second, the service uses 30 % of a limit of 200m.
    expect: api.cpuUsage[api.cpu == 0.2] == 0.3
    at: clients.rate == 4
    within: 5%
    source: The utilisation law, with 4 times 15 ms of work in each second
  - claim: With that limit, the p99 latency is above 200 ms even at the lightest load.
    expect: clients.p99Latency[api.cpu == 0.2] >= 200ms
    source: 1.8 % of the requests need more than three quotas of 20 ms, so they span at least two whole periods
  - claim: Without a limit, it is 69 ms.
    expect: clients.p99Latency[api.cpu == 'unlimited'] == 69ms
    at: clients.rate == 4
    within: 5%
    source: The 99th percentile of the work, 15 ms times ln 100
lesson:
  name: CPU throttling
  teaser: Throttled at 30 % of its limit
  headline: A service uses 30 % of its CPU limit. Why is it slow?
  story: >-
    A request needs 15 ms of CPU on average, and the limit is 200m. Yet the service is throttled in 27 % of its active periods, and
    one request in a hundred takes about 500 ms.
  picture: { overTime: [clients.p99Latency] }
  objective: clients.p99Latency < 100ms
  try: Raise the limit to one core. What happens to the slowest requests?
  set: { api.cpu: 1 }
  whatIf: What if the limit is one core?
  verdict: The tail shrinks to 70 ms.
  answer: >-
    The limit is a quota for each tenth of a second, and idle time earns no credit. One long request, or a few at once, use it up
    and wait for the next period. Average usage does not show this.
  source:
    text: The Linux kernel, CFS Bandwidth Control
    url: https://github.com/torvalds/linux/blob/master/Documentation/scheduler/sched-bwc.rst
