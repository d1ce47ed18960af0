# yaml-language-server: $schema=../study.schema.json
title: How often does a search over many servers hit a slow one?
question: Each server is slow on 1 % of calls. How many searches finish in time if they need a reply from every server?
description: >-
  What is rare for one server is common for a hundred: 0.99 to the power of 100 is 0.37. The slowest reply determines the
  latency.
system:
  clients: { part: open-clients, rate: 100/s, calls: patience }
  # The 99th percentile of an exponential time with mean 10 ms is 10 ms times ln 100.
  patience: { part: retry, attempts: 1, timeout: 46.0517ms, calls: search }
  search: { part: fan-out, picks: random, calls: shards }
  shards: { part: station, copies: 100, servers: 1000, work: exponential(10ms) }
vary:
  search.width: [1, 10, 20, 40, 60, 80, 100]
opening: { search.width: 100 }
run: { warmUp: 1s, horizon: 61s, replications: 5 }
measure: [clients.success]
charts:
  - id: success
    kind: line
    title: Each server is slow on 1 % of calls
    x: search.width
    y: clients.success
    band: ci
    xLabel: Servers that must answer
    yLabel: Fraction of searches finished in time
claims:
  - claim: 63 % of the searches over 100 servers are late.
    expect: clients.success == 0.366
    at: search.width == 100
    within: 5%
    source: Dean and Barroso, CACM 56(2), 2013
  - claim: One in ten searches over ten servers is late.
    expect: clients.success == 0.9044
    at: search.width == 10
    within: 2%
    source: 0.99 to the power of 10
lesson:
  name: Tail at scale
  teaser: 1 slow answer in 100 delays 63 % of searches
  headline: One answer in a hundred is slow. How many searches are late?
  story: A search calls 100 servers, and finishes in time only if all of them do. More than six in ten searches are late.
  picture: { overTime: [clients.success] }
  objective: clients.success > 85%
  try: Let a search call only ten servers. How many searches are late then?
  set: { search.width: 10 }
  whatIf: What if a search asks only 10 servers?
  verdict: One in ten is late.
  answer: >-
    What is rare for one server is common for a hundred: 0.99 to the power of 100 is 0.37, and to the power of 10 it is 0.90.
  source:
    text: Dean and Barroso, The Tail at Scale, Communications of the ACM, 2013
    url: https://doi.org/10.1145/2408776.2408794
