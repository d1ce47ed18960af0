# yaml-language-server: $schema=../study.schema.json
model: parts/fan-out
title: The cost of waiting for every shard
question: How much faster is a search over 100 shards if it skips the slowest replies?
fix: { shards.copies: 100, shards.work: 'lognormal(10ms, 1)' }
vary:
  search.needs: [50, 70, 80, 90, 95, 98, 100]
opening: { search.needs: 100 }
run: { warmUp: 1s, horizon: 61s, replications: 8 }
measure: [clients.meanLatency, clients.p99Latency]
charts:
  - { id: latency, kind: line, x: search.needs, y: [clients.meanLatency, clients.p99Latency], band: ci }
