# yaml-language-server: $schema=../study.schema.json
model: servers/organisation
title: Iterative and concurrent servers with slow clients
question: How slow may clients be before a server that sends one reply at a time falls behind?
network: { latency: 10ms }
fix: { arrivalRate: 8/s, replySize: 10kB }
vary:
  network.clients.download: [1Mbps, 1.5Mbps, 2Mbps, 4Mbps, 8Mbps, 16Mbps]
  organisation: [iterative, thread-per-request]
run: { warmUp: 100s, horizon: 2100s, replications: 12 }
measure: [meanLatency, meanWait]
charts:
  - { id: response, kind: line, x: network.clients.download, y: meanLatency, by: organisation, xScale: log, xLabel: Downlink of a client (Mbit/s), size: acm-column }
claims:
  - claim: At 1 Mbit/s an iterative server is held for 90 ms by each request, and others wait for 117 ms.
    expect: meanWait[organisation == "iterative" and network.clients.download == 1Mbps] == 116.7ms
    within: 10%
    source: Pollaczek-Khinchine; Kleinrock, Queueing Systems vol. 1 (1975), eq. 5.113
  - claim: With a thread for each request, a slow client delays only itself.
    expect: meanLatency[organisation == "thread-per-request" and network.clients.download == 1Mbps] == 110.7ms
    within: 2%
    source: 20 ms of round trip, 80 ms of transfer, 8 ms of blocking, and 2.64 ms on a core at a load of 2 %
