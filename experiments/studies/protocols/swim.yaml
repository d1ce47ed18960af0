# yaml-language-server: $schema=../study.schema.json
model: protocols/swim
title: SWIM in larger groups
question: Do the time to detect a crash and the load on a member grow with the group?
vary:
  members: [4, 8, 16, 32, 64]
run: { warmUp: 20s, horizon: 520s, replications: 25 }
measure: [meanDetection, meanRemoval, probe.messages]
charts:
  - id: detection
    kind: line
    title: Time until the first member, and the average one, knows of a crash
    x: members
    y: [meanDetection, meanRemoval]
    xScale: log
    names: { meanDetection: first member, meanRemoval: average member }
    yLabel: Time to detection (s)
    yLimits: [0, auto]
  - id: load
    kind: line
    title: Load on a member
    x: members
    y: probe.messages
    xScale: log
    yLabel: Messages per member and period
    yLimits: [0, 3]
