# yaml-language-server: $schema=../study.schema.json
model: parts/circuit-breaker
title: Goodput of an overloaded server with and without a circuit breaker
question: How many requests are answered in time when the load exceeds the server's capacity of 100/s?
vary:
  clients.rate: [60/s, 80/s, 100/s, 120/s, 160/s, 200/s]
  breaker.failures: [5, unlimited]
opening: { breaker.failures: unlimited }
run: { warmUp: 30s, horizon: 3min, replications: 5 }
accept: { overloaded-part: the study is about goodput under overload }
measure: [clients.throughput, clients.success, breaker.open]
charts:
  - { id: throughput, kind: line, x: clients.rate, y: clients.throughput, by: breaker.failures, band: ci }
