# yaml-language-server: $schema=../study.schema.json
model: coordination/redundancy
title: The value of a spare machine
question: What is the unavailability of a system, by the number of machines and the number required?
fix: { meanUp: 19h, meanDown: 1h }
vary:
  needed: [1, 2, 3]
  machines: [1, 2, 3, 4, 5]
where: machines >= needed
run: { warmUp: 100h, horizon: 3000100h, replications: 10 }
measure: [unavailable, mttf]
charts:
  - id: unavailable
    kind: line
    title: Unavailability
    x: machines
    y: unavailable
    by: needed
    yScale: log
    yLabel: Fraction of time
    overlay: theory
    caption: Each machine is down for 5 % of the time.
claims:
  - claim: A fourth machine cuts unavailability by a factor of at least five.
    expect: unavailable[machines == 4] < 0.2 * unavailable[machines == 3]
accept: { wide-intervals: the chart spans six powers of ten }
