# yaml-language-server: $schema=../study.schema.json
title: Should web servers fall back to the database when their caches fail?
question: All caches of shipping speeds have failed. Is it better to ask the database directly, or to show pages without them?
description: >-
  Around 2001, Amazon's web servers queried the supply chain database whenever their cache of shipping speeds was down. When all
  caches failed at about the same time, the database locked up, every web server process blocked on it, and the fulfilment
  centres that shared it stopped too. The 25 products of a page are from the article; all other sizes are ours.
system:
  shoppers: { part: open-clients, rate: 200/s, calls: browser }
  browser: { part: retry, attempts: 1, timeout: 2s, calls: web }
  web:
    part: station
    servers: 500
    work: exponential(20ms)
    calls: [{ to: speeds, share: 20%, times: 25, optional: true }]
  speeds: { part: fallback, calls: [cache, database] }
  cache: { part: cache, hitRatio: 99%, calls: database }
  warehouses: { part: open-clients, rate: 20/s, calls: scanner }
  scanner: { part: retry, attempts: 1, timeout: 500ms, calls: database }
  database: { part: station, servers: 10, work: exponential(20ms) }
faults:
  - { kind: crash, part: cache, at: 10s }
vary:
  shoppers.rate: [40/s, 80/s, 160/s, 200/s]
  speeds.fallbackOn: [all, none]
run: { warmUp: 1min, horizon: 90s, replications: 5 }
accept: { long-warm-up: the warm-up lasts until the web servers have run out of threads }
measure: [shoppers.success, warehouses.success, database.utilisation]
charts:
  - id: success
    kind: line
    title: The website while all caches are down
    x: shoppers.rate
    y: shoppers.success
    by: speeds.fallbackOn
    band: ci
    xLabel: Load (pages/s)
    yLabel: Fraction of pages served in time
claims:
  - claim: Under a light load, as in a test, the fallback works.
    expect: shoppers.success[speeds.fallbackOn == 'all'] > 0.99
    at: shoppers.rate <= 80
    source: Five queries a page on average, and a database that handles 500 a second
  - claim: Under full load the fallback takes down the whole website, although only a fifth of the pages show shipping speeds.
    expect: shoppers.success[speeds.fallbackOn == 'all'] < 0.01
    at: shoppers.rate >= 160
    source: Amazon Builders' Library, 2019
  - claim: The outage spreads to the warehouses, which share the database.
    expect: warehouses.success[speeds.fallbackOn == 'all'] < 0.01
    at: shoppers.rate >= 160
    source: Amazon Builders' Library, 2019
  - claim: Without the fallback every page is served, without its shipping speeds.
    expect: shoppers.success[speeds.fallbackOn == 'none'] > 0.99
lesson:
  name: Harmful fallback
  teaser: A fallback turns a detail into an outage
  headline: The cache crashes. Should pages ask the database instead?
  story: >-
    A fifth of the pages show shipping speeds from a cache. When it crashes they fall back to the database, which the warehouses
    use too. Soon every thread waits for it: no page is served, and the warehouses stop.
  picture: { overTime: [shoppers.success, warehouses.success] }
  objective: shoppers.success > 99%
  try: Turn the fallback off, so that pages go without shipping speeds. How many pages are served?
  set: { speeds.fallbackOn: none }
  whatIf: What if there is no fallback?
  verdict: Every page is served.
  answer: >-
    Shipping speeds are missing, and the warehouses keep working. The cache was there because the database could not take the
    load.
  source:
    text: Amazon Builders' Library, 2019
    url: https://aws.amazon.com/builders-library/avoiding-fallback-in-distributed-systems/
