# yaml-language-server: $schema=../study.schema.json
model: clusters/fan-out
title: The tail at scale
question: How often is a query slow that waits for all its servers? Dean and Barroso, The tail at scale, CACM 56(2), 2013.
fix: { hedgeAfter: unlimited, slowFrom: 500ms, rate: 10/s }
vary:
  leafTime: ['empirical(10ms 99, 1s 1)', 'empirical(10ms 999, 1s 1)', 'empirical(10ms 9999, 1s 1)']
  leaves: [25, 50, 100, 200, 350, 500, 1000, 1500, 2000]
opening: { leaves: 100 }
run: { warmUp: 2s, horizon: 202s, replications: 10 }
measure: [slow]
charts:
  - id: figure
    title: Queries that take a second
    kind: line
    x: leaves
    y: slow
    by: leafTime
    names:
      leafTime:
        'empirical(10ms 99, 1s 1)': 1 in 100
        'empirical(10ms 999, 1s 1)': 1 in 1000
        'empirical(10ms 9999, 1s 1)': 1 in 10 000
    xLimits: [0, auto]
    xTicks: [0, 500, 1000, 1500, 2000]
    xLabel: Number of servers
    yLabel: Fraction of slow queries
    annotations:
      - { x: 100, y: 0.63, text: 63 % }
      - { x: 1800, y: 0.27, text: almost 1 in 5 }
claims:
  - claim: With 100 servers that are each slow once in 100 requests, 63 % of the queries are slow.
    expect: slow == 0.63
    at: leaves == 100 and mean(leafTime) > 15ms
    within: 5%
    source: Dean and Barroso, CACM 56(2), 2013
  - claim: With 2000 servers that are each slow once in 10 000 requests, almost one query in five is slow.
    expect: 0.17 < slow < 0.2
    at: leaves == 2000 and mean(leafTime) < 10.5ms
    source: Dean and Barroso, CACM 56(2), 2013
