# yaml-language-server: $schema=../study.schema.json
model: transactions/commit
title: The cost of a missed disk revolution
question: How much does each extra server add to a transaction under each commit protocol?
fix: { place: here }
vary:
  protocol: [read-only, volatile, recoverable]
  servers: { range: 1..12, step: 1 }
opening: { servers: 4 }
run: { warmUp: 1s, horizon: 11s, replications: 5 }
measure: [time, localCalls, forces]
charts:
  - id: time
    kind: line
    title: Transaction latency
    x: servers
    y: time
    by: protocol
    caption: One operation of 32 bytes at each server, on an IBM RT PC whose disk makes 60 revolutions per second.
claims:
  - claim: Logging, not the second phase, is the main cost of recoverability.
    expect: time[protocol == 'recoverable'] > 2 * time[protocol == 'volatile']
    at: servers <= 3
