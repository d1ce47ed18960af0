# yaml-language-server: $schema=../study.schema.json
model: webos/cooperative-cache
title: The gain from cooperative caching
question: How close do many small cooperating caches come to one large cache?
vary:
  cooperation: [none, peers, one-cache]
  proxies: [1, 2, 5, 10, 20, 40]
derive: { requestRate: 10 * proxies }
run: { warmUp: 100s, horizon: 500s, replications: 5 }
measure: [hits, meanLatency]
charts:
  - id: hits
    kind: line
    title: Overall hit ratio
    x: proxies
    xScale: log
    y: hits
    by: cooperation
    band: ci
    overlay: theory
    caption: Each proxy caches 100 of 10 000 objects.
claims:
  - claim: Cooperating caches reach nearly the hit ratio of one cache of their combined size.
    expect: hits[cooperation == 'none'] < hits[cooperation == 'peers'] < hits[cooperation == 'one-cache']
    at: proxies > 2
