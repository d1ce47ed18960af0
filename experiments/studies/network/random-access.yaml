# yaml-language-server: $schema=../study.schema.json
model: network/random-access
title: How aggressively to retransmit
question: How long does slotted ALOHA stay stable, depending on how soon stations retransmit after a collision?
fix: { stations: 50, newFrame: 1% }
vary:
  retry: [0.02, 0.03, 0.04, 0.05, 0.06, 0.07, 0.08, 0.1, 0.15, 0.2, 0.3]
  crowd: [25, unlimited]
opening: { crowd: 25 }
run: { warmUp: 0s, horizon: 100000s, replications: 10 }
accept:
  no-warm-up: the time to collapse is measured from the start
  short-horizon: nothing gets through once nearly all stations are backlogged
  missed-theory: the results include the first slots, in which frames still get through
measure: [untilCrowd, throughput, backlog]
charts:
  - id: until-crowd
    kind: line
    title: Time until half of the stations are backlogged
    x: retry
    y: untilCrowd
    where: { crowd: 25 }
    yScale: log
    band: ci
    caption: Slots until 25 of 50 stations are backlogged. An idle station gets a new frame with probability 1 % per slot.
  - id: throughput
    kind: line
    title: Long-run throughput
    x: retry
    y: throughput
    where: { crowd: unlimited }
    band: ci
    overlay: theory
    caption: Fraction of slots with a successful transmission, when the stations are never reset.
claims:
  - claim: More aggressive retransmission makes the channel collapse sooner.
    expect: untilCrowd[retry == 0.1] > untilCrowd[retry == 0.2] > untilCrowd[retry == 0.3]
    at: crowd == 25
