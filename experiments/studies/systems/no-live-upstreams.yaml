# yaml-language-server: $schema=../study.schema.json
title: How do a few errors take a whole service down behind nginx?
question: Four healthy servers fail a small fraction of their requests. How many requests fail behind nginx, HAProxy and Envoy?
description: >-
  After one failure that proxy_next_upstream lists, nginx takes a server out for ten seconds. If all are out, it answers 502 and logs
  "no live upstreams". The source reports this for a service with some HTTP 500 responses, too few to explain an outage.
  The sizes are ours, and both nginx and HAProxy are taken to retry such responses.
system:
  clients: { part: open-clients, rate: 25/s, calls: balancer }
  balancer: { part: balancer, like: nginx, calls: web }
  web: { part: station, copies: 4, servers: 8, work: exponential(10ms) }
faults:
  - { kind: fail, part: web, share: 2%, at: 0s }
vary:
  clients.rate: [5/s, 10/s, 25/s, 50/s]
  balancer.like: [nginx, haproxy, envoy]
run: { warmUp: 20s, horizon: 620s, replications: 10 }
measure: [clients.success, balancer.ejected]
charts:
  - id: success
    kind: line
    title: Each of four servers fails one request in 50
    x: clients.rate
    y: clients.success
    by: balancer.like
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of successful requests
claims:
  - claim: At 25 requests per second, nginx turns 2 % of errors into 40 %.
    expect: clients.success[balancer.like == 'nginx'] == 0.6
    at: clients.rate == 25
    within: 10%
    source: Erlang B with 4 servers and an offered load of 5, as 0.5 errors a second each take a server out for 10 s
  - claim: At twice the load, nginx fails two requests in three.
    expect: clients.success[balancer.like == 'nginx'] == 0.35
    at: clients.rate == 50
    within: 10%
    source: Erlang B with 4 servers and an offered load of 10
  - claim: Envoy passes the errors on, and ejects no server.
    expect: clients.success[balancer.like == 'envoy'] == 0.98
    within: 1%
    source: One request in 50 fails, and there are no retries
  - claim: HAProxy hides the errors by its retries.
    expect: clients.success[balancer.like == 'haproxy'] >= 0.999
    source: All four attempts fail with a probability below one in a million
lesson:
  name: No live upstreams
  teaser: nginx turns 2 % of errors into 40 %
  headline: Healthy servers fail now and then. Why does nginx answer 502?
  story: >-
    Four servers behind nginx share 25 requests per second. Each fails one request in 50, and nginx retries these on another
    server. Yet four in ten requests fail, and the servers are nearly idle.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Switch off the ejection of servers, as max_fails=0 does. Do more requests succeed, or fewer?
  set: { balancer.maxFails: unlimited }
  whatIf: What if nginx never ejects a server?
  verdict: All requests succeed.
  answer: >-
    Each error took a server out for ten seconds, so often none was left. Ejection helps if one server is broken, and harms if all
    fail now and then.
  source:
    text: Daniel Ivanov, Unsettling story of proxy_next_upstream in Nginx, 2025
    url: https://blog.daniel-ivanov.com/2025/03/15/unsettling-story-of-proxy_next_upstream-in-nginx
