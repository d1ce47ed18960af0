# yaml-language-server: $schema=../study.schema.json
title: How fast can target tracking on CPU follow a traffic spike?
question: The traffic has quadrupled and every CPU is at 100 %. Why does the autoscaler add only a quarter more servers at a time?
description: >-
  Target tracking multiplies the number of servers by the metric over its target. CPU utilisation stops at 100 %, however large the
  overload, so with a target of 80 % one step adds at most 25 %. Segment, whose traffic spikes by up to 300 % without warning, describes
  this limit on the speed of scaling. The sizes and the start-up time are ours.
system:
  clients: { part: open-clients, rate: 'steps(9/s, 36/s at 5min)', calls: balancer }
  balancer: { part: balancer, calls: web }
  web: { part: station, copies: 5, room: 10, work: exponential(400ms) }
  autoscaler: { part: autoscaler, like: aws-target-tracking, scales: web, target: 80%, startUp: 1min }
vary:
  autoscaler.target: [80%, 50%]
  web.copies: [5, 8]
together: [[autoscaler.target, web.copies]]
run: { warmUp: 5min, horizon: 25min, replications: 5, series: { intervals: 50, replications: 3 } }
accept:
  overloaded-part: the study is about the time until there are enough servers
measure: [clients.success, clients.throughput, autoscaler.copies]
charts:
  - id: throughput
    kind: timeseries
    title: The traffic rises from 9/s to 36/s after five minutes
    x: time
    y: clients.throughput
    by: autoscaler.target
    yLabel: Successful requests (1/s)
  - id: copies
    kind: timeseries
    title: The traffic rises from 9/s to 36/s after five minutes
    x: time
    y: autoscaler.copies
    by: autoscaler.target
    yLabel: Servers
claims:
  - claim: With a target of 80 %, a third of the requests fail in the 20 minutes after the spike.
    expect: clients.success[autoscaler.target == 0.8] < 0.68
    source: The load needs 14.4 servers; 5, 7, 9, 12 and 15 of them, for four minutes each, handle at most 66 % of it
  - claim: With a target of 50 %, one step is enough, and a tenth fail.
    expect: clients.success[autoscaler.target == 0.5] > 0.89
    source: 8 servers handle 56 % of the load for four minutes, and then 16 handle nearly all, which makes 91 %
lesson:
  name: Slow scale-out
  teaser: After a spike, 16 minutes of errors
  headline: The traffic quadruples. How soon does the autoscaler catch up?
  story: >-
    Five servers run at 72 % CPU under AWS target tracking with a target of 80 %. After the spike the group grows to 7, 9, 12 and
    15 servers, one step every four minutes, and rejects requests for 16 minutes.
  picture: { overTime: [clients.success, autoscaler.copies] }
  objective: clients.success > 85%
  try: Lower the target to 50 %, which takes eight servers before the spike. How long are requests rejected now?
  set: { autoscaler.target: 50%, web.copies: 8 }
  whatIf: What if the target is 50 %, with 8 servers?
  verdict: One step is enough.
  answer: >-
    Requests are rejected for four minutes. A saturated CPU reports 100 % however large the overload, so the target sets both the
    spare capacity and the size of a step.
  source:
    text: Tyson Mote, When AWS Autoscale Doesn't, Segment, 2019
    url: https://segment.com/blog/when-aws-autoscale-doesn-t/
