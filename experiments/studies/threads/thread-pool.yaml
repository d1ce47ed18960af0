# yaml-language-server: $schema=../study.schema.json
model: threads/thread-pool
title: How many threads for one core
question: Threads overlap computing with blocking. When do more threads stop helping, and when do they hurt?
fix:
  load: closed
  clients: 256
  think: deterministic(0s)
  cores: 1
  cpu: exponential(2ms)
  blocking: exponential(8ms)
vary:
  contextSwitch: [0s, 200us, 1ms]
  crowding: [0s, 20us]
  threads: { log: 1..128, factor: 2 }
opening: { contextSwitch: 200us, threads: 32 }
run:
  warmUp: 5s
  horizon: 25s
  replications: 5
measure: [throughput, meanLatency, coreUtilisation, switchOverhead]
charts:
  - id: throughput-by-switch-cost
    kind: line
    title: The cost of context switches
    caption: Throughput of one core by the cost of a context switch, without cache pollution.
    x: threads
    y: throughput
    by: contextSwitch
    where: { crowding: 0s }
    xScale: log
    band: ci
    overlay: theory
  - id: throughput-by-crowding
    kind: line
    title: Cache pollution
    caption: Throughput of one core if cache pollution lengthens a switch for each runnable thread.
    x: threads
    y: throughput
    by: crowding
    where: { contextSwitch: 200us }
    xScale: log
    band: ci
    overlay: theory
  - id: overhead
    kind: line
    title: Core time lost to switching
    x: threads
    y: switchOverhead
    by: contextSwitch
    where: { crowding: 20us }
    xScale: log
    band: ci
claims:
  - claim: If context switches are free, more threads never hurt.
    expect: throughput[threads == 128] >= 0.99 * throughput[threads == 32]
    at: contextSwitch == 0 && crowding == 0
  - claim: With cache pollution, the best number of threads is neither the smallest nor the largest.
    expect: throughput[threads == 8] > throughput[threads == 1]
    at: crowding > 0
  - claim: With cache pollution, 128 threads give less throughput than 8.
    expect: throughput[threads == 8] > 1.2 * throughput[threads == 128]
    at: crowding > 0
