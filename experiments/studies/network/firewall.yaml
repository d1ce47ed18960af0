# yaml-language-server: $schema=../study.schema.json
model: network/firewall
title: The cost of firewall rules
question: How much do a firewall's rules delay packets as the packet rate grows?
fix: { refusals: 0, watched: 50000 }
vary:
  rules: [10, 100, 300, 1000]
  packets: [10000, 20000, 30000, 40000, 50000, 60000, 70000, 80000, 100000, 120000, 140000, 160000, 180000, 190000, 220000, 250000, 280000, 310000, 350000, 400000, 450000]
where: packets * (2us + rules * 10ns) <= 0.96
run: { warmUp: 0s, horizon: 6s, replications: 10 }
accept: { no-warm-up: the filter settles within a millisecond }
measure: [addedDelay, largestRate]
charts:
  - id: delay
    kind: line
    title: Delay of a packet
    x: packets
    y: addedDelay
    by: rules
    yScale: log
    band: ci
    overlay: theory
    xLabel: Packets per second
    caption: Mean time that a packet spends in a filter that takes 2 us per packet plus 10 ns per rule.
claims:
  - claim: More rules delay packets longer, especially at high packet rates.
    expect: addedDelay[rules == 100] < addedDelay[rules == 300]
