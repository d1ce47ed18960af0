# yaml-language-server: $schema=../study.schema.json
model: parts/faults
title: How long a server takes to clear the backlog of an outage
question: Requests queue while a server is unreachable. How long does it take to recover, and how does that depend on the load?
fix: { faults: [{ kind: partition, part: web, at: 1min, for: 10s }], web.work: exponential(10ms) }
vary:
  clients.rate: [20/s, 40/s, 60/s, 70/s, 80/s, 85/s, 90/s]
  intensity: [0.5, 1, 2]
opening: { clients.rate: 70/s }
run: { warmUp: 30s, horizon: 10min, replications: 10 }
measure: [web.recovery, clients.meanLatency]
charts:
  - id: recovery
    kind: line
    x: clients.rate
    y: web.recovery
    by: intensity
    band: ci
    yLabel: Recovery time (s)
