# yaml-language-server: $schema=../study.schema.json
model: messaging/data-space
title: Tuple types that share a bounded space
question: What fraction of tuples is rejected, by the limit on stored tuples and on waiting consumers?
vary:
  kinds: [1, 10, 100]
  room: [1, 2, 5, 10, 20, 50]
derive:
  places: room
opening: { kinds: 10 }
run:
  warmUp: 5000s
  horizon: 105000s
  replications: 5
measure: [outRefused, meanWait]
charts:
  - id: refused
    kind: line
    title: Rejected tuples
    x: room
    xScale: log
    xLabel: Limit on stored tuples and on waiting consumers
    y: outRefused
    yLabel: Fraction of tuples rejected
    yScale: log
    by: kinds
    band: ci
    overlay: theory
    caption: Consumers and tuples arrive at the same rate; each consumer takes only its own type.
claims:
  - claim: The more tuple types share a space, the more often it is full.
    expect: outRefused[kinds == 1] < outRefused[kinds == 10] < outRefused[kinds == 100]
    at: room >= 5
