# yaml-language-server: $schema=../study.schema.json
model: messaging/mail
title: The gain from store-and-forward
question: What is the delivery delay, by the hours per day that each end is online, at random times?
vary:
  transfer: [direct, store-and-forward]
  receiverUp: [30min, 1h, 2h, 4h, 8h, 12h, 16h, 20h]
derive:
  receiverDown: 24h - receiverUp
  senderUp: receiverUp
  senderDown: receiverDown
opening: { transfer: direct, receiverUp: 4h }
run:
  warmUp: 1000h
  horizon: 81000h
  replications: 10
measure: [meanDelay, canSend]
charts:
  - id: delay
    kind: line
    title: Mean delivery delay
    x: receiverUp
    xScale: log
    xLabel: Time online per day (h)
    y: meanDelay
    yScale: log
    by: transfer
    band: ci
    overlay: theory
    caption: Each end goes online once a day on average, with exponential periods; messages are written while the sender is online.
claims:
  - claim: For users online at most an hour a day, a server cuts the delay by a factor of more than ten.
    expect: meanDelay[transfer == 'store-and-forward'] < 0.1 * meanDelay[transfer == 'direct']
    at: receiverUp <= 3600
