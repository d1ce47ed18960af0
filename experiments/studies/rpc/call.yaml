# yaml-language-server: $schema=../study.schema.json
model: rpc/call
title: How many outstanding calls hide the network latency
question: How many calls must be in flight before the server, not the round trip, limits a client's throughput?
fix:
  mode: asynchronous
  procedure: 1ms
  bandwidth: 100Mbps
vary:
  latency: [0.5ms, 2ms, 8ms, 32ms]
  slots: [1, 2, 4, 8, 16, 32, 64]
opening: { latency: 8ms, slots: 4 }
run:
  warmUp: 1s
  horizon: 5s
  replications: 5
accept: { short-horizon: all times are constant }
measure: [throughput, callerBlocked, meanCall]
charts:
  - id: window
    kind: line
    title: Throughput of one client
    x: slots
    y: throughput
    by: latency
    xScale: log
    yScale: log
    overlay: theory
    xLabel: Maximum calls in flight
    caption: The leftmost point is a synchronous client. The server can execute 1000 procedures per second, minus the overhead of its stub.
