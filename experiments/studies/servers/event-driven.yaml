model: servers/organisation
title: Event loops, helpers and threads as cache misses increase
question: What throughput does each server architecture reach as more requests miss the cache?
fix:
  clients: 100
  cpu: exponential(2ms)
  blocking: exponential(8ms)
  think: exponential(20ms)
  spawn: deterministic(0.64ms)
  poolSize: 3
vary:
  organisation: [event-driven, event-driven-helpers, pool, thread-per-request, staged]
  missRatio: [0, 0.05, 0.1, 0.2, 0.3, 0.5, 0.7, 1]
opening: { organisation: event-driven, missRatio: 0.3 }
run:
  warmUp: 20s
  horizon: 50s
  replications: 5
accept: { long-warm-up: the stage controllers take 2 s to add each thread }
measure: [throughput, meanLatency, fairness]
charts:
  - id: throughput
    kind: line
    title: Throughput
    x: missRatio
    y: throughput
    by: organisation
    band: ci
    xLabel: Fraction of requests that miss the cache
    caption: >-
      One core, 100 clients. An event loop stalls during disk reads; helpers keep it running (the ranking reported for
      Flash, Pai et al. 1999).
claims:
  - claim: With no cache misses, an event loop performs the same with and without helpers.
    expect: throughput[organisation == 'event-driven'] == throughput[organisation == 'event-driven-helpers']
    at: missRatio == 0
    within: 1%
    source: Pai, Druschel, Zwaenepoel, USENIX 1999, figure 10, data sets smaller than the cache
  - claim: When the cache is too small, an event loop that blocks falls behind one with helpers and behind threads.
    expect: throughput[organisation == 'event-driven'] < 0.8 * throughput[organisation == 'event-driven-helpers']
    at: missRatio >= 0.1
    source: Pai, Druschel, Zwaenepoel, USENIX 1999, figure 10, data sets larger than the cache
  - claim: A thread per request also outperforms the blocking event loop.
    expect: throughput[organisation == 'event-driven'] < 0.8 * throughput[organisation == 'thread-per-request']
    at: missRatio >= 0.2
    source: Pai, Druschel, Zwaenepoel, USENIX 1999, figure 10
