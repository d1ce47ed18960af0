model: threads/thread-pool
title: How many threads for two cores?
fix: { load: open, arrivalRate: 120/s, cores: 2, cpu: exponential(10ms), blocking: exponential(30ms) }
vary: { threads: [7, 8, 10, 14] }
run: { warmUp: 20s, horizon: 220s, replications: 10 }
measure: [meanResponse]
charts:
  - { id: response, kind: line, x: threads, y: meanResponse, band: ci }
