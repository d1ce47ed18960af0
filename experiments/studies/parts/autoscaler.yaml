# yaml-language-server: $schema=../study.schema.json
model: parts/autoscaler
title: How fast an autoscaler responds to rising load
question: How long do requests wait for new servers when the load doubles from one hour to the next, and how many more servers does a lower target need?
fix:
  clients.rate: 'hourly(10/s, 20/s, 40/s, 20/s)'
  web.copies: 6
  web.work: exponential(400ms)
  autoscaler.startUp: 3min
vary:
  autoscaler.target: [50%, 70%, 90%]
opening: { autoscaler.target: 70% }
run: { warmUp: 0s, horizon: 4h, replications: 5, series: { intervals: 96 } }
accept: { no-warm-up: the run starts with enough servers for the first hour }
measure: [clients.meanLatency, autoscaler.copies]
charts:
  - { id: latency, kind: timeseries, x: time, y: clients.meanLatency, by: autoscaler.target }
  - { id: copies, kind: timeseries, x: time, y: autoscaler.copies, by: autoscaler.target }
