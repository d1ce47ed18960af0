# yaml-language-server: $schema=../study.schema.json
model: machines/load-sharing
title: The best threshold for load sharing
question: At what queue length should a new process probe for another machine, by load?
fix: { nodes: 200 }
vary:
  threshold: [1, 2, 3]
  arrivalRate: [0.3/s, 0.5/s, 0.6/s, 0.7/s, 0.8/s, 0.85/s, 0.9/s, 0.95/s]
run: { warmUp: 100s, horizon: 500s, replications: 5 }
measure: [meanLatency, placed]
charts:
  - id: response
    kind: line
    title: Mean time in system
    x: arrivalRate
    y: meanLatency
    by: threshold
    band: ci
    overlay: theory
    caption: 200 machines, exponential work of 1 s, three probes.
claims:
  - claim: With three probes, a threshold of 1 is best up to a load of 60 %.
    expect: meanLatency[threshold == 1] < meanLatency[threshold == 2] < meanLatency[threshold == 3]
    at: arrivalRate <= 0.6
