# yaml-language-server: $schema=../study.schema.json
title: Which request should an overloaded server serve first?
question: The load exceeds the capacity of a server, and clients time out after one second. How many requests are answered in time?
description: >-
  In a FIFO queue every request waits too long, so all work is wasted on clients that have timed out. LIFO serves the newest
  request first, and fails as few as possible.
system:
  clients: { part: open-clients, rate: 120/s, calls: patience }
  patience: { part: retry, attempts: 1, timeout: 1s, calls: server }
  server: { part: station, work: exponential(10ms), discipline: fifo }
vary:
  clients.rate: [60/s, 80/s, 90/s, 120/s, 150/s, 200/s]
  server.discipline: [fifo, lifo]
run: { warmUp: 30s, horizon: 180s, replications: 5 }
accept: { overloaded-part: the study is about queueing under overload }
measure: [clients.success, clients.throughput]
charts:
  - id: success
    kind: line
    title: A capacity of 100 requests per second, and a time-out of 1 s
    x: clients.rate
    y: clients.success
    by: server.discipline
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of requests answered in time
claims:
  - claim: Under overload, FIFO serves every request too late.
    expect: clients.success[server.discipline == 'fifo'] < 0.01
    at: clients.rate >= 120
    source: A queue that grows by 20 requests a second or more
  - claim: Under overload, LIFO completes nearly all of its work in time.
    expect: clients.success[server.discipline == 'lifo'] == 100 / clients.rate
    at: clients.rate >= 120
    within: 5%
    source: Capacity over load; a request that is served at all waits for a busy period of M/M/1 with the two rates exchanged
lesson:
  name: Late answers
  teaser: Every answer comes after the caller left
  headline: The server works at full speed. Why is no answer in time?
  story: >-
    The server handles 100 requests per second in the order of their arrival, and 120 arrive. Clients time out after one second.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: >-
    Serve the newest request first (lifo). Does that help?
  set: { server.discipline: lifo }
  whatIf: What if the newest request goes first?
  verdict: Five in six succeed.
  answer: >-
    With FIFO every request waits too long, and all work is wasted on clients that have timed out. LIFO fails only as many
    requests as it must.
  source:
    text: Maurer, Fail at Scale, ACM Queue, 2015
    url: https://queue.acm.org/detail.cfm?id=2839461
