# yaml-language-server: $schema=../study.schema.json
model: p2p/bittorrent
title: Free riders under three choking policies
question: How much do free riders slow down contributors, and how fast do they download under each policy?
fix:
  leechers: 200
  fileSize: 10MB
  pieces: 100
  seedUpload: 1200kbps
  smartSeed: true
  afterDownload: linger
  meanLinger: 200s
  snubAfter: 60s
vary:
  freeRiderShare: [0.05, 0.1, 0.2, 0.3, 0.4, 0.5]
  leecherChoking: [rate, pairwise, random]
run:
  horizon: Infinity
  replications: 8
  seed: 1
  confidence: 0.95
measure: [contributorTime, freeRiderTime, uploadUse, originShare]
charts:
  - id: contributors
    title: Download time of contributors
    kind: line
    x: freeRiderShare
    y: contributorTime
    by: leecherChoking
    band: ci
    size: acm-column
  - id: free-riders
    title: Download time of free riders
    kind: line
    x: freeRiderShare
    y: freeRiderTime
    by: leecherChoking
    band: ci
    size: acm-column
  - id: origin-share
    title: Fraction of data sent by the seed
    kind: line
    x: freeRiderShare
    y: originShare
    by: leecherChoking
    band: ci
    size: acm-column
