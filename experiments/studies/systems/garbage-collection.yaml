# yaml-language-server: $schema=../study.schema.json
title: How long may a burst last before a server no longer recovers?
question: Each request in memory slows down all the others. How long a burst makes the overload permanent?
description: >-
  Requests pile up in a burst, garbage collection takes longer the more there are, and the service stays too slow to clear them.
  With n requests in memory it serves 400 / (1 + 0.0002 n) per second. From n = 2143 that is less than the 280 that arrive.
system:
  clients: { part: open-clients, rate: 280/s, calls: service }
  service: { part: station, servers: 4, room: 1000000, work: exponential(10ms), crowding: 0.02% }
faults:
  - { kind: load, part: clients, by: 2, at: 10s, for: 20s }
vary:
  intensity: [0.125, 0.25, 0.75, 1, 1.5]
  service.room: [1000, 1000000]
run: { warmUp: 4min, horizon: 6min, replications: 5 }
accept:
  long-warm-up: the study measures the state after the burst
  overloaded-part: the study is about the aftermath of an overload
measure: [clients.throughput, service.utilisation]
charts:
  - id: throughput
    kind: line
    title: Four minutes after a burst of twice the load
    x: intensity
    y: clients.throughput
    by: service.room
    band: ci
    xLabel: Length of the burst (times 20 s)
    yLabel: Throughput (1/s)
claims:
  - claim: The service recovers from short bursts.
    expect: clients.throughput == 280
    at: intensity <= 0.25
    within: 2%
    source: The load of 280/s, which a server holding fewer than 2143 requests can sustain
  - claim: The service recovers from long bursts only if it admits few requests at a time.
    expect: clients.throughput[service.room == 1000] > 5 * clients.throughput[service.room == 1000000]
    at: intensity >= 0.75
    source: Huang et al., OSDI 2022
lesson:
  name: Garbage collection
  teaser: A 20 s burst slows a service for good
  headline: The load doubles for 20 seconds. Why does the service stay slow?
  story: >-
    Every request in memory slows the others down a little, and all requests are admitted. Minutes after the burst, the service
    completes only a ninth of the 280 requests that arrive per second.
  picture: { overTime: [clients.throughput] }
  objective: clients.meanLatency < 1s
  try: Admit only 1000 requests at a time, and reject the rest. How many are served minutes after the burst?
  set: { service.room: 1000 }
  whatIf: What if only 1,000 requests are let in?
  verdict: It recovers.
  answer: >-
    With 1,000 requests in memory the service is still fast enough to clear them. Beyond 2,143 it is slower than the arrivals, and
    never catches up.
  source:
    text: Huang et al., Metastable Failures in the Wild, OSDI 2022, section 5.1
    url: https://www.usenix.org/conference/osdi22/presentation/huang-lexiang
