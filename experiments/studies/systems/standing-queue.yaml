# yaml-language-server: $schema=../study.schema.json
title: How long should a request wait in a queue?
question: A service gets more requests than its ten threads can handle. Does a limit on the length of its queue protect it?
description: >-
  Many of Facebook's worst latency incidents involved large numbers of requests waiting in queues. A queue that is limited by
  length stays full under overload, so every request waits for all of it. Facebook limits the time instead, with a variant of
  CoDel: a request may wait for 100 ms, but only for 5 ms if the queue has not been empty for 100 ms. The study compares that with
  Envoy's default of 1024 pending requests, for clients that do not cancel a request when they time out. The comparison, the
  rates and the sizes are ours.
system:
  clients: { part: open-clients, rate: 750/s, calls: patience }
  patience: { part: retry, attempts: 1, timeout: 1s, calls: threads }
  threads: { part: bulkhead, like: envoy, size: 10, calls: service }
  service: { part: station, servers: unlimited, work: exponential(20ms) }
vary:
  clients.rate: [200/s, 400/s, 600/s, 750/s, 1000/s]
  threads.like: [envoy, facebook]
run: { warmUp: 15s, horizon: 35s, replications: 5 }
accept:
  overloaded-part: the study is about queueing under overload
  long-warm-up: the warm-up lasts until the queue is full
measure: [clients.throughput, clients.success, threads.meanWait]
charts:
  - id: goodput
    kind: line
    title: A capacity of 500 requests per second, and a time-out of 1 s
    x: clients.rate
    y: clients.throughput
    by: threads.like
    band: ci
    xLabel: Load (requests/s)
    yLabel: Requests answered in time (1/s)
claims:
  - claim: Under overload, every request waits for the whole queue of 1024.
    expect: threads.meanWait[threads.like == 'envoy'] == 1024 / 500
    at: clients.rate >= 750
    within: 5%
    source: Little's law for a queue that is always full
  - claim: That is longer than the time-out, so no request is answered in time.
    expect: clients.success[threads.like == 'envoy'] < 0.01
    at: clients.rate >= 600
    source: A wait of 2 s and a time-out of 1 s
  - claim: With CoDel, an overloaded service answers nearly as many requests in time as it can handle.
    expect: clients.throughput[threads.like == 'facebook'] > 0.9 * 500
    at: clients.rate >= 600
    source: Maurer, 2015; the short time-out still lets the server accept a little more work than it can do
  - claim: Below capacity, CoDel lets the queue absorb bursts, and rejects few requests.
    expect: clients.success[threads.like == 'facebook'] > 0.98
    at: clients.rate <= 400
    source: Maurer, 2015; without a queue, Erlang B gives 88 % at 400 requests a second
lesson:
  name: Standing queue
  teaser: A bounded queue makes every answer late
  headline: The queue has a limit. Why does every request time out?
  story: >-
    Ten threads handle 500 requests per second, and 750 arrive. The queue holds at most 1,024 requests, and clients time out after
    one second.
  picture: { overTime: [clients.throughput] }
  objective: clients.success > 60%
  try: Limit the time in the queue as Facebook does, instead of its length. How many requests are answered in time?
  set: { threads.like: facebook }
  whatIf: What if CoDel limits the wait instead?
  verdict: The threads do useful work.
  answer: >-
    Nearly 500 requests per second succeed. A full queue took two seconds, so all work was for clients that had left. CoDel
    rejects the excess within milliseconds.
  source:
    text: Maurer, Fail at Scale, ACM Queue, 2015
    url: https://queue.acm.org/detail.cfm?id=2839461
