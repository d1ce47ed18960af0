# yaml-language-server: $schema=../study.schema.json
model: network/address-translation
title: The cost of a NAT's idle time-out
question: After how much idle time should a NAT expire the mapping of a flow?
fix: { newFlows: 10/s, flowTime: deterministic(30min), gap: exponential(1min) }
vary:
  idleTimeout: [30s, 1min, 2min, 3min, 4min, 5min, 7min, 10min]
run: { warmUp: 45min, horizon: 75min, replications: 5 }
accept: { long-warm-up: the NAT table takes 40 min to fill and is then nearly constant }
measure: [cut, portsInUse]
charts:
  - id: cut
    kind: line
    title: Flows cut off by the idle time-out
    x: idleTimeout
    y: cut
    band: ci
    yLabel: Fraction of flows cut off
    caption: Flows last half an hour and average one packet per minute. RFC 4787 requires at least two minutes and recommends five.
  - id: ports
    kind: line
    title: Ports in use
    x: idleTimeout
    y: portsInUse
    band: ci
    caption: Time-average number of ports in use, with ten new flows of half an hour per second.
claims:
  - claim: A time-out of five minutes cuts off less than a quarter as many flows as one of two minutes.
    expect: cut[idleTimeout == 300] < 0.25 * cut[idleTimeout == 120]
