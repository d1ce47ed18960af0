# yaml-language-server: $schema=../study.schema.json
model: messaging/publish-subscribe
title: Push or poll
question: How soon do twenty subscribers among two hundred nodes learn of an event, as the event rate rises?
fix:
  nodes: 200
  subscribers: 20
  sendTime: 5ms
vary:
  style: [event-service, broadcast, polling]
  eventRate: [0.1, 0.2, 0.5, 0.8, 2, 5, 8, 20]
where: (style != 'broadcast' || eventRate < 1) && (style != 'event-service' || eventRate < 10)
opening: { style: broadcast, eventRate: 0.5 }
run:
  warmUp: 60s
  horizon: 1260s
  replications: 5
measure: [staleness, messageRate]
charts:
  - id: staleness
    kind: line
    title: Mean time until a subscriber receives an event
    x: eventRate
    xScale: log
    y: staleness
    yScale: log
    by: style
    band: ci
    overlay: theory
    caption: The sender needs 5 ms per message. Broadcast saturates it at 1 event per second, an event service at 10.
  - id: messages
    kind: line
    title: Messages per second
    x: eventRate
    xScale: log
    y: messageRate
    yScale: log
    by: style
    band: ci
    overlay: theory
claims:
  - claim: Polling is slower than push at every rate that the event service sustains.
    expect: staleness[style == 'event-service'] < staleness[style == 'polling']
    at: eventRate < 10
  - claim: Push needs more messages than polling with more than two events per poll interval.
    expect: messageRate[style == 'event-service'] > messageRate[style == 'polling']
    at: eventRate >= 0.5 && eventRate < 10
