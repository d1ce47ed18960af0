title: How large a cache does the database need?
system:
  clients:  { part: open-clients, rate: 200/s, keys: "zipf(10000, 0.9)", calls: cache }
  cache:    { part: cache, policy: lru, size: 1000, calls: database }
  database: { part: station, servers: 4, work: exponential(20ms) }
vary: { cache.size: [100, 1000, 5000] }
run: { warmUp: 2min, horizon: 4min, replications: 5 }
measure: [clients.meanLatency, database.utilisation]
charts:
  - { id: latency, kind: line, x: cache.size, y: clients.meanLatency, xScale: log, band: ci }
