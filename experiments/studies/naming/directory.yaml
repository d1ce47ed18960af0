# yaml-language-server: $schema=../study.schema.json
model: naming/directory
title: Scalability of name lookups
question: How many nodes can a central directory serve, and what do full replication, sharding and an overlay cost instead?
vary:
  strategy: [everywhere, central, servers, overlay]
  nodes: [100, 300, 1000, 3000, 6000, 8000, 9000, 9500, 9800, 20000, 50000]
where: strategy != "central" || nodes < 9900
opening: { nodes: 9000 }
run:
  warmUp: 10s
  horizon: 60s
  replications: 5
measure: [meanLookup, updateTraffic, lookupTraffic]
charts:
  - id: time
    kind: line
    title: A central directory is fast until it saturates
    x: nodes
    y: meanLookup
    by: strategy
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    size: acm-column
    caption: Each node makes 0.1 lookups and 0.001 updates per second; each name server handles 1000 requests per second; there is no network delay. The strategy servers uses ten shards.
  - id: changes
    kind: line
    title: Update traffic of full replication grows quadratically
    x: nodes
    y: updateTraffic
    by: strategy
    xScale: log
    yScale: log
    overlay: theory
    size: acm-column
claims:
  - claim: An overlay is slower than a central directory until the directory nears saturation.
    expect: meanLookup[strategy == 'central'] < meanLookup[strategy == 'overlay']
    at: nodes <= 6000
  - claim: Full replication sends the most update messages.
    expect: updateTraffic[strategy == 'everywhere'] > updateTraffic[strategy == 'overlay']
