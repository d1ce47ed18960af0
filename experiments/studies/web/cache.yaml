model: web/cache
title: Cache size and eviction policy
question: How does the hit ratio of a proxy grow with its cache size, and how much does the eviction policy matter?
fix:
  requestRate: 1000/s
  starts: full
  originRtt: 0
  originTime: 0s
vary:
  policy: [lru, fifo, lfu]
  capacity: [10, 30, 100, 300, 1000, 3000]
run:
  warmUp: 10s
  horizon: 50s
  replications: 5
accept: { long-warm-up: a large cache takes a long time to reach its steady state }
measure: [hitRatio, originRate]
charts:
  - id: hits
    kind: line
    title: Hit ratio by cache size
    x: capacity
    y: hitRatio
    by: policy
    band: ci
    overlay: theory
    xScale: log
    caption: 10 000 objects with Zipf popularity of exponent 0.8.
claims:
  - claim: LFU has a higher hit ratio than LRU, and LRU a higher one than FIFO.
    expect: hitRatio[policy == 'lfu'] > hitRatio[policy == 'lru'] > hitRatio[policy == 'fifo']
    at: capacity >= 30 and capacity <= 1000
