model: rpc/replication-stub
title: Waiting for the first, a majority or all
question: How does call latency depend on the number of replicas and on how many replies the stub waits for?
fix:
  serviceTime: exponential(10ms)
vary:
  pass: [first, majority, all]
  replicas: [1, 2, 3, 5, 7, 9, 13, 17, 25]
opening: { pass: all, replicas: 5 }
run:
  warmUp: 10s
  horizon: 110s
  replications: 5
measure: [meanCall, p99Call, messages]
charts:
  - id: time
    kind: line
    title: Mean latency of a call
    x: replicas
    y: meanCall
    by: pass
    band: ci
    overlay: theory
    caption: Exponential service times of 10 ms at each replica, no queueing. With an even number of replicas, a majority is half plus one.
claims:
  - claim: With several replicas, waiting for the first reply is faster than waiting for a majority, and waiting for all is slowest.
    expect: meanCall[pass == 'first'] < meanCall[pass == 'majority'] < meanCall[pass == 'all']
    at: replicas >= 3
