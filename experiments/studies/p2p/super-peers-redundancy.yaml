# yaml-language-server: $schema=../study.schema.json
model: p2p/super-peers
title: Availability with redundant super-peers
question: A failed super-peer is replaced in a minute on average. How many queries find none up, with one, two or three per cluster?
fix:
  peers: 5000
  clusterSize: 25
  overlay: complete
  ttl: 1
  match: 0
vary:
  partners: [1, 2, 3]
  uptime: { log: 60..3840, factor: 2 }
run:
  horizon: 600s
  replications: 5
measure: [served, clientLoad]
charts:
  - id: served
    kind: line
    title: Queries that find a super-peer
    x: uptime
    xScale: log
    y: served
    by: partners
    band: ci
    overlay: theory
