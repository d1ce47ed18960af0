# yaml-language-server: $schema=../study.schema.json
model: p2p/super-peers
title: Choosing the cluster size of a super-peer network
question: How do total traffic and the load per super-peer depend on cluster size, with one or two super-peers per cluster?
fix:
  peers: 10000
  overlay: complete
  ttl: 1
vary:
  partners: [1, 2]
  clusterSize: [5, 10, 20, 50, 100, 200, 500, 1000]
run:
  horizon: 30s
  replications: 5
measure: [aggregateLoad, superPeerLoad, clientLoad]
charts:
  - id: aggregate
    kind: line
    title: Total traffic
    x: clusterSize
    xScale: log
    y: aggregateLoad
    yScale: log
    by: partners
    band: ci
    overlay: theory
  - id: super-peer
    kind: line
    title: Load per super-peer, sent plus received
    x: clusterSize
    xScale: log
    y: superPeerLoad
    yScale: log
    by: partners
    band: ci
    overlay: theory
