# yaml-language-server: $schema=../study.schema.json
title: Up to which load does a system with retries recover from a short outage?
question: A database is slow for 10 s. Why is it still overloaded minutes later?
description: >-
  Callers that time out retry, so a database that is healthy again gets every request once per attempt. Its capacity is 300 per
  second, so it recovers only at loads below 300 divided by the number of attempts.
system:
  clients: { part: open-clients, rate: 120/s, calls: retry }
  retry: { part: retry, attempts: 2, timeout: 1s, backoff: none, calls: database }
  database: { part: station, servers: 12, work: exponential(40ms) }
faults:
  - { kind: slow, part: database, by: 10, at: 10s, for: 10s }
vary:
  clients.rate: [80/s, 120/s, 160/s, 200/s, 240/s]
  retry.attempts: [1, 2, 3]
run: { warmUp: 2min, horizon: 150s, replications: 5 }
accept:
  long-warm-up: the study measures the state after the outage
  overloaded-part: the study is about the aftermath of an overload
measure: [clients.success, clients.throughput, database.utilisation]
charts:
  - id: success
    kind: line
    title: Two minutes after an outage of 10 s
    x: clients.rate
    y: clients.success
    by: retry.attempts
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of successful requests
claims:
  - claim: The system recovers if the load is below the capacity divided by the number of attempts.
    expect: clients.success > 0.99
    at: clients.rate * retry.attempts <= 240
    source: Capacity of 12 servers with 40 ms each, 300/s, over the attempts
  - claim: If load times attempts exceeds the capacity, the system never recovers.
    expect: clients.success < 0.01
    at: clients.rate * retry.attempts >= 320
    source: Bronson, Aghayev, Charapko and Zhu, HotOS 2021
lesson:
  name: Retry storm
  teaser: A 10 s slowdown that never ends
  headline: A database is slow for 10 seconds. When does the service recover?
  story: The database handles 300 requests per second and gets 120. Callers time out after 1 second, and try once more.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Let callers make three attempts instead of two. Does the database still recover?
  set: { retry.attempts: 3 }
  whatIf: What if callers try three times?
  verdict: It never recovers.
  answer: One more attempt turns a 40-second outage into a permanent one.
  source:
    text: Bronson, Aghayev, Charapko and Zhu, Metastable Failures in Distributed Systems, HotOS 2021
    url: https://doi.org/10.1145/3458336.3465286
