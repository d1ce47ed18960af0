# yaml-language-server: $schema=../study.schema.json
model: network/tcp-transfer
title: TCP throughput under loss
question: How does the throughput of a long transfer fall with loss rate and round-trip time, and how much does fast recovery help?
fix:
  objectBytes: 30MB
  bandwidth: 1Gbps
  minTimeout: 400ms
vary:
  congestion: [tahoe, newreno]
  rtt: [20ms, 100ms, 400ms]
  loss: [0.003, 0.005, 0.01, 0.02, 0.05, 0.1]
opening: { loss: 1% }
run:
  replications: 10
measure: [throughput, retransmissions, timeouts]
charts:
  - id: throughput
    kind: line
    title: Throughput against loss
    x: loss
    y: throughput
    by: rtt
    where: { congestion: tahoe }
    xScale: log
    yScale: log
    band: ci
    xLabel: Fraction of segments lost
    caption: Goodput of a 30 MB transfer limited only by losses, with TCP Tahoe. On logarithmic axes the slope is -1/2 until time-outs dominate, from about 5 % loss.
  - id: recovery
    kind: line
    title: The benefit of fast recovery
    x: loss
    y: throughput
    by: congestion
    where: { rtt: 100ms }
    xScale: log
    yScale: log
    band: ci
    xLabel: Fraction of segments lost
    caption: Goodput of a 30 MB transfer with a round-trip time of 100 ms. After a loss Tahoe returns to slow start, while NewReno halves its window. They converge when most losses end in a time-out.
