# yaml-language-server: $schema=../study.schema.json
title: How many requests does one failing server of ten attract?
question: A server fails every request immediately. Which balancing policies send it more than its share?
description: >-
  A server that fails fast is never busy, so a least-loaded balancer prefers the broken one.
system:
  clients: { part: open-clients, rate: 400/s, calls: balancer }
  balancer: { part: balancer, policy: least-loaded, calls: web }
  web: { part: station, copies: 10, servers: 8, work: exponential(50ms) }
faults:
  - { kind: fail, part: web.3, share: 100%, at: 0s }
vary:
  clients.rate: [100/s, 200/s, 400/s, 800/s]
  balancer.policy: [random, best-of-2, least-loaded]
run: { warmUp: 10s, horizon: 70s, replications: 5 }
measure: [clients.success, web.utilisation]
charts:
  - id: success
    kind: line
    title: One of ten servers fails every request immediately
    x: clients.rate
    y: clients.success
    by: balancer.policy
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of successful requests
claims:
  - claim: Random balancing loses one request in ten.
    expect: clients.success[balancer.policy == 'random'] == 0.9
    within: 1%
    source: One server of ten
  - claim: The least loaded server is the broken one.
    expect: clients.success[balancer.policy == 'least-loaded'] == 0.3915
    at: clients.rate == 400
    within: 3%
    source: Birth-death process of the busy servers, with ties broken at random
  - claim: Best-of-2 balancing loses about one request in five.
    expect: clients.success[balancer.policy == 'best-of-2'] == 0.8
    at: clients.rate >= 400
    within: 3%
    source: Two of ten servers are sampled, and the broken one is preferred
lesson:
  name: Least-loaded trap
  teaser: 1 broken server of 10 fails 61 % of requests
  headline: One server of ten is broken. Why do most requests fail?
  story: >-
    Ten servers share 400 requests per second, and one of them fails every request immediately. The balancer sends each request to
    the least loaded server. Six in ten requests fail.
  picture: { copies: web, show: calls }
  objective: clients.success > 85%
  try: Let the balancer choose at random. Do more requests succeed, or fewer?
  set: { balancer.policy: random }
  whatIf: What if the balancer chooses at random?
  verdict: Nine in ten succeed.
  answer: A server that fails fast is never busy, so least-loaded balancing prefers it. Random balancing sends it only its share.
  source:
    text: Google, Site Reliability Engineering, chapter 20, 2016
    url: https://sre.google/sre-book/load-balancing-datacenter
