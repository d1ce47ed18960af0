# yaml-language-server: $schema=../study.schema.json
model: clusters/borrowed-workstations
title: Optimal number of checkpoints on a borrowed workstation
question: How long does a one-hour job take if the owner returns once an hour, by the number and cost of checkpoints?
fix: { onReturn: checkpoint }
vary:
  checkpointTime: [30s, 1min, 2min, 4min]
  checkpoints: [1, 2, 3, 4, 6, 8, 12, 16]
opening: { checkpointTime: 1min }
run: { horizon: 4000h, replications: 5 }
measure: [completion, lostWork]
charts:
  - id: time
    kind: line
    title: Job completion time
    x: checkpoints
    y: completion
    by: checkpointTime
    band: ci
    overlay: theory
    caption: The owner stays for half an hour each time.
claims:
  - claim: Four checkpoints are better than one at every checkpoint cost.
    expect: completion[checkpoints == 4] < completion[checkpoints == 1]
    at: checkpointTime > 0
  - claim: If a checkpoint takes two minutes or more, four are better than sixteen.
    expect: completion[checkpoints == 4] < completion[checkpoints == 16]
    at: checkpointTime >= 120
