# yaml-language-server: $schema=../study.schema.json
model: parts/health-check
title: Requests lost until a health check detects a crash
question: How many requests fail while one of four servers is down for five minutes, depending on the check interval?
vary:
  check.every: [2s, 5s, 10s, 20s, 30s]
  check.misses: [1, 3]
run: { warmUp: 1min, horizon: 11min, replications: 20 }
measure: [clients.success, check.avoided]
charts:
  - { id: success, kind: line, x: check.every, y: clients.success, by: check.misses, band: ci }
