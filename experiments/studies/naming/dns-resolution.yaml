# yaml-language-server: $schema=../study.schema.json
model: naming/dns-resolution
title: Iterative versus recursive DNS resolution
question: Above what round-trip time is recursive resolution faster, with and without cached referrals?
fix:
  serverRoundTrip: 20ms
  resolvers: 3
  names: 10000
  zones: 1000
vary:
  resolution: [iterative, recursive]
  nsTtl: [0s, 1d]
  roundTrip: [10ms, 100ms, 200ms, 300ms]
opening: { nsTtl: 0s }
# The run length follows from the TTL of referrals.
run: { replications: 5 }
measure: [meanLookup, rootQueries, topQueries, zoneQueries]
charts:
  - id: time
    kind: line
    title: Cached referrals make recursion unnecessary
    x: roundTrip
    y: meanLookup
    by: resolution
    facet: nsTtl
    band: ci
    caption: Three resolvers, each with a lookup every 10 s; the round trip between servers is 20 ms. With nsTtl = 0 a resolver always starts at the root.
claims:
  - claim: Without cached referrals, recursive resolution is faster for a distant resolver.
    expect: meanLookup[resolution == 'recursive'] < meanLookup[resolution == 'iterative']
    at: nsTtl == 0 && roundTrip >= 0.1
