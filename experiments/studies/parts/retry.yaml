# yaml-language-server: $schema=../study.schema.json
model: parts/retry
title: When retries help and when they hurt
question: Above which load do retries do more harm than good, with 5 % message loss and a server capacity of 100/s?
fix: { server.servers: 4, server.work: exponential(40ms) }
vary:
  clients.rate: [20/s, 40/s, 60/s, 80/s, 100/s, 120/s]
  retry.attempts: [1, 2, 4]
opening: { clients.rate: 80/s, retry.attempts: 1 }
run: { warmUp: 3min, horizon: 5min, replications: 5 }
measure: [clients.success, server.utilisation]
accept:
  long-warm-up: the queue takes minutes to grow beyond the time-out of its callers
  overloaded-part: the study looks for the highest sustainable load
charts:
  - { id: success, kind: line, x: clients.rate, y: clients.success, by: retry.attempts, band: ci }
