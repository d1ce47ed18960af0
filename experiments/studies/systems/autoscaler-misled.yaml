# yaml-language-server: $schema=../study.schema.json
title: What does a CPU-based autoscaler do when threads block on a slow backend?
question: The backend of the web servers became slow. Why were web servers removed just when all their threads were in use?
description: >-
  A blocked thread uses no CPU. With 30 ms of its own work and 100 ms of waiting for the backend, its CPU utilisation never
  exceeds 23 %, so an autoscaler that follows CPU concludes that there are too many servers.
system:
  clients: { part: open-clients, rate: 600/s, calls: balancer }
  balancer: { part: balancer, policy: least-loaded, calls: web }
  web: { part: station, copies: 8, servers: 8, room: 16, work: exponential(30ms), calls: backend }
  backend: { part: station, servers: 1000, work: exponential(20ms) }
  autoscaler: { part: autoscaler, scales: web, follows: working, target: 30%, startUp: 1min, coolDown: 1min }
faults:
  - { kind: slow, part: backend, by: 5, at: 3min }
vary:
  autoscaler.follows: [working, utilisation]
  autoscaler.target: [30%, 60%]
together: [[autoscaler.follows, autoscaler.target]]
run: { warmUp: 10min, horizon: 15min, replications: 5, series: { intervals: 30, replications: 3 } }
accept:
  long-warm-up: the study measures the state in which the autoscaler settles
  overloaded-part: the study is about web servers being removed just when they are needed
measure: [clients.success, clients.throughput, autoscaler.copies]
charts:
  - id: throughput
    kind: timeseries
    title: The backend slows down after three minutes
    x: time
    y: clients.throughput
    by: autoscaler.follows
    yLabel: Successful requests (1/s)
  - id: copies
    kind: timeseries
    title: The backend slows down after three minutes
    x: time
    y: autoscaler.copies
    by: autoscaler.follows
    yLabel: Web servers
claims:
  - claim: Scaling on CPU utilisation removes servers that are needed.
    expect: clients.success[autoscaler.follows == 'working'] < 0.5
    source: Slack Engineering, 2021
  - claim: Scaling on busy threads adds enough servers.
    expect: clients.success[autoscaler.follows == 'utilisation'] > 0.99
    source: 600/s for 130 ms each occupy 78 threads, 60 % of the threads of 17 servers
lesson:
  name: Misled autoscaler
  teaser: It removes servers when threads run out
  headline: The backend slows down. Why does the autoscaler remove servers?
  story: >-
    The threads of the web servers block on a backend that has become five times slower. The autoscaler follows CPU utilisation
    and removes half of the eight servers. Six in ten requests fail.
  picture: { overTime: [clients.throughput, autoscaler.copies] }
  objective: clients.success > 99%
  try: Scale on busy threads instead, with a target of 60 %. What does the autoscaler do now?
  set: { autoscaler.follows: utilisation, autoscaler.target: 60% }
  whatIf: What if it counts busy threads?
  verdict: It adds servers.
  answer: >-
    With 17 of them all requests succeed. A blocked thread uses no CPU, so the servers looked idle just when there were too few.
  source:
    text: Slack Engineering, 2021
    url: https://slack.engineering/slacks-outage-on-january-4th-2021/
