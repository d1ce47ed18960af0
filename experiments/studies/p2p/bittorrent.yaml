# yaml-language-server: $schema=../study.schema.json
model: p2p/bittorrent
title: "Flash crowd: swarm versus a single server"
question: How does the makespan grow with the size of the crowd, and how close is a swarm to the lower bound?
fix:
  fileSize: 25.6MB
  pieces: 100
  seedUpload: 1200kbps
  smartSeed: true
vary:
  leechers: [4, 8, 16, 32, 64, 128, 256]
  distribution: [swarm, client-server]
opening: { leechers: 32 }
run:
  horizon: Infinity
  replications: 5
  seed: 1
  confidence: 0.95
measure: [makespan, lowerBound, meanDownload, p95Download, uploadUse, maxServed]
charts:
  - id: makespan
    title: Time until all have the file
    kind: line
    x: leechers
    y: makespan
    by: distribution
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    size: acm-column
  - id: swarm
    title: Download times in the swarm and the distribution bound
    kind: line
    x: leechers
    y: [lowerBound, meanDownload, makespan]
    yLabel: Time (s)
    where: { distribution: swarm }
    xScale: log
    band: ci
    size: acm-column
  - id: upload-use
    title: Utilisation of the leechers' uplinks
    kind: line
    x: leechers
    y: uploadUse
    where: { distribution: swarm }
    xScale: log
    band: ci
    size: acm-column
