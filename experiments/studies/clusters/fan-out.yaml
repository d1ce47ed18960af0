# yaml-language-server: $schema=../study.schema.json
model: clusters/fan-out
title: One slow request in a hundred
question: How many queries are slow if each waits for many leaf servers, and each leaf is slow on one request in a hundred?
fix: { rate: 100/s }
vary:
  hedgeAfter: [unlimited, 10ms]
  leaves: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000]
opening: { hedgeAfter: unlimited }
run: { warmUp: 2s, horizon: 102s, replications: 5 }
measure: [slow, meanTime, extraRequests]
charts:
  - id: slow
    kind: line
    title: Queries that wait for a slow leaf
    x: leaves
    xScale: log
    y: slow
    yLabel: Fraction of slow queries
    by: hedgeAfter
    band: ci
    caption: A leaf responds in 5 ms, but takes 1 s on one request in a hundred.
claims:
  - claim: With a hundred leaves, hedging keeps almost all queries fast for 1 % more requests.
    expect: slow[hedgeAfter == 10ms] < 0.05 * slow[hedgeAfter == 'unlimited']
    at: leaves == 100
