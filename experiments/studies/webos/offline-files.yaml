# yaml-language-server: $schema=../study.schema.json
model: webos/offline-files
title: Conflicts after working offline
question: How many files are in conflict when a client reconnects, by its time offline and the number of files?
vary:
  files: [300, 1000, 3000]
  offline: [1h, 2h, 4h, 8h, 16h, 32h]
run: { horizon: 4000h, replications: 5 }
measure: [conflicts, replayed]
charts:
  - id: conflicts
    kind: line
    title: Files in conflict
    x: offline
    xScale: log
    y: conflicts
    yScale: log
    by: files
    band: ci
    overlay: theory
    caption: The client makes ten updates an hour, and all others fifty.
claims:
  - claim: Doubling the time offline more than doubles the number of conflicts.
    expect: conflicts[offline == 28800] > 2 * conflicts[offline == 14400]
    at: files >= 1000
