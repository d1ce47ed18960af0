# yaml-language-server: $schema=../study.schema.json
model: clusters/harvest-and-yield
title: Fewer answers, or poorer ones
question: What do users notice when some of ten nodes are dead, at 70 % load?
fix: { nodes: 10, load: 0.7, dqPerNode: 10/s, admission: bound, queueBound: 100, mtbf: unlimited }
vary:
  layout: [replicated, partitioned]
  dead: 0..9 step 1
run: { warmUp: 100s, horizon: 700s, replications: 5 }
measure: [yield, harvest]
charts:
  - id: users
    kind: line
    title: What users get
    x: dead
    xLabel: Dead nodes of ten
    y: [yield, harvest]
    yLabel: Share
    facet: layout
    band: ci
    caption: Yield is the share of the queries that are answered, harvest the share of the data that an answer comes from.
claims:
  - claim: Replicas lose answers, and only where the others cannot do all the work; partitions lose data from the first dead node on.
    expect: yield[layout == 'replicated'] < 0.9 * yield[layout == 'partitioned']
    at: dead > 4
