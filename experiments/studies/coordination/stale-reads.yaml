# yaml-language-server: $schema=../study.schema.json
model: coordination/stale-reads
title: How long reads stay stale
question: How often does a read miss the preceding write, by the time between the two?
vary:
  delays: [lnkd-ssd, lnkd-disk, ymmr, wan]
  after: [0.1ms, 1ms, 10ms, 100ms, 1s]
run: { horizon: 10s, replications: 5 }
measure: [staleReads]
charts:
  - id: stale
    kind: line
    title: Stale reads
    x: after
    y: staleReads
    by: delays
    xScale: log
    band: ci
    xLabel: Time from the write to the read (s)
    caption: Three replicas, with read and write quorums of one.
claims:
  - claim: Reads are rarely stale with SSDs, and often with hard disks.
    expect: staleReads[delays == 'lnkd-ssd'] < staleReads[delays == 'lnkd-disk']
    at: after <= 0.01
