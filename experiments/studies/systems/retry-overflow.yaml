# yaml-language-server: $schema=../study.schema.json
title: Why do requests fail during a deployment although Envoy retries them?
question: One of four pods is gone, and Envoy retries on another. Up to which load does that hide the failure?
description: >-
  When Istio added a default retry policy against errors during deployments, its test showed little improvement. One cause was
  Envoy's max_retries, which allows three concurrent retries to a cluster at any load; Istio raised it. A retry holds its slot
  for its back-off and its response time, so the slots form a loss system. The rates and times here are ours.
system:
  clients: { part: open-clients, rate: 512/s, calls: envoy }
  envoy: { part: retry, like: envoy, nextServer: untried, calls: balancer }
  balancer: { part: balancer, policy: random, calls: pod }
  pod: { part: station, copies: 4, servers: 64, work: exponential(50ms) }
faults:
  - { kind: crash, part: pod.1, at: 0s }
vary:
  clients.rate: [32/s, 64/s, 128/s, 256/s, 512/s, 1024/s]
  envoy.concurrentRetries: [3, 10, 100]
run: { warmUp: 2s, horizon: 32s, replications: 5 }
measure: [clients.success, envoy.tries]
charts:
  - id: success
    kind: line
    title: One of four pods is gone, and Envoy retries once
    x: clients.rate
    y: clients.success
    by: envoy.concurrentRetries
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of successful requests
claims:
  - claim: With three concurrent retries, two thirds of the requests that need a retry get none at 512 per second.
    expect: clients.success[envoy.concurrentRetries == 3] == 1 - 0.25 * (512 / 6) / (1 + 8 + 64 / 2 + 512 / 6)
    at: clients.rate == 512
    within: 2%
    source: Erlang's loss formula for 3 slots and a load of 8, which is 128 retries per second of 12.5 ms + 50 ms each
  - claim: With a limit far above the need, the retry hides the missing pod.
    expect: clients.success[envoy.concurrentRetries == 100] > 0.999
    source: Istio, pull request 10566; at 1024 requests per second, 16 retries are in progress on average
lesson:
  name: Retry overflow
  teaser: Envoy retries, yet 1 request in 6 fails
  headline: One pod of four is gone. Why do retries not hide it?
  story: >-
    During a deployment the missing pod still gets a quarter of 512 requests per second. Envoy retries on the other pods, which
    have capacity to spare, but only three requests at a time. One request in six fails.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Envoy allows three retries at a time. Allow a hundred. How many requests fail?
  set: { envoy.concurrentRetries: 100 }
  whatIf: What if 100 retries may run at a time?
  verdict: No request fails.
  answer: >-
    The missing pod causes eight concurrent retries on average, so a limit of three rejects most of them. A limit that passes a
    test is too small under load.
  source:
    text: Istio, issue 7665 and pull request 10566, 2019
    url: https://github.com/istio/istio/issues/7665
