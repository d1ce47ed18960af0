# yaml-language-server: $schema=../study.schema.json
title: How do a few errors take a whole service down behind nginx?
question: Four healthy servers answer a small fraction of their requests with status 500. How many requests fail if nginx retries these?
description: >-
  With "proxy_next_upstream error timeout http_500", one such response takes a server out for ten seconds. If all are out, nginx answers
  502 and logs "no live upstreams". The source reports this for a service with some HTTP 500 responses, too few to explain an outage.
  The sizes are ours. By default nginx does not list http_500, and passes these responses on.
system:
  clients: { part: open-clients, rate: 25/s, calls: balancer }
  balancer: { part: balancer, like: nginx, retryOn: down lost timed-out 500, ejectOn: down lost timed-out 500, calls: web }
  web: { part: station, copies: 4, servers: 8, work: exponential(10ms) }
faults:
  - { kind: fail, part: web, share: 2%, with: 500, at: 0s }
vary:
  clients.rate: [5/s, 10/s, 25/s, 50/s]
  balancer.retryOn: [down lost timed-out 500, down lost timed-out]
  balancer.ejectOn: [down lost timed-out 500, down lost timed-out]
together: [[balancer.retryOn, balancer.ejectOn]]
run: { warmUp: 20s, horizon: 620s, replications: 10 }
measure: [clients.success, balancer.ejected]
charts:
  - id: success
    kind: line
    title: Each of four servers answers one request in 50 with status 500
    x: clients.rate
    y: clients.success
    by: balancer.retryOn
    band: ci
    xLabel: Load (requests/s)
    yLabel: Fraction of successful requests
claims:
  - claim: At 25 requests per second, nginx with http_500 turns 2 % of errors into 40 %.
    expect: clients.success[balancer.retryOn == 'down lost timed-out 500'] == 0.6
    at: clients.rate == 25
    within: 10%
    source: Erlang B with 4 servers and an offered load of 5, as 0.5 errors a second each take a server out for 10 s
  - claim: At twice the load, it fails two requests in three.
    expect: clients.success[balancer.retryOn == 'down lost timed-out 500'] == 0.35
    at: clients.rate == 50
    within: 10%
    source: Erlang B with 4 servers and an offered load of 10
  - claim: With its defaults, nginx passes the errors on, and ejects no server.
    expect: clients.success[balancer.retryOn != 'down lost timed-out 500'] == 0.98
    within: 1%
    source: One request in 50 fails, and there are no retries
lesson:
  name: No live upstreams
  teaser: nginx turns 2 % of errors into 40 %
  headline: Healthy servers fail now and then. Why does nginx answer 502?
  story: >-
    Four servers behind nginx share 25 requests per second. Each answers one request in 50 with status 500, and nginx is told to retry
    these on another server (proxy_next_upstream http_500). Yet four in ten requests fail, and the servers are nearly idle.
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
