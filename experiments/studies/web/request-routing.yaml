# yaml-language-server: $schema=../study.schema.json
model: web/request-routing
title: Distance to the nearest edge server
question: How many edge servers does it take to halve the distance to the nearest?
fix:
  rate: 10/s
vary:
  space: [square, ring]
  edges: [1, 4, 16, 64, 256]
opening: { edges: 16 }
run:
  horizon: 10s
  replications: 200
measure: [distance]
charts:
  - id: distance
    kind: line
    title: Distance to the nearest edge server
    x: edges
    xScale: log
    y: distance
    yScale: log
    yLabel: Mean distance
    by: space
    band: ci
    overlay: theory
    caption: Servers and clients are placed at random on a unit square that wraps around (a torus), or on a ring of length 1.
claims:
  - claim: On a square, four times as many edge servers halve the distance.
    expect: distance[edges == 256] < 0.55 * distance[edges == 64] < 0.3 * distance[edges == 16]
    at: space == 'square'
