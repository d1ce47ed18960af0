# yaml-language-server: $schema=../study.schema.json
model: parts/station
title: The cost of holding a server during a downstream call
question: How much does latency rise when a thread blocks on the backend, and above which load?
fix: { station.work: exponential(10ms), station.servers: 8, backend.work: exponential(20ms), backend.servers: 50 }
vary:
  clients.rate: [50/s, 100/s, 150/s, 200/s, 250/s]
  station.holds: [true, false]
opening: { clients.rate: 250/s }
run: { warmUp: 10s, horizon: 110s, replications: 8 }
measure: [clients.meanLatency, station.utilisation]
charts:
  - { id: latency, kind: line, x: clients.rate, y: clients.meanLatency, by: station.holds, band: ci }
