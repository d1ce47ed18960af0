# yaml-language-server: $schema=../study.schema.json
model: machines/live-migration
title: Downtime of a live migration
question: What is the downtime of a migrating VM, by its dirty rate and the size of its hot memory?
fix: { resume: 9ms }
vary:
  hot: [8MB, 32MB, 128MB]
  dirtyRate: [20Mbps, 50Mbps, 100Mbps, 150Mbps, 200Mbps, 250Mbps, 300Mbps, 350Mbps, 400Mbps, 450Mbps, 500Mbps, 600Mbps, 700Mbps]
opening: { dirtyRate: 450Mbps }
run: { horizon: Infinity, replications: 5 }
measure: [downtime, total, sent, rounds]
charts:
  - id: downtime
    kind: line
    title: Downtime
    x: dirtyRate
    y: downtime
    by: hot
    yScale: log
    caption: 800 MB of memory; pre-copy rounds run at 100 to 500 Mbit/s.
claims:
  - claim: A VM that dirties memory faster than the network sends it is down for as long as its hot memory takes to transfer.
    expect: downtime[hot == 8000000] < downtime[hot == 32000000] < downtime[hot == 128000000]
    at: dirtyRate >= 500000000
