# yaml-language-server: $schema=../study.schema.json
model: queueing/mmc
title: What one more server is worth
question: How much shorter is the wait with 11 or 12 servers instead of 10, and at what load does it start to matter?
fix:
  serviceRate: 1/s
vary:
  servers: [10, 11, 12]
  arrivalRate: [6, 7, 8, 8.5, 9, 9.5]
opening: { arrivalRate: 9 }
run:
  atLeast: { warmUp: 200s, horizon: 1700s }
  replications: 8
measure: [meanWait, p99Wait, utilisation]
charts:
  - id: wait
    kind: line
    title: Mean wait
    x: arrivalRate
    y: meanWait
    yScale: log
    by: servers
    band: ci
    overlay: theory
  - id: tail
    kind: line
    title: 99th percentile of the wait
    # Closer to saturation, such a short run underestimates the percentile.
    where: { arrivalRate: [6, 7, 8, 8.5, 9] }
    x: arrivalRate
    y: p99Wait
    by: servers
    band: ci
    overlay: theory
