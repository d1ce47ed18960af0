# yaml-language-server: $schema=../study.schema.json
model: parts/hedge
title: Tail latency with hedged requests
question: Up to which load do hedged requests reduce tail latency rather than increase it?
fix: { hedge.cancels: nothing, web.work: exponential(10ms) }
vary:
  clients.rate: [200/s, 500/s, 800/s, 1100/s, 1400/s]
  hedge.after: [20ms, 40ms, unlimited]
opening: { clients.rate: 500/s, hedge.after: unlimited }
run: { warmUp: 10s, horizon: 50s, replications: 5 }
measure: [clients.p99Latency, web.utilisation]
charts:
  - { id: latency, kind: line, x: clients.rate, y: clients.p99Latency, by: hedge.after, yScale: log, band: ci }
