# yaml-language-server: $schema=../study.schema.json
model: threads/thread-pool
title: A threaded server collapses
question: Does a context-switch cost that grows with the run queue explain figure 2 of the SEDA paper?
fix:
  load: closed
  think: 0s
  cores: 4
  cpu: exponential(77.75us)
  blocking: 0s
  interference: 0.38
  crowding: 1.32us
  tolerated: 36
vary:
  threads: { log: 1..1024, factor: 2 }
  clients: { log: 1..1024, factor: 2 }
together: [[threads, clients]]
opening: { threads: 256, clients: 256 }
run:
  warmUp: 500ms
  horizon: 4s
  replications: 5
measure: [throughput, meanLatency, switchOverhead]
charts:
  - id: throughput
    kind: line
    title: Tasks per second
    x: threads
    y: throughput
    xScale: log
    band: ci
    overlay: theory
    caption: >-
      Measured (figure 2) with 1, 2, 4, ... 1024 threads, in thousands per second: 13.0, 18.4, 22.8, 25.3, 23.9, 22.5,
      21.2, 14.0, 8.4, 5.0, 2.9.
  - id: latency
    kind: line
    title: Latency
    x: threads
    y: meanLatency
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    caption: 'Measured (figure 2): 30 ms with 256 threads, 100 ms with 512, 360 ms with 1024.'
claims:
  - claim: A few threads give more throughput than one, and a thousand far less.
    expect: throughput[threads == 8 && clients == 8] > throughput[threads == 1 && clients == 1] > 3 * throughput[threads == 1024 && clients == 1024]
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
  - claim: Throughput peaks between 4 and 16 threads.
    expect: throughput[threads == 8 && clients == 8] > throughput[threads == 64 && clients == 64]
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
  # The published points: 1, 4, 16, 64, 256 and 1024 threads were fitted, the others are predicted.
  - claim: 2 threads complete 18 400 tasks per second, as read from the figure.
    expect: throughput[threads == 2 && clients == 2] == 18400
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
  - claim: 8 threads complete 25 300 tasks per second.
    expect: throughput[threads == 8 && clients == 8] == 25300
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
  - claim: 32 threads complete 22 500 tasks per second.
    expect: throughput[threads == 32 && clients == 32] == 22500
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
  - claim: 128 threads complete 14 000 tasks per second.
    expect: throughput[threads == 128 && clients == 128] == 14000
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
  - claim: 512 threads complete 5000 tasks per second, with a latency of 100 ms.
    expect: throughput[threads == 512 && clients == 512] == 5000
    within: 10%
    source: Welsh, Culler, Brewer, SOSP 2001, figure 2
