# yaml-language-server: $schema=../study.schema.json
model: clusters/map-reduce
title: What stragglers cost
question: How long does a terabyte sort take, by the fraction of tasks that run five times as long?
fix: { workers: 1746, workerMtbf: unlimited }
vary:
  backup: [true, false]
  slowFraction: [0%, 0.1%, 0.2%, 0.5%, 1%, 2%, 3%]
opening: { backup: false, slowFraction: 0.5% }
run: { horizon: 10000s, replications: 20 }
measure: [makespan, copies]
charts:
  - id: makespan
    kind: line
    title: Job completion time
    x: slowFraction
    xLabel: Fraction of straggler tasks
    y: makespan
    by: backup
    band: ci
    caption: 15 000 map tasks and 4000 reduce tasks on 1746 workers. With backup, idle workers run copies of the remaining tasks.
claims:
  - claim: Without backup tasks, two stragglers per thousand tasks are enough to make the job much longer.
    expect: makespan[backup == false] > 1.3 * makespan[backup == true]
    at: slowFraction == 0.002
