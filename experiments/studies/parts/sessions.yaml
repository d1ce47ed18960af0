# yaml-language-server: $schema=../study.schema.json
model: parts/sessions
title: Number of concurrent user sessions
question: How does the number of active sessions grow with their arrival rate?
vary:
  clients.rate: [0.5/s, 1/s, 1.5/s, 2/s, 2.25/s, 2.4/s]
run: { warmUp: 5min, horizon: 30min, replications: 8 }
measure: [clients.sessions, clients.meanLatency]
charts:
  - { id: sessions, kind: line, x: clients.rate, y: clients.sessions, band: ci }
