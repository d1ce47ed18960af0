# yaml-language-server: $schema=../study.schema.json
model: parts/bulkhead
title: How a slow backend ties up the threads of its caller
question: How many of 100 threads are stuck waiting for an optional backend?
vary:
  backend.work: [20ms, 40ms, 60ms, 100ms, 200ms]
  pool.wait: [0s, 100ms, unlimited]
opening: { backend.work: 60ms }
run: { warmUp: 20s, horizon: 2min, replications: 5 }
accept: { overloaded-part: the study is about a backend that is too slow }
measure: [web.utilisation, pool.refused]
charts:
  - { id: threads, kind: line, x: backend.work, y: web.utilisation, by: pool.wait, band: ci }
