# yaml-language-server: $schema=../study.schema.json
model: messaging/queue
title: Lost or duplicated messages
question: How often does a message take effect under each delivery guarantee, when deliveries and acknowledgements are lost?
fix: { rate: 400/s, visibility: 1s, maxReceives: unlimited, retention: unlimited }
vary:
  promise: [at-most-once, at-least-once, exactly-once]
  loss: [0%, 10%, 20%, 30%, 40%, 50%]
derive: { ackLoss: loss }
run: { warmUp: 10s, horizon: 60s, replications: 5 }
measure: [effects, executed, sent]
charts:
  - id: effects
    kind: line
    title: Effects per message
    x: loss
    y: effects
    by: promise
    band: ci
    overlay: theory
    caption: Acknowledgements (deletes) are lost at the same rate as deliveries.
claims:
  - claim: At-most-once loses messages, at-least-once duplicates some, and only deduplication avoids both.
    expect: effects[promise == 'at-most-once'] < effects[promise == 'exactly-once'] < effects[promise == 'at-least-once']
    at: loss > 0
