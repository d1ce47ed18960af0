# yaml-language-server: $schema=../study.schema.json
model: webos/aliases
title: Load imbalance under DNS load balancing
question: How far above its fair share is the busiest of four replicas loaded, by the number of resolvers and their skew?
vary:
  skew: [0, 0.5, 1]
  resolvers: [10, 30, 100, 300, 1000, 3000]
opening: { skew: 0.5, resolvers: 30 }
run: { horizon: 100h, replications: 5 }
measure: [largestShare, spread, overloaded]
charts:
  - id: share
    kind: line
    title: Share of the busiest replica
    x: resolvers
    xScale: log
    y: largestShare
    yLabel: Relative to the mean load
    by: skew
    band: ci
claims:
  - claim: With a thousand resolvers, skewed resolver sizes raise the busiest replica's load by more than 20 %.
    expect: largestShare[skew == 1] > 1.2 * largestShare[skew == 0]
    at: resolvers == 1000
