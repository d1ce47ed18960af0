# yaml-language-server: $schema=../study.schema.json
model: network/communication-time
title: Broadcast under LogP
question: How long does a broadcast take to reach all processors, and how much does an optimal tree save?
fix:
  operation: broadcast
vary:
  tree: [optimal, binomial, flat, chain]
  processors: [2, 4, 8, 16, 32, 64, 128, 256, 512, 1024]
opening: { tree: binomial, processors: 64 }
run:
  replications: 5
measure: [broadcastTime]
charts:
  - id: time
    kind: line
    title: Broadcast time
    x: processors
    y: broadcastTime
    by: tree
    xScale: log
    yScale: log
    overlay: theory
    caption: Time until the last processor of a CM-5 has the message (L = 6 us, o = 2 us, g = 4 us), by broadcast tree.
