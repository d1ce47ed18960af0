# yaml-language-server: $schema=../study.schema.json
model: queueing/closed-network
title: Throughput of a closed network between its bounds
question: How do throughput and response time follow from the service demands, and where is the knee?
vary:
  population: [1, 2, 4, 6, 8, 10, 12, 15, 20, 25, 30]
run:
  warmUp: 500s
  horizon: 10500s
  replications: 8
measure: [throughput, throughputBound, meanResponse, bottleneckUtilisation, knee]
charts:
  - id: throughput
    kind: line
    title: Throughput and its bound
    x: population
    y: [throughput, throughputBound]
    band: ci
    overlay: theory
  - id: response
    kind: line
    title: Response time
    x: population
    y: meanResponse
    band: ci
    overlay: theory
