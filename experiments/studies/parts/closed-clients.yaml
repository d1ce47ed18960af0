# yaml-language-server: $schema=../study.schema.json
model: parts/closed-clients
title: How many closed-loop clients a system can serve
question: Beyond how many clients does each extra one only add waiting time?
vary:
  clients.number: { range: 5..50, step: 5 }
run: { warmUp: 60s, horizon: 360s, replications: 8 }
accept: { overloaded-part: the study looks for the saturation point }
measure: [clients.meanLatency, clients.throughput]
charts:
  - { id: latency, kind: line, x: clients.number, y: clients.meanLatency, band: ci }
  - { id: throughput, kind: line, x: clients.number, y: clients.throughput, band: ci }
