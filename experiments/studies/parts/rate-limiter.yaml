# yaml-language-server: $schema=../study.schema.json
model: parts/rate-limiter
title: Goodput when a rate limit is slightly too high
question: How many of 200 requests per second are answered in time by a server with a capacity of 100/s?
vary:
  limiter.rate: [40/s, 60/s, 80/s, 95/s, 105/s, 120/s]
  limiter.policy: [token-bucket, adaptive]
run: { warmUp: 1min, horizon: 5min, replications: 5 }
measure: [clients.throughput, clients.meanLatency, clients.success]
accept: { overloaded-part: a limit above the capacity is meant to overload the server }
charts:
  - { id: throughput, kind: line, x: limiter.rate, y: clients.throughput, by: limiter.policy, band: ci }
