# yaml-language-server: $schema=../study.schema.json
model: parts/service
title: Tail latency under a CPU limit
question: A service uses 400m of CPU on average. How high must its limit be?
vary:
  api.cpu: [600m, 800m, 1, 1.5, 2]
  api.cpuPeriod: [10ms, 100ms, 500ms]
run: { warmUp: 10s, horizon: 310s, replications: 5 }
measure: [api.p99Latency, api.throttled]
charts:
  - { id: latency, kind: line, x: api.cpu, y: api.p99Latency, by: api.cpuPeriod, band: ci }
