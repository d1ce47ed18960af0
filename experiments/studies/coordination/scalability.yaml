# yaml-language-server: $schema=../study.schema.json
model: coordination/scalability
title: The peak of the Universal Scalability Law
question: At how many concurrent users does the SPEC SDM91 benchmark peak, and what would a switch change?
vary:
  pace: [together, apart]
  medium: [bus, switched]
  processors: [1, 9, 18, 36, 54, 72, 90, 108, 144, 180, 216]
opening: { processors: 108 }
run: { warmUp: 50s, horizon: 550s, replications: 5 }
measure: [throughput, measured]
charts:
  - id: law
    kind: line
    title: Measurements and fitted law
    x: processors
    y: [measured, throughput]
    where: { pace: together, medium: bus, processors: [1, 18, 36, 72, 108, 144, 216] }
    band: ci
    xLabel: Concurrent users
    yLabel: Scripts per hour
    caption: Measured throughput of the SPEC SDM91 benchmark, and that of a simulated bus with the contention and coherency that fit it best.
  - id: systems
    kind: line
    title: Throughput by interconnect
    x: processors
    y: throughput
    by: medium
    facet: pace
    band: ci
    overlay: theory
    xLabel: Concurrent users
    yLabel: Scripts per hour
    caption: The same work on a bus and on a switch with 16 paths, with a barrier after each job (together) and without (apart).
claims:
  - claim: On a bus, throughput falls beyond 108 users.
    expect: throughput[processors == 108] > throughput[processors == 144] > throughput[processors == 216]
    at: medium == 'bus'
  - claim: A switch has more throughput than a bus.
    expect: throughput[medium == 'switched'] > throughput[medium == 'bus']
    at: processors >= 36
