# yaml-language-server: $schema=../study.schema.json
model: protocols/chord
title: Chord under churn
question: How often must nodes stabilise to keep lookups right, if each is up for half an hour on average?
faults: [{ kind: churn, up: exponential(30min), down: exponential(10min) }]
fix:
  nodes: 64
  arrivalRate: 0.02/s
  fingerPeriod: 1min
vary:
  stabilisePeriod: [15s, 30s, 60s, 120s]
run:
  warmUp: 45min
  horizon: 4h
  replications: 5
measure: [wrongShare, meanHops, timeouts, lookup.meanLatency, network.bytesSent]
charts:
  - id: wrong
    title: Wrong lookups by the time between stabilisation rounds
    kind: line
    x: stabilisePeriod
    y: wrongShare
    band: ci
