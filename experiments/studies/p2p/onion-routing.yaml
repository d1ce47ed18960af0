# yaml-language-server: $schema=../study.schema.json
model: p2p/onion-routing
title: Why Tor uses entry guards
question: An adversary runs 10 % of the relays. How likely is it to control both ends of at least one circuit of a sender?
fix:
  hops: 3
vary:
  guards: [0, 1, 3]
  circuits: [1, 3, 10, 30, 100, 300, 1000]
run:
  horizon: 10000s
  replications: 5
measure: [found]
charts:
  - id: found
    kind: line
    title: Senders with a compromised circuit
    x: circuits
    xScale: log
    y: found
    yLabel: Fraction of senders identified
    by: guards
    band: ci
    overlay: theory
    caption: The adversary controls 100 of 1000 relays. With 0 guards, each circuit picks a new random first relay.
claims:
  - claim: One guard keeps nine senders in ten safe indefinitely, but exposes the tenth quickly.
    expect: found[guards == 1] < 0.5 * found[guards == 0]
    at: circuits >= 100
