model: rpc/retries
title: A retry storm and how to stop it
question: What does a 10 s outage do to clients that retry a query once, and how does a retry budget help?
fix:
  semantics: at-least-once
  arrivalRate: 240/s
  requestLoss: 0
  replyLoss: 0
  latency: 0
  bandwidth: unlimited
  executionTime: exponential(3.333ms)
  servers: 1
  timeout: 1s
  attempts: 2
  backoff: none
  outageStart: 20s
  outageLength: 10s
  sliceStart: 142s
  sliceLength: 4s
vary:
  retryBudget: [unlimited, 0.1, 0.02]
run:
  warmUp: 0s
  horizon: 148s
  replications: 5
  series: { intervals: 74, replications: 5 }
accept: { no-warm-up: the charts show the whole run around the outage }
measure: [sliceRequests, sliceGoodput, requestRate, throughput]
charts:
  - id: requests
    kind: timeseries
    title: Requests that reach the server
    x: time
    y: requestRate
    by: retryBudget
    band: ci
    yLabel: Requests per second
    caption: A server with a capacity of 300 requests per second is down from 20 to 30 s. Without a retry budget the load doubles and stays there.
  - id: goodput
    kind: timeseries
    title: Queries answered in time
    x: time
    y: throughput
    by: retryBudget
    band: ci
    yLabel: Successful queries per second
    caption: The storm sustains itself long after its trigger has gone (Bronson et al., HotOS 2021).
claims:
  - claim: Without a budget the load stays doubled two minutes after the outage.
    expect: sliceRequests[retryBudget == 'unlimited'] > 1.9 * 240
    source: Bronson, Aghayev, Charapko and Zhu, HotOS 2021
  - claim: A retry budget of 10 % or less ends the storm.
    expect: sliceRequests[retryBudget == 0.1] < 1.2 * 240
    source: Bronson, Aghayev, Charapko and Zhu, HotOS 2021
