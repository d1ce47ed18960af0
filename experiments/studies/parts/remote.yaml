# yaml-language-server: $schema=../study.schema.json
model: parts/remote
title: How lost messages tie up threads
question: How many of 100 threads are waiting for replies that never arrive?
vary:
  remote.loss: [0%, 0.1%, 0.2%, 0.3%, 0.4%, 0.5%]
  remote.brokenAfter: [1s, 10s, 1min]
opening: { remote.loss: 0.3% }
run: { warmUp: 2min, horizon: 10min, replications: 5 }
measure: [web.utilisation, clients.meanLatency]
charts:
  - { id: threads, kind: line, x: remote.loss, y: web.utilisation, by: remote.brokenAfter, band: ci }
