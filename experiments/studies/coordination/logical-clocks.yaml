# yaml-language-server: $schema=../study.schema.json
model: coordination/logical-clocks
title: Physical and Lamport clocks against causality
question: How often does a message seem to arrive before it was sent, by clock offset?
vary:
  stamps: [physical, lamport]
  offset: [0.1ms, 0.3ms, 1ms, 3ms, 10ms, 30ms, 100ms, 300ms]
opening: { offset: 10ms }
run: { warmUp: 0s, horizon: 1200s, replications: 10 }
measure: [early, wrongOrder]
charts:
  - id: early
    kind: line
    title: Messages that seem to arrive before they were sent
    x: offset
    y: early
    by: stamps
    xScale: log
    band: ci
    caption: Five machines with clocks up to this far ahead or behind; message delays are exponential with a mean of 10 ms.
claims:
  - claim: Physical clocks whose offset far exceeds the message delay misorder more than a third of the messages.
    expect: early[offset == 0.1] > 0.33
    at: stamps == 'physical'
accept: { no-warm-up: there is no initial transient }
