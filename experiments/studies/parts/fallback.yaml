# yaml-language-server: $schema=../study.schema.json
model: parts/fallback
title: Successful requests with and without a backup
question: Ten servers reject requests when all are busy. How many more succeed if five backup servers take the overflow?
vary:
  clients.rate: [40/s, 80/s, 120/s, 160/s, 200/s]
  fallback.fallbackOn: [all, none]
opening: { clients.rate: 120/s, fallback.fallbackOn: none }
run: { warmUp: 10s, horizon: 2min, replications: 5 }
accept: { overloaded-part: the primary servers have no queue and reject what they cannot take }
measure: [clients.success, fallback.fellBack, backup.utilisation]
charts:
  - { id: success, kind: line, x: clients.rate, y: clients.success, by: fallback.fallbackOn, band: ci }
