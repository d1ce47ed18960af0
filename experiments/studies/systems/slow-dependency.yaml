# yaml-language-server: $schema=../study.schema.json
title: How many threads may one slow dependency hold?
question: A quarter of the requests call an optional service. What happens if it becomes slow?
description: >-
  Soon all threads are waiting for the slow service, and requests that do not need it fail too, unless a bulkhead limits the
  concurrent calls to it.
system:
  clients: { part: open-clients, rate: 400/s, calls: patience }
  patience: { part: retry, attempts: 1, timeout: 1s, calls: api }
  api:
    part: station
    servers: 100
    work: exponential(10ms)
    calls:
      - catalogue
      - { to: bulkhead, share: 25%, optional: true }
  catalogue: { part: station, servers: 1000, work: exponential(20ms) }
  bulkhead: { part: bulkhead, size: 10, wait: 0s, calls: ratings }
  ratings: { part: station, servers: 1000, work: exponential(20ms) }
faults:
  - { kind: slow, part: ratings, by: 100, at: 10s }
vary:
  bulkhead.size: [10, 20, 40, 80, 100, 200]
run: { warmUp: 1min, horizon: 2min, replications: 5 }
accept: { long-warm-up: the warm-up lasts until the number of blocked threads has settled }
measure: [clients.success, api.utilisation]
charts:
  - id: success
    kind: line
    title: An API of 100 threads with one slow service behind it
    x: bulkhead.size
    y: clients.success
    band: ci
    xScale: log
    xLabel: Maximum concurrent calls to the slow service
    yLabel: Fraction of successful requests
claims:
  - claim: A small bulkhead isolates the other requests from a slow service.
    expect: clients.success > 0.98
    at: bulkhead.size <= 20
    source: Netflix Technology Blog, 2012
  - claim: A bulkhead as large as the thread pool gives no protection.
    expect: clients.success < 0.01
    at: bulkhead.size >= 100
    source: The 100 threads of the API, of which the other requests need 12
lesson:
  name: Slow dependency
  teaser: An optional service takes every thread
  headline: An optional service becomes slow. Do the other requests suffer?
  story: >-
    A quarter of the requests fetch ratings, from a service that becomes 100 times slower. A bulkhead allows ten concurrent calls
    to it, and further requests go without ratings. Nearly all requests succeed.
  picture: { overTime: [clients.success] }
  objective: clients.success > 98%
  try: Allow 100 concurrent calls to the ratings service. The API has 100 threads; which requests suffer?
  set: { bulkhead.size: 100 }
  whatIf: What if 100 calls may wait for it?
  verdict: Every request fails.
  answer: Soon all 100 threads of the API wait for the slow service, and none is left for the requests that do not need it.
  source:
    text: Netflix Technology Blog, 2012
    url: http://techblog.netflix.com/2012/02/fault-tolerance-in-high-volume.html
