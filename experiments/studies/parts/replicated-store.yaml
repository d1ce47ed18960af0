# yaml-language-server: $schema=../study.schema.json
model: parts/replicated-store
title: Stale reads and latency by read quorum
question: How do stale reads and read latency depend on the number of replies that a read waits for?
fix: { store.writes: 1, nodes.work: 'lognormal(10ms, 1)', clients.keys: 'zipf(100, 0.9)' }
vary:
  store.reads: [1, 2, 3]
  store.handOff: [1s, unlimited]
opening: { store.reads: 1 }
run: { warmUp: 10s, horizon: 70s, replications: 8 }
measure: [store.staleReads, store.readTime, store.failedReads]
charts:
  - { id: stale, kind: line, x: store.reads, y: store.staleReads, by: store.handOff, band: ci }
  - { id: time, kind: line, x: store.reads, y: store.readTime, by: store.handOff, band: ci }
  - { id: failed, kind: line, x: store.reads, y: store.failedReads, by: store.handOff, band: ci }
