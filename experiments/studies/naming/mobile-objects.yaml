# yaml-language-server: $schema=../study.schema.json
model: naming/mobile-objects
title: Locating mobile objects
question: When are forwarding pointers, a home agent or a directory tree the fastest way to find a mobile object?
vary:
  strategy: [forwarding, home, tree]
  moveRate: [0.001, 0.003, 0.01, 0.02, 0.03, 0.05]
  callersWithin: [0, 1, 2, 3, 4, 5]
where: callersWithin == 5 || moveRate == 0.01
opening: { callersWithin: 5 }
run:
  warmUp: 500s
  horizon: 3000s
  replications: 5
measure: [meanLookup, asked, meanUpdate]
charts:
  - id: moves
    kind: line
    title: Forwarding pointers suit objects that are looked up more often than they move
    x: moveRate
    y: meanLookup
    by: strategy
    where: { callersWithin: 5 }
    band: ci
    overlay: theory
    size: acm-column
    caption: Each object is looked up every 100 s, from anywhere; a message takes 100 ms along one side of the world.
  - id: distance
    kind: line
    title: A directory tree is fast for nearby callers
    x: callersWithin
    y: meanLookup
    by: strategy
    where: { moveRate: 0.01 }
    band: ci
    overlay: theory
    size: acm-column
    caption: Callers share a domain with the object callersWithin levels up; each level doubles the side of the domain. The object moves anywhere, once per lookup.
claims:
  - claim: Forwarding pointers are faster than a home agent for objects that move less than once per lookup.
    expect: meanLookup[strategy == 'forwarding'] < meanLookup[strategy == 'home']
    at: callersWithin == 5 && moveRate < 0.01
  - claim: For nearby callers the directory tree is the fastest.
    expect: meanLookup[strategy == 'tree'] < meanLookup[strategy == 'home']
    at: callersWithin <= 3
