# yaml-language-server: $schema=../study.schema.json
model: clusters/dispatch
title: Load balancing policies compared
question: What is the response time of ten servers, by load and load balancing policy?
vary:
  policy: [random, round-robin, best-of-2, least-loaded, central-queue]
  rate: [1/s, 3/s, 5/s, 6/s, 7/s, 8/s, 8.5/s, 9/s, 9.5/s]
opening: { policy: round-robin }
run: { warmUp: 500s, horizon: 5500s, replications: 5 }
measure: [meanTime, p99Time]
charts:
  - id: time
    kind: line
    title: Mean response time
    x: rate
    xLabel: Requests per second (capacity 10)
    y: meanTime
    yScale: log
    by: policy
    band: ci
    overlay: theory
    caption: Ten servers with a mean service time of one second.
claims:
  - claim: At loads of 70 % and above, best of two beats round robin, and least loaded beats both.
    expect: meanTime[policy == 'least-loaded'] < meanTime[policy == 'best-of-2'] < meanTime[policy == 'round-robin']
    at: rate >= 7
