# yaml-language-server: $schema=../study.schema.json
model: p2p/bittorrent
title: Missing piece syndrome
question: Up to what arrival rate does a swarm recover when nearly all peers lack the same piece, and how much do lingering seeds help?
fix:
  arrivals: poisson
  oneClub: 600
  fileSize: 1MB
  pieces: 8
  transferUnit: block
  blocksPerPiece: 1
  upload: 1Mbps
  download: 10Mbps
  seedUpload: 1Mbps
  regularSlots: 0
  optimisticSlots: 1
  chokeInterval: 20s
  meanLinger: 800ms
vary:
  arrivalRate: [0.25/s, 0.5/s, 0.75/s, 1/s, 1.25/s, 1.5/s, 1.75/s, 2/s]
  afterDownload: [leave, linger]
opening: { arrivalRate: 1.25/s }
run:
  warmUp: 50s
  horizon: 350s
  replications: 6
  seed: 1
  confidence: 0.95
measure: [growth, meanLeechers, originShare]
charts:
  - id: growth
    title: Growth of a swarm that lacks one piece
    kind: line
    x: arrivalRate
    y: growth
    by: afterDownload
    band: ci
    overlay: theory
    size: acm-column
