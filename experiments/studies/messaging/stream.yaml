# yaml-language-server: $schema=../study.schema.json
model: messaging/stream
title: How large should a jitter buffer be?
question: What fraction of packets is not played, by play-out delay and network jitter?
vary:
  playoutDelay: { range: 0ms..100ms, step: 10ms }
  jitter: [exponential(5ms), exponential(10ms), exponential(20ms)]
run: { warmUp: 10s, horizon: 410s, replications: 10 }
measure: [gaps, meanDelay]
charts:
  - id: gaps
    kind: line
    title: Packets that are not played
    x: playoutDelay
    y: gaps
    yScale: log
    by: jitter
    band: ci
    overlay: theory
    caption: The network loses 1 % of the packets, which no buffer can recover.
claims:
  - claim: With a play-out delay of five times the largest mean jitter, a stream misses little more than the network loses.
    expect: gaps <= 0.02
    at: playoutDelay >= 0.1
