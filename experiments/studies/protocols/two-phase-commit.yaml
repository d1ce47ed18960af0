# yaml-language-server: $schema=../study.schema.json
model: protocols/two-phase-commit
title: Blocking in two-phase commit
question: How long are participants blocked when the coordinator crashes?
faults: [{ kind: crash, role: coordinator, every: 2s, for: 1.55s }]
vary:
  faults.crash.for: [50ms, 150ms, 450ms, 1.55s, 4.55s]
  inquiryInterval: [100ms, 1s]
opening: { faults.crash.for: 1.55s }
run: { warmUp: 10s, horizon: 150s, replications: 5 }
measure: [meanBlocked, meanDowntime, inDoubt]
charts:
  - id: blocked
    kind: line
    title: Time for which a participant is blocked
    x: faults.crash.for
    y: meanBlocked
    by: inquiryInterval
    xScale: log
    yScale: log
    xLabel: Downtime of the coordinator (s)
    yLabel: Time blocked (s)
