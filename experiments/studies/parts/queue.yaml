# yaml-language-server: $schema=../study.schema.json
model: parts/queue
title: How long a backlog lasts after an outage
question: How long does the backlog last after a worker outage of 20 s, depending on the normal load?
vary:
  clients.rate: [20/s, 40/s, 60/s, 70/s, 80/s, 85/s]
opening: { clients.rate: 60/s }
run: { warmUp: 1min, horizon: 8min, replications: 20 }
measure: [queue.recovery, queue.meanWait]
charts:
  - { id: recovery, kind: line, x: clients.rate, y: queue.recovery, band: ci }
