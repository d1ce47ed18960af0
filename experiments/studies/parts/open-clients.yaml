# yaml-language-server: $schema=../study.schema.json
model: parts/open-clients
title: The cost of bursts at the same mean load
question: How much does latency rise when the same number of requests arrive in bursts?
fix: { span: 10s }
vary:
  rate: [40/s, "bursts(30/s, 80/s, 20s, 5s)", "bursts(20/s, 120/s, 20s, 5s)"]
  work: [4ms, 8ms, 12ms, 16ms]
opening: { rate: 'bursts(30/s, 80/s, 20s, 5s)', work: 12ms }
run: { warmUp: 100s, horizon: 5100s, replications: 8 }
measure: [meanLatency]
charts:
  - { id: latency, kind: line, x: work, y: meanLatency, by: rate, yScale: log, band: ci }
