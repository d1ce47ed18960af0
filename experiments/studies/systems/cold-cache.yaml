# yaml-language-server: $schema=../study.schema.json
title: How much load can a system take with a cold cache?
question: Cache servers were replaced by empty ones. How much load can the database behind them take until they are warm?
description: >-
  Cache misses slowed the database so much that queries timed out, and a query that times out never fills the cache.
system:
  clients: { part: open-clients, rate: 1200/s, keys: 'zipf(20000, 1)', calls: cache }
  cache: { part: cache, policy: lru, size: 5000, starts: full, calls: patience }
  patience: { part: retry, attempts: 1, timeout: 500ms, calls: database }
  database: { part: station, servers: 20, work: exponential(50ms) }
vary:
  clients.rate: [400/s, 800/s, 1200/s, 1600/s]
  cache.starts: [full, empty]
run: { warmUp: 1min, horizon: 2min, replications: 5 }
accept: { long-warm-up: the study measures the state after the restart }
measure: [clients.success, database.utilisation]
charts:
  - id: success
    kind: line
    title: The second minute after a restart
    x: clients.rate
    y: clients.success
    by: cache.starts
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of successful requests
claims:
  - claim: A warm cache sustains every load in the study.
    expect: clients.success[cache.starts == 'full'] > 0.99
  - claim: A cold cache sustains half of the highest load.
    expect: clients.success[cache.starts == 'empty'] > 0.99
    at: clients.rate <= 800
  - claim: At higher loads, database queries time out and the cache does not fill.
    expect: clients.success[cache.starts == 'empty'] < 0.6
    at: clients.rate >= 1200
    source: Slack Engineering, 2022
lesson:
  name: Cold cache
  teaser: After a restart, half of the requests fail
  headline: A cache shields the database. What happens after a restart?
  story: >-
    The cache serves most of 1,200 requests per second, and a database that handles 400 serves the rest. A query that takes longer
    than half a second times out and is not cached.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Start with an empty cache, as after a restart. How many requests succeed in the second minute?
  set: { cache.starts: empty }
  whatIf: What if the cache starts empty?
  verdict: More than half fail.
  answer: >-
    The misses make the database so slow that queries time out, so the cache does not fill within two minutes. At 800 requests per
    second it does.
  source:
    text: Slack Engineering, 2022
    url: https://slack.engineering/slacks-incident-on-2-22-22/
