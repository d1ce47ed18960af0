# yaml-language-server: $schema=../study.schema.json
title: Does a service survive the loss of a zone?
question: One of three zones stops answering. How many copies does a service need to go on without it?
description: >-
  For 50 s callers still send a third of their requests to the dead copies. Then the other two zones get all the load, which they
  can handle only if they were less than two thirds busy. No copy is replaced, and the metrics begin 80 s after the loss. The sizes are ours.
zones: [a, b, c]
system:
  clients: { part: open-clients, rate: 60/s, calls: { to: api, timeout: 2s } }
  api: { part: service, copies: 6, cores: 1, work: 80ms, notReadyAfter: 50s }
faults:
  - { kind: crash, zone: a, silent: true, at: 30s }
vary:
  api.copies: [6, 9]
run: { warmUp: 110s, horizon: 150s, replications: 5, series: { intervals: 30, replications: 5 } }
accept:
  long-warm-up: the metrics are about the time after the loss is detected
  overloaded-part: the study is about the overload of the remaining zones
measure: [clients.success, clients.throughput, api.busiest]
charts:
  - id: success
    kind: timeseries
    title: A zone is lost at 30 s, and leaves the rotation at 80 s
    x: time
    y: clients.success
    by: api.copies
    names: { api.copies: Copies }
    yLabel: Fraction of successful requests
claims:
  - claim: Six copies answer at least 55 requests per second fewer than nine.
    expect: clients.throughput[api.copies == 9] - clients.throughput[api.copies == 6] >= 55
    source: The four that remain handle 50 of 60 requests per second, so their backlog grows without bound
  - claim: Nine copies answer the whole load of 60 requests per second again.
    expect: clients.throughput[api.copies == 9] == 60
    within: 5%
    source: The six that remain handle 75 requests per second
  - claim: The remaining six are then 80 % busy.
    expect: api.busiest[api.copies == 9] == 0.8
    within: 5%
    source: The utilisation law, with 10 requests of 80 ms per second for each
lesson:
  name: Loss of a zone
  teaser: A third of the copies is lost, and every request fails
  headline: One of three zones is lost. Why does every request fail?
  story: >-
    Six copies in three zones are 80 % busy. When a zone is lost, a third of the requests time out. After 50 s its copies leave the
    rotation, and soon every request fails.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Run nine copies. Which failures remain?
  set: { api.copies: 9 }
  whatIf: What if there are nine copies?
  verdict: It recovers after 50 s.
  answer: >-
    Two zones must handle the load of three, so the copies must be less than two thirds busy; nine are 53 % busy. Until the loss is
    detected, a third still fail.
  source:
    text: Weiss and Furr, Static stability using Availability Zones, Amazon Builders' Library
    url: https://aws.amazon.com/builders-library/static-stability-using-availability-zones/
