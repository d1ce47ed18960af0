# yaml-language-server: $schema=../study.schema.json
model: queueing/priority
title: Who gains from priorities, and who pays
question: As bulk traffic grows, how long do urgent, normal and bulk customers wait, with and without preemption?
vary:
  discipline: [fifo, non-preemptive, preemptive-resume]
  bulkRate: [0.05, 0.1, 0.2, 0.3, 0.35, 0.4]
opening: { discipline: non-preemptive }
run:
  warmUp: 500s
  horizon: 20500s
  replications: 10
measure: [urgentWait, normalWait, bulkWait]
charts:
  - id: non-preemptive
    kind: line
    title: Without preemption
    where: { discipline: non-preemptive }
    x: bulkRate
    y: [urgentWait, normalWait, bulkWait]
    yScale: log
    band: ci
    overlay: theory
  - id: preemptive
    kind: line
    title: With preemption
    where: { discipline: preemptive-resume }
    x: bulkRate
    y: [urgentWait, normalWait, bulkWait]
    yScale: log
    band: ci
    overlay: theory
  - id: urgent
    kind: line
    title: Urgent customers
    x: bulkRate
    y: urgentWait
    by: discipline
    band: ci
    overlay: theory
