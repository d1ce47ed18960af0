# yaml-language-server: $schema=../study.schema.json
model: threads/thread-mapping
title: How long a step must be to be worth a barrier
question: Eight threads on eight cores synchronise at barriers. How long must a step be for kernel threads to pay off?
fix:
  workload: barrier
  kernelThreads: 8
  threads: 8
  cores: 8
  blocking: 0s
vary:
  mapping: [many-to-many, one-to-one]
  cpu: [exponential(100us), exponential(300us), exponential(1ms), exponential(3ms), exponential(10ms)]
opening: { cpu: exponential(300us) }
run:
  warmUp: 100ms
  horizon: 4100ms
  replications: 8
measure: [efficiency, meanCycle]
charts:
  - id: efficiency
    kind: line
    title: Efficiency between barriers
    x: cpu
    xLabel: Mean of the exponential steps between barriers (ms)
    y: efficiency
    by: mapping
    band: ci
    overlay: theory
