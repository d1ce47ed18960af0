# yaml-language-server: $schema=../study.schema.json
model: servers/thin-client
title: Isolating clients with quotas
question: One faulty client floods the server without waiting for responses. How are the other clients affected?
fix:
  load: open
  arrivalRate: 30/s
  fileCalls: 0
  room: 10
vary:
  quota: [2, 5, unlimited]
  faultyRate: [10/s, 20/s, 50/s, 70/s, 100/s, 200/s, 500/s]
opening: { faultyRate: 200/s }
run:
  warmUp: 10s
  horizon: 310s
  replications: 5
measure: [success, serverTime]
charts:
  - id: success
    kind: line
    title: Success rate of the well-behaved clients
    x: faultyRate
    xScale: log
    xLabel: Request rate of the faulty client (1/s)
    y: success
    by: quota
    band: ci
    overlay: theory
    caption: >-
      The server handles 100 updates per second and has room for 10; the quota limits how many of those the faulty
      client may hold. The other clients request 30 per second.
claims:
  - claim: With a per-client quota, the well-behaved clients are hardly ever rejected.
    expect: success[quota == 2] > 0.99
    at: faultyRate >= 10
