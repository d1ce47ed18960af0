# yaml-language-server: $schema=../study.schema.json
model: coordination/concurrency
title: Locking or optimistic concurrency control
question: How many transactions should run concurrently under each scheme, with plentiful and with scarce resources?
fix: { writeLocks: at-write }
vary:
  units: [1, unlimited]
  control: [locking, optimistic, timestamp]
  multiprogramming: [5, 10, 25, 50, 75, 100, 200]
opening: { units: unlimited, multiprogramming: 100 }
run: { warmUp: 20s, horizon: 120s, replications: 5 }
measure: [throughput]
charts:
  - id: plenty
    kind: line
    title: Throughput with unlimited processors and disks
    x: multiprogramming
    y: throughput
    by: control
    where: { units: [unlimited] }
    band: ci
  - id: scarce
    kind: line
    title: Throughput with one processor and two disks
    x: multiprogramming
    y: throughput
    by: control
    where: { units: [1] }
    band: ci
claims:
  - claim: With unlimited processors and disks, optimistic control has more throughput than locking.
    expect: throughput[control == 'optimistic'] > throughput[control == 'locking']
    at: units > 1 && multiprogramming >= 75
  - claim: With one processor and two disks, locking has more throughput than optimistic control.
    expect: throughput[control == 'locking'] > throughput[control == 'optimistic']
    at: units == 1 && multiprogramming >= 25
accept: { wide-intervals: throughput under locking varies widely near its optimum }
