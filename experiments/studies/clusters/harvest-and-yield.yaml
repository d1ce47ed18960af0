# yaml-language-server: $schema=../study.schema.json
model: clusters/harvest-and-yield
title: Harvest and yield under node failures
question: What do users notice when some of ten nodes are down, at 70 % load?
fix: { nodes: 10, load: 0.7, dqPerNode: 10/s, admission: bound, queueBound: 100, mtbf: unlimited }
vary:
  layout: [replicated, partitioned]
  dead: 0..9 step 1
opening: { dead: 4 }
run: { warmUp: 100s, horizon: 700s, replications: 5 }
measure: [yield, harvest]
charts:
  - id: users
    kind: line
    title: Yield and harvest
    x: dead
    xLabel: Failed nodes out of ten
    y: [yield, harvest]
    yLabel: Fraction
    facet: layout
    band: ci
    caption: Yield is the fraction of queries answered; harvest is the fraction of the data that a response reflects.
claims:
  - claim: Replicas lose yield, but only once the remaining nodes are overloaded; partitions lose harvest from the first failure.
    expect: yield[layout == 'replicated'] < 0.9 * yield[layout == 'partitioned']
    at: dead > 4
