# yaml-language-server: $schema=../study.schema.json
model: machines/time-slices
title: Fairness of proportional-share schedulers
question: How far does a process with twice the weight deviate from its CPU share, by window length and scheduler?
vary:
  turns: [lottery, stride, round-robin]
  window: [10, 31, 100, 310, 1000, 3100]
run: { horizon: 10000s, replications: 5 }
measure: [deviation, received]
charts:
  - id: deviation
    kind: line
    title: Standard deviation of the time slices received
    x: window
    xScale: log
    y: deviation
    by: turns
    band: ci
    overlay: theory
claims:
  - claim: Stride scheduling is never off by more than one time slice; the error of a lottery grows with the window.
    expect: deviation[turns == 'stride'] < 0.2 * deviation[turns == 'lottery']
    at: window >= 100
