# yaml-language-server: $schema=../study.schema.json
model: coordination/replicas
title: Availability and latency by number of replicas
question: How often does a write fail, and how long does it take, when more replicas are added?
fix: { rate: 2/s, writeShare: 50%, meanUp: 19s, meanDown: 1s, serviceTime: exponential(1ms) }
vary:
  quorum: [majority, write-all]
  replicas: [1, 2, 3, 4, 5, 6]
opening: { quorum: write-all }
run: { warmUp: 100s, horizon: 10100s, replications: 10 }
measure: [unwritable, writeTime]
charts:
  - id: unwritable
    kind: line
    title: Failed writes
    x: replicas
    y: unwritable
    by: quorum
    yScale: log
    yLabel: Fraction of writes
    overlay: theory
    caption: Each replica is down for 5 % of the time. A majority of an even number is one more than half.
  - id: time
    kind: line
    title: Write latency
    x: replicas
    y: writeTime
    by: quorum
    band: ci
    caption: The mean response time of a replica is 1 ms.
claims:
  - claim: With three or more replicas, writes fail less often with a majority quorum than with write-all.
    expect: unwritable[quorum == 'majority'] < unwritable[quorum == 'write-all']
    at: replicas >= 3
accept: { wide-intervals: the chart spans three powers of ten }
