# yaml-language-server: $schema=../study.schema.json
model: naming/dns
title: Hit ratio of a shared DNS cache
question: What TTL, and how many clients per cache, are needed for most lookups to hit?
vary:
  clients: [10, 50, 250]
  ttl: [10s, 30s, 2min, 5min, 20min, 1h]
run:
  warmUp: 2h
  horizon: 10h
  replications: 10
measure: [hits, stale, queries]
charts:
  - id: hits
    kind: line
    title: Five times the TTL equals five times the clients
    x: ttl
    y: hits
    by: clients
    xScale: log
    band: ci
    overlay: theory
    size: acm-column
    caption: Each client looks up a name every 100 s; 100,000 names with Zipf exponent 0.91.
claims:
  - claim: The more clients share a cache, the higher its hit ratio.
    expect: hits[clients == 10] < hits[clients == 50] < hits[clients == 250]
