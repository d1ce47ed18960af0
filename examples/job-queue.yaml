title: How large should the batches of our event queue be?
description: >-
  Two workers write events to a store, and a write takes 10 ms whatever its size. Without batches they manage 200 events a second,
  half of what arrives. Large batches rarely fill, so that events wait for the timer.
system:
  clients:  { part: open-clients, rate: 400/s, calls: recorder }
  recorder: { code: ./job-queue.ts, run: record, env: { BATCH: 1 }, calls: store }
  store:    { part: station, servers: 8, work: exponential(10ms) }
vary: { recorder.env.BATCH: [1, 4, 16] }
run: { warmUp: 2s, horizon: 7s, replications: 3 }
measure: [clients.throughput, clients.meanLatency, store.calls]
accept: { latency-of-few: the throughput shows how many requests are rejected }
