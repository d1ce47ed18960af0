# yaml-language-server: $schema=../study.schema.json
model: transactions/orphans
title: Faster failure detection leaves fewer orphans
question: How many orphaned handles of crashed clients exist on average under each cleanup mechanism?
vary:
  cleanup: [breadcrumbs, time-outs, leases, transactions]
  rate: [0.01/s, 0.03/s, 0.1/s, 0.3/s, 1/s]
opening: { cleanup: time-outs }
run: { warmUp: 600s, horizon: 6600s, replications: 5 }
measure: [orphans, delay, halfDone]
charts:
  - id: orphans
    kind: line
    title: Orphaned handles
    x: rate
    y: orphans
    by: cleanup
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    caption: Three handles per client; three time-outs of 10 s, leases of 10 s, a sweep for breadcrumbs every 10 minutes.
claims:
  - claim: The sooner a mechanism detects a crash, the fewer orphans it leaves.
    expect: orphans[cleanup == 'transactions'] < orphans[cleanup == 'leases'] < orphans[cleanup == 'time-outs'] < orphans[cleanup == 'breadcrumbs']
