# yaml-language-server: $schema=../study.schema.json
title: How often should a poison message be redelivered?
question: One message in a hundred makes its consumer fail every time. How long do the other messages wait?
description: >-
  A poison message that is redelivered until it succeeds comes back for ever, and the consumers have more of them every minute.
  If it is dead-lettered after a few deliveries, it costs little.
system:
  clients: { part: open-clients, rate: 150/s, keys: 'uniform(0, 1000000000)', calls: queue }
  queue: { part: queue, consumers: 2, deliveries: 3, pause: 1s, calls: router }
  # A key always goes to the same one of 100 readers, so the messages of reader.1 fail on every delivery.
  router: { part: balancer, policy: hash, points: 1000, calls: reader }
  reader: { part: station, copies: 100, servers: 2, work: 10ms }
faults:
  - { kind: fail, part: reader.1, after: 10ms, at: 0s }
vary:
  queue.deliveries: [1, 3, 10, 100, 1000, unlimited]
run: { warmUp: 5min, horizon: 10min, replications: 5 }
accept: { long-warm-up: the study measures the backlog after five minutes }
measure: [queue.meanWait, queue.done]
charts:
  - id: wait
    kind: bar
    title: Two consumers of 100/s each, 150 messages per second
    x: queue.deliveries
    y: queue.meanWait
    xLabel: Maximum deliveries per message
    yLabel: Mean wait of a message (s)
claims:
  - claim: Ten deliveries are harmless.
    expect: queue.meanWait < 0.1
    at: queue.deliveries <= 10
    source: A load of 150/s times (0.99 + 0.01 x 10) on consumers with a capacity of 200/s
  - claim: With 100 or more deliveries, the wait grows with the number of poison messages.
    expect: queue.meanWait > 5
    at: queue.deliveries >= 100
    source: After t seconds 1.5 t poison messages share the spare 50/s, so each is delivered every 1.5 t / 50 seconds
lesson:
  name: Poison messages
  teaser: 1 bad message in 100 delays the rest by 11 s
  headline: One message in a hundred always fails. How long do the others wait?
  story: A message is delivered at most three times, and then goes to a dead-letter queue. Messages wait 7 ms on average.
  picture: { overTime: [queue.meanWait] }
  objective: queue.meanWait < 100ms
  try: >-
    Redeliver a message until it succeeds: unlimited deliveries. How long do the others wait after a few minutes?
  set: { queue.deliveries: unlimited }
  whatIf: What if messages are retried for ever?
  verdict: The wait keeps growing.
  answer: >-
    It is 15 s after ten minutes. Poison messages never leave and new ones keep arriving, so they take more and more of the
    consumers' time.
  source:
    text: Amazon SQS developer guide, dead-letter queues
    url: https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html
