# yaml-language-server: $schema=../study.schema.json
model: parts/cache
title: Hit ratio by cache size and eviction policy
question: How large must a cache be, and how much space does a better eviction policy save?
fix: { cache.starts: full, clients.rate: 2000/s, clients.keys: 'zipf(10000, 0.8)', database.servers: 100, database.work: 1ms }
vary:
  cache.size: [10, 30, 100, 300, 1000, 3000]
  cache.policy: [fifo, lru, lfu]
run: { warmUp: 10s, horizon: 50s, replications: 5 }
measure: [cache.hits, database.calls]
charts:
  - { id: hits, kind: line, x: cache.size, y: cache.hits, by: cache.policy, xScale: log, band: ci }
