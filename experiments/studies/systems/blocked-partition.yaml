# yaml-language-server: $schema=../study.schema.json
title: What does a failing record do to a Kafka partition?
question: A downstream service rejects one record in a hundred, every time. How many of the others does the consumer group process?
description: >-
  A Kafka consumer reads each partition in order. While it retries a record and does not commit its offset, all later records of that
  partition wait (head-of-line blocking). Uber therefore moves a failed record to a retry topic at once, and commits it. The sizes here are ours.
system:
  orders: { part: open-clients, rate: 120/s, keys: 'uniform(1, 1000000000)', calls: topic }
  topic: { part: queue, like: kafka, partitions: 6, consumers: 6, pause: 1s, calls: router }
  # A key always goes to the same one of 100 accounts, so the records of payments.1 fail on every delivery.
  router: { part: balancer, policy: hash, points: 1000, calls: payments }
  payments: { part: station, copies: 100, servers: 6, work: 10ms }
faults:
  - { kind: fail, part: payments.1, after: 10ms, at: 0s }
vary:
  topic.deliveries: [1, 3, 10, 30, unlimited]
run: { warmUp: 1min, horizon: 6min, replications: 5 }
accept: { wide-intervals: the effect is far larger than the intervals }
measure: [topic.done, topic.utilisation]
charts:
  - id: done
    kind: bar
    title: 120 records per second in six partitions, retried once a second
    x: topic.deliveries
    y: topic.done
    xLabel: Attempts before a record is moved to another topic
    yLabel: Records processed per second
claims:
  - claim: If a failed record is moved away at once, all others are processed.
    expect: topic.done == 0.99 * 120
    at: topic.deliveries == 1
    within: 2%
    source: Six consumers can process 600 records per second
  - claim: Ten attempts in place halve the throughput.
    expect: topic.done == 6 * 99 / (100 * 0.01 + 9 * 1.01)
    at: topic.deliveries == 10
    within: 20%
    source: A partition needs 10 ms for each of 100 records, and nine pauses and further attempts for one of them
  - claim: Retrying until the record succeeds stops the whole topic.
    expect: topic.done < 0.1
    at: topic.deliveries > 30
    source: Each partition meets such a record after five seconds on average, and never gets past it
lesson:
  name: Blocked partition
  teaser: 1 bad record in 100 stops a Kafka topic
  headline: One record in a hundred fails. Why does the whole topic stop?
  story: >-
    Six Kafka consumers can process 600 records per second, and 120 arrive. A consumer tries a failed record again every second,
    for ever. Soon no record is processed at all, although the consumers are nearly idle.
  picture: { overTime: [topic.done, topic.queueLength] }
  objective: topic.queueLength < 100
  try: >-
    Move a failed record to another topic at once: one delivery. How many records are processed?
  set: { topic.deliveries: 1 }
  whatIf: What if failed records move aside at once?
  verdict: All good records pass.
  answer: >-
    That is 119 per second. A partition is read in order, so a record that is retried in place holds up every record behind it.
  source:
    text: Xia, Building Reliable Reprocessing and Dead Letter Queues with Apache Kafka, Uber Engineering, 2018
    url: https://www.uber.com/blog/reliable-reprocessing/
