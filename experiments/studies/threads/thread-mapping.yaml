# yaml-language-server: $schema=../study.schema.json
model: threads/thread-mapping
title: What a blocking call blocks
question: Threads compute for 2 ms and block for 8 ms on two cores. How much do more threads help under each mapping?
fix:
  workload: requests
  kernelThreads: 4
  cores: 2
  cpu: exponential(2ms)
  blocking: exponential(8ms)
vary:
  mapping: [many-to-one, many-to-many, one-to-one, scheduler-activations]
  threads: [1, 2, 4, 6, 8, 12, 16, 24, 32]
opening: { mapping: many-to-one }
run:
  warmUp: 2s
  horizon: 32s
  replications: 8
measure: [throughput, efficiency, wastedCores]
charts:
  - id: throughput
    kind: line
    title: Throughput
    x: threads
    y: throughput
    by: mapping
    band: ci
    overlay: theory
  - id: wasted
    kind: line
    title: Idle cores that ready threads could use
    x: threads
    y: wastedCores
    by: mapping
    band: ci
claims:
  - claim: With many threads, one-to-one outperforms many-to-many, which outperforms many-to-one.
    expect: throughput[mapping == 'one-to-one'] > throughput[mapping == 'many-to-many'] > throughput[mapping == 'many-to-one']
    at: threads >= 8
    source: Anderson, Bershad, Lazowska, Levy, TOCS 10(1), 1992
  - claim: With free upcalls, scheduler activations are as good as one-to-one.
    expect: throughput[mapping == 'scheduler-activations'] == throughput[mapping == 'one-to-one']
    within: 3%
    source: Anderson, Bershad, Lazowska, Levy, TOCS 10(1), 1992
  - claim: On one kernel thread more threads do not help.
    expect: throughput[mapping == 'many-to-one' && threads == 32] == 100
    within: 3%
