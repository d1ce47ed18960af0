# yaml-language-server: $schema=../study.schema.json
model: threads/thread-pool
title: An event-driven server sustains its throughput
question: >-
  Four threads, one per core, take tasks from a queue, as in figure 4 of the SEDA paper. What happens as tasks pile up?
fix:
  load: closed
  think: 0s
  threads: 4
  cores: 4
  cpu: exponential(76.9us)
  blocking: 0s
  interference: 0.244
vary:
  clients: { log: 1..65536, factor: 4 }
opening: { clients: 1024 }
run:
  warmUp: 4s
  horizon: 8s
  replications: 5
accept: { long-warm-up: with 65536 tasks the first round alone takes two seconds }
measure: [throughput, meanLatency]
charts:
  - id: throughput
    kind: line
    title: Tasks per second
    x: clients
    y: throughput
    xScale: log
    band: ci
    overlay: theory
    caption: >-
      Measured (figure 4): 13 000 per second with one task, a peak of 32 000 with 64, and 30 000 from a thousand to a
      million.
  - id: latency
    kind: line
    title: Latency
    x: clients
    y: meanLatency
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    caption: 'Measured (figure 4): proportional to the number of tasks, 36 s with a million.'
claims:
  - claim: Throughput rises to that of four busy processors and stays there.
    expect: throughput[clients == 64] > 2 * throughput[clients == 1]
    source: Welsh, Culler, Brewer, SOSP 2001, figure 4
  - claim: A thousand times as many tasks do not lower it.
    expect: throughput[clients == 65536] > 0.95 * throughput[clients == 64]
    source: Welsh, Culler, Brewer, SOSP 2001, figure 4
  - claim: 64 tasks give a throughput of 32 000 per second, as read from the figure.
    expect: throughput[clients == 64] == 32000
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 4
  - claim: 65 536 tasks give a throughput of 30 000 per second.
    expect: throughput[clients == 65536] == 30000
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 4
  - claim: Latency grows in proportion to the number of tasks.
    expect: meanLatency[clients == 16384] == 16 * meanLatency[clients == 1024]
    within: 5%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 4
