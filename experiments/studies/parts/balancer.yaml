# yaml-language-server: $schema=../study.schema.json
model: parts/balancer
title: Latency under four load-balancing policies
question: How much does latency fall when the balancer knows the load of the servers, and how many servers must it sample?
fix: { web.copies: 20 }
vary:
  clients.rate: [400/s, 800/s, 1200/s, 1600/s, 1800/s]
  balancer.policy: [random, round-robin, best-of-2, least-loaded]
opening: { clients.rate: 1600/s, balancer.policy: round-robin }
run: { warmUp: 5s, horizon: 35s, replications: 8 }
measure: [clients.meanLatency, clients.p99Latency]
charts:
  - { id: latency, kind: line, x: clients.rate, y: clients.meanLatency, by: balancer.policy, band: ci }
