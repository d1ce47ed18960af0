# yaml-language-server: $schema=../study.schema.json
model: clusters/slices
title: CPU isolation from a noisy neighbour
question: How much does a neighbour with many processes slow a slice down, under per-slice and per-process CPU sharing?
fix: { machines: 1, slices: 2, active: 100% }
vary:
  scheduler: [per-slice, per-process]
  processes: [1, 2, 5, 10, 20, 50, 100]
opening: { scheduler: per-process, processes: 10 }
run: { horizon: 2000s, replications: 5 }
measure: [slowdown, wait]
charts:
  - id: slowdown
    kind: line
    title: Slowdown next to a noisy neighbour
    x: processes
    xScale: log
    y: slowdown
    yScale: log
    by: scheduler
    overlay: theory
claims:
  - claim: Under per-slice sharing a neighbour takes at most half of the CPU.
    expect: slowdown <= 2
    at: scheduler == 'per-slice'
