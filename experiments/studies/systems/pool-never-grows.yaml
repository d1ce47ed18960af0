# yaml-language-server: $schema=../study.schema.json
title: Why does a Java thread pool not grow under load?
question: A pool may grow from 10 to 50 threads, and its load needs 15. How many requests are answered within one second?
description: >-
  ThreadPoolExecutor adds a thread beyond its core size only when its queue is full. At Meituan in 2018 a service had so long a queue
  that its maximum pool size had no effect: when the load rose, tasks piled up and its callers timed out. The sizes here are ours.
system:
  clients: { part: open-clients, rate: 150/s, calls: patience }
  patience: { part: retry, attempts: 1, timeout: 1s, calls: pool }
  pool: { part: station, like: java-thread-pool, servers: 10, maxServers: 50, queueLimit: 50000, work: 'erlang(4, 100ms)' }
vary:
  pool.queueLimit: [10, 100, 300, 1000, 3000, 10000, 50000]
run: { warmUp: 0s, horizon: 3min, replications: 5 }
accept:
  no-warm-up: the study measures the time after the load has risen
  wide-intervals: how far a pool grows is a matter of chance, and no claim depends on it
measure: [clients.success, pool.poolSize]
charts:
  - id: success
    kind: line
    xScale: log
    title: The first three minutes at 150 requests per second
    x: pool.queueLimit
    y: clients.success
    xLabel: Capacity of the queue (tasks)
    yLabel: Fraction answered in time
claims:
  - claim: With a queue of 10 000 or more, the pool keeps its core size.
    expect: pool.poolSize == 10
    at: pool.queueLimit >= 10000
    within: 0.1%
    source: Ten threads finish 100 of 150 tasks per second, so 9000 wait after three minutes
  - claim: With such a queue nearly all callers time out.
    expect: clients.success < 0.05
    at: pool.queueLimit >= 10000
    source: The wait grows by half a second each second, so only the requests of the first two seconds are in time
  - claim: With a queue of 10 the pool grows at once, and answers in time.
    expect: clients.success > 0.99
    at: pool.queueLimit == 10
    source: Ten waiting tasks are about 0.1 s of work, and 50 threads are more than three times the load
lesson:
  name: Stuck thread pool
  teaser: It may grow to 50 threads, and stays at 10
  headline: A thread pool may grow to 50 threads. Why does it stay at 10?
  story: >-
    The queue of a Java thread pool holds 50,000 tasks, so that none is rejected. The load needs 15 threads, and nearly every
    caller times out after one second.
  picture: { overTime: [clients.success, pool.poolSize] }
  objective: clients.success > 99%
  try: >-
    Shorten the queue to 10 tasks. Are requests rejected now?
  set: { pool.queueLimit: 10 }
  whatIf: What if the queue holds only 10 tasks?
  verdict: The pool grows.
  answer: >-
    Nearly all requests are answered in time. The pool adds a thread only when its queue is full, so a long queue switches the
    maximum size off.
  source:
    text: Meituan technical team, Java thread pools and their use at Meituan (in Chinese), 2020, case 2
    url: https://tech.meituan.com/2020/04/02/java-pooling-pratice-in-meituan.html
