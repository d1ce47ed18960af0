# yaml-language-server: $schema=../study.schema.json
model: network/tcp-transfer
title: What slow start costs a transfer
question: How long does it take to fetch an object over TCP, and how much of that is spent waiting for acknowledgements?
fix:
  rtt: 100ms
  mss: 1460
vary:
  initialWindow: [1, 4, 10]
  bandwidth: [1Mbps, 10Mbps, 100Mbps]
  objectBytes: [1kB, 2kB, 5kB, 10kB, 20kB, 50kB, 100kB, 200kB, 500kB, 1MB, 2MB, 5MB, 10MB]
opening: { initialWindow: 1, bandwidth: 100Mbps }
run:
  replications: 5
measure: [latency, overhead, throughput]
charts:
  - id: latency
    kind: line
    title: Time from opening a connection to the last byte
    x: objectBytes
    y: latency
    by: initialWindow
    facet: bandwidth
    where: { bandwidth: [1Mbps, 100Mbps] }
    xScale: log
    yScale: log
    overlay: theory
    xLabel: Size of the object (MB)
    caption: Time to fetch an object over a new TCP connection, simulated packet by packet, by initial window in segments of 1460 bytes; the round-trip time is 100 ms. The line is the formula of Kurose and Ross.
  - id: throughput
    kind: line
    title: Throughput of a fetch
    x: objectBytes
    y: throughput
    by: bandwidth
    where: { initialWindow: 10 }
    xScale: log
    yScale: log
    overlay: theory
    xLabel: Size of the object (MB)
    caption: Object size divided by the time from request to last byte, with an initial window of 10 segments. A 100 kB object loads hardly faster at 100 Mbps than at 10 Mbps.
