# yaml-language-server: $schema=../study.schema.json
title: How much of a worker do the probes of 42 open breakers take?
question: All 42 Redis instances hang, and each has its own circuit breaker. Which settings keep a worker of two threads alive?
description: >-
  Each probe of a half-open breaker blocks a thread until it times out. Shopify computed that the probes need 263 % of a worker
  with a pause of 2 s and a time-out of 250 ms, and 4 % with 30 s and 50 ms. The points with 100 threads measure this demand. The
  article counts one probe for each pause; a run has one for each pause plus time-out, which is 233 % in place of 263 %, and the
  claims convert it. The load, the work and the queue of the worker are ours.
system:
  clients: { part: open-clients, rate: 40/s, calls: worker }
  worker:
    part: station
    servers: 2
    room: 100
    work: 10ms
    calls: [{ to: shards, times: 42, optional: true }]
  shards: { part: balancer, policy: random, calls: breaker }
  breaker:
    part: circuit-breaker
    copies: 42
    like: semian
    opensFor: 2s
    timeout: 250ms
    probeTimeout: 250ms
    # One probe at a time, as in the article.
    probes: 1
    halfOpen: reject
    calls: redis
  redis: { part: station, servers: unlimited, work: 0.1ms }
faults:
  - { kind: crash, part: redis, at: 0s, silent: true }
vary:
  breaker.opensFor: [2s, 5s, 10s, 30s]
  breaker.probeTimeout: [250ms, 50ms]
  worker.servers: [2]
  clients.rate: [40/s]
# Enough threads for all probes, and enough requests for a probe to follow its pause at once.
also:
  - { breaker.opensFor: 2s, breaker.probeTimeout: 250ms, worker.servers: 100, clients.rate: 200/s }
  - { breaker.opensFor: 30s, breaker.probeTimeout: 50ms, worker.servers: 100, clients.rate: 40/s }
run: { warmUp: 90s, horizon: 210s, replications: 5 }
accept: { long-warm-up: the warm-up lasts until all breakers have opened }
measure: [worker.utilisation, worker.working, clients.success]
charts:
  - id: utilisation
    kind: line
    title: A worker of two threads, 20 % busy with its own work
    x: breaker.opensFor
    y: worker.utilisation
    by: breaker.probeTimeout
    where: { worker.servers: 2, clients.rate: 40/s }
    band: ci
    xLabel: Time for which a breaker stays open (s)
    yLabel: Utilisation of the worker
claims:
  - claim: With a pause of 2 s and probes of 250 ms, the probes need 263 % of a worker of two threads.
    expect: (worker.utilisation - worker.working) * 100 / 2 * (1 + breaker.probeTimeout / breaker.opensFor) == 2.63
    at: worker.servers == 100 && breaker.opensFor == 2s
    within: 1.5%
    source: Shopify Engineering, 2020; 42 x 250 ms / 2 s / 2 threads
  - claim: With a pause of 30 s and probes of 50 ms, they need 3.5 %, published as 4 %.
    expect: (worker.utilisation - worker.working) * 100 / 2 * (1 + breaker.probeTimeout / breaker.opensFor) == 0.035
    at: worker.servers == 100 && breaker.opensFor == 30s
    within: 5%
    source: Shopify Engineering, 2020; 42 x 50 ms / 30 s / 2 threads
  - claim: With the first settings the worker is saturated, in spite of its breakers.
    expect: worker.utilisation > 0.99
    at: worker.servers == 2 && breaker.opensFor == 2s && breaker.probeTimeout == 250ms
    source: Shopify Engineering, 2020
  - claim: With the second settings it hardly notices the outage.
    expect: worker.utilisation < 0.25
    at: worker.servers == 2 && breaker.opensFor == 30s && breaker.probeTimeout == 50ms
    source: Shopify Engineering, 2020
lesson:
  name: Breaker probes
  teaser: 42 open circuit breakers block a worker
  headline: All circuit breakers are open. Why is the worker still blocked?
  story: >-
    A worker of two threads can do without its 42 Redis instances, which all hang. Each breaker sends a probe after two seconds,
    which blocks a thread for 250 ms. The worker is always busy, and rejects most requests.
  picture: { overTime: [clients.success, worker.utilisation] }
  objective: clients.success > 99%
  try: Keep the breakers open for 30 s, and give probes 50 ms. How busy is the worker?
  set: { breaker.opensFor: 30s, breaker.probeTimeout: 50ms }
  whatIf: What if probes take 50 ms, every 30 s?
  verdict: The worker is free again.
  answer: >-
    It is 24 % busy, against 20 % for its own work. The price: a breaker notices only after up to 30 s that Redis is back.
  source:
    text: Shopify Engineering, 2020
    url: https://shopify.engineering/circuit-breaker-misconfigured
