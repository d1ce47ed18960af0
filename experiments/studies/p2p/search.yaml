# yaml-language-server: $schema=../study.schema.json
model: p2p/search
title: Cost of search in unstructured overlays
question: One node in 800 has the object. How many messages do flooding, an expanding ring and random walks need on random and power-law graphs?
fix:
  nodes: 9836
  meanDegree: 4.0868
  replicationRatio: 0.125%
  popularityExponent: 0
  memory: none
  origins: largest component
  queries: 150
vary:
  graph: [random, power-law]
  strategy: [flooding, expanding ring, walkers]
  ttl: [1, 2, 3, 4, 5, 6, 7, 8]
opening: { ttl: 4 }
run:
  replications: 6
measure: [success, messages, duplicates, busiest]
charts:
  - id: success
    kind: line
    title: Queries that find the object
    x: ttl
    y: success
    by: strategy
    facet: graph
    band: ci
  - id: messages
    kind: line
    title: Messages per query
    x: ttl
    y: messages
    yScale: log
    by: strategy
    facet: graph
    band: ci
  - id: busiest
    kind: line
    title: Messages per query at the busiest node
    x: ttl
    y: busiest
    yScale: log
    by: strategy
    facet: graph
    band: ci
