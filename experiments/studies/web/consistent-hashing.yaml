model: web/consistent-hashing
title: How many virtual nodes per server?
question: How far above the mean is the most loaded server, and how many virtual nodes does it take to balance the keys?
fix:
  keys: 20000
  rounds: 20
vary:
  scheme: [ring, bounded]
  points: [1, 3, 10, 30, 100, 300]
opening: { points: 10 }
run:
  replications: 10
measure: [largestShare, spread, movedByJoin]
charts:
  - id: share
    kind: line
    title: Load of the most loaded of ten servers
    x: points
    y: largestShare
    by: scheme
    band: ci
    overlay: none
    xScale: log
    yLabel: Maximum load / mean load
    caption: Ten servers. The bounded scheme limits each to 1.25 times the mean number of keys.
claims:
  - claim: With 100 virtual nodes per server, the maximum load is within 25 % of the mean.
    expect: largestShare[scheme == 'ring'] < 1.25
    at: points >= 100
