# yaml-language-server: $schema=../study.schema.json
model: p2p/epidemic
title: "Rumour mongering: residue versus traffic"
question: If sites stop spreading after k contacts, how many never receive an update, and how many messages are sent?
fix:
  sites: 1000
vary:
  interest: [counter, coin]
  feedback: [true, false]
  k: [1, 2, 3, 4, 5]
run:
  replications: 100
measure: [residue, traffic, lastDelay]
charts:
  - id: residue
    kind: line
    title: Sites that never receive the update
    x: k
    y: residue
    yScale: log
    by: interest
    facet: feedback
    band: ci
    overlay: theory
  - id: traffic
    kind: line
    title: Messages per site
    x: k
    y: traffic
    by: interest
    facet: feedback
    band: ci
    overlay: theory
