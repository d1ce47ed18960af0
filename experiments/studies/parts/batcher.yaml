# yaml-language-server: $schema=../study.schema.json
model: parts/batcher
title: Choosing a batch size
question: Above which load does batching reduce latency, and when does it only add waiting time?
fix: { batcher.wait: 100ms, database.work: 10ms }
vary:
  clients.rate: [20/s, 50/s, 90/s, 150/s, 250/s, 400/s, 700/s]
  batcher.size: [1, 3, 10]
where: clients.rate < 95 * batcher.size
opening: { clients.rate: 90/s, batcher.size: 1 }
run: { warmUp: 10s, horizon: 110s, replications: 8 }
measure: [clients.meanLatency, batcher.meanSize]
charts:
  - { id: latency, kind: line, x: clients.rate, y: clients.meanLatency, by: batcher.size, band: ci, xScale: log }
