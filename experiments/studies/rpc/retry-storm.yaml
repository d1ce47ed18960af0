model: rpc/retries
title: A retry storm and how to stop it
question: What does a 10 s outage do to clients that retry a query once, and how does a retry budget help?
fix:
  semantics: at-least-once
  callRate: 240/s
  requestLoss: 0
  replyLoss: 0
  latency: 0
  bandwidth: 0
  executionTime: exponential(3.333ms)
  servers: 1
  timeout: 1s
  attempts: 2
  backoff: none
  outageStart: 20s
  outageLength: 10s
  sliceLength: 4s
vary:
  retryBudget: [unlimited, 0.1, 0.02]
  sliceStart: [2, 6, 10, 14, 18, 22, 26, 30, 34, 38, 46, 54, 62, 70, 78, 86, 94, 102, 110, 118, 130, 142]
opening: { sliceStart: 110 }
run:
  warmUp: 0s
  horizon: 148s
  replications: 5
accept: { no-warm-up: each run measures one time window around the outage }
measure: [sliceRequests, sliceGoodput]
charts:
  - id: requests
    kind: line
    title: Requests that reach the server
    x: sliceStart
    y: sliceRequests
    by: retryBudget
    band: ci
    xLabel: Time (s)
    yLabel: Requests per second
    caption: A server with a capacity of 300 requests per second is down from 20 to 30 s. Without a retry budget the load doubles and stays there.
  - id: goodput
    kind: line
    title: Queries answered in time
    x: sliceStart
    y: sliceGoodput
    by: retryBudget
    band: none
    xLabel: Time (s)
    yLabel: Successful queries per second
    caption: The storm sustains itself long after its trigger has gone (Bronson et al., HotOS 2021).
claims:
  - claim: Without a budget the load stays doubled two minutes after the outage.
    expect: sliceRequests[retryBudget == 'unlimited'] > 1.9 * 240
    at: sliceStart == 142
    source: Bronson, Aghayev, Charapko and Zhu, HotOS 2021
  - claim: A retry budget of 10 % or less ends the storm.
    expect: sliceRequests[retryBudget == 0.1] < 1.2 * 240
    at: sliceStart == 142
    source: Bronson, Aghayev, Charapko and Zhu, HotOS 2021
