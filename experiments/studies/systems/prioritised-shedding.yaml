# yaml-language-server: $schema=../study.schema.json
title: Which requests should an overloaded service reject?
question: Devices suddenly send twelve times as many prefetch requests. Can people still press play?
description: >-
  Netflix's PlayAPI serves people who press play, and devices that prefetch titles in case they do. Its concurrency limiter
  guarantees the whole limit to the former, and leaves the latter what is spare. After an outage, prefetches from Android devices
  rose twelvefold: as few as 20 % of prefetches succeeded, but more than 99.4 % of the requests of people. Rates, sizes and the
  fixed limit are ours; the limit is chosen so that a fifth of the prefetches fit.
system:
  people: { part: open-clients, rate: 100/s, class: play, calls: limiter }
  devices: { part: open-clients, rate: 100/s, pace: 12, class: prefetch, calls: limiter }
  limiter:
    part: rate-limiter
    like: netflix
    minLimit: 34
    maxLimit: 34
    byClass: { play: { guaranteed: 0% } }
    calls: playApi
  playApi: { part: station, servers: 40, work: exponential(100ms) }
vary:
  devices.pace: [1, 2, 4, 8, 12]
  limiter.play.guaranteed: [0%, 100%]
run: { warmUp: 5s, horizon: 45s, replications: 5 }
measure: [people.success, devices.success, limiter.refused]
charts:
  - id: play
    kind: line
    title: Requests of people who press play, with and without a guaranteed share of the limit
    x: devices.pace
    y: people.success
    by: limiter.play.guaranteed
    band: ci
    xLabel: Prefetch requests, as a multiple of the usual 100/s
    yLabel: Success of play requests
claims:
  - claim: With the whole limit guaranteed to them, more than 99.4 % of the requests of people succeed.
    expect: people.success > 0.994
    at: limiter.play.guaranteed == 1
    source: Netflix Technology Blog, 2024
  - claim: At the peak, a fifth of the prefetches succeed.
    expect: devices.success == 0.2
    at: limiter.play.guaranteed == 1 and devices.pace == 12
    within: 5%
    source: Netflix Technology Blog, 2024; 34 slots complete 340 requests a second, which leaves 240 for 1200 prefetches
  - claim: Without priorities, fewer than a third of the requests of people succeed at the peak.
    expect: people.success < 1 / 3
    at: limiter.play.guaranteed == 0 and devices.pace == 12
    source: Erlang B for 34 slots and an offered load of 130, which admits 26 % of every class
lesson:
  name: Load shedding
  teaser: Prefetches crowd out people who press play
  headline: Devices flood a service with prefetches. Can people still press play?
  story: >-
    After an outage, devices send twelve times as many prefetch requests as usual. The service limits its concurrent requests and
    rejects the rest, whatever they are for. Three in four people get an error.
  picture: { overTime: [people.success, devices.success] }
  objective: people.success > 99%
  try: Guarantee the whole limit to play requests, so that prefetches get only what is spare. What does that cost the prefetches?
  set: { limiter.play.guaranteed: 100% }
  whatIf: What if play requests have priority?
  verdict: They all succeed.
  answer: >-
    The success rate of prefetches falls only from 26 % to 20 %. The service does as much work as before, but does what people are
    waiting for.
  source:
    text: Netflix Technology Blog, Enhancing Netflix Reliability with Service-Level Prioritized Load Shedding, 2024
    url: https://netflixtechblog.com/enhancing-netflix-reliability-with-service-level-prioritized-load-shedding-e735e6ce8f7d
