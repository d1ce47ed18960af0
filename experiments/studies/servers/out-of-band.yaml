model: servers/out-of-band
title: How quickly urgent data reaches a busy server
question: How does the delay of an urgent message at a busy server depend on the channel that carries it?
vary:
  channel: [in-band, separate-port]
  scheduling: [non-preemptive, preemptive]
  bulkRate: [10, 30, 50, 60, 70, 76, 82, 86]
opening: { channel: in-band }
run:
  warmUp: 10s
  horizon: 160s
  replications: 5
measure: [urgentDelay, bulkDelay, p99UrgentDelay]
charts:
  - id: urgent
    kind: line
    title: Delay of an urgent message
    x: bulkRate
    y: urgentDelay
    by: channel
    facet: scheduling
    yScale: log
    band: ci
    overlay: theory
    xLabel: Bulk messages per second
    caption: Four urgent messages per second, 10 ms of service per message. In band, the scheduling has no effect.
  - id: bulk
    kind: line
    title: Delay of a bulk message
    x: bulkRate
    y: bulkDelay
    by: channel
    facet: scheduling
    yScale: log
    band: ci
    overlay: theory
    xLabel: Bulk messages per second
    caption: Giving priority to one message in twenty delays the others very little.
claims:
  - claim: A separate port lets urgent data overtake bulk data; the busier the server, the larger the gain.
    expect: urgentDelay[channel == 'separate-port'] < urgentDelay[channel == 'in-band']
    source: Cobham, Operations Research 2(1), 1954
  - claim: At a busy server, a separate port more than halves the delay.
    expect: urgentDelay[channel == 'separate-port'] < 0.5 * urgentDelay[channel == 'in-band']
    at: bulkRate >= 76
    source: Cobham, Operations Research 2(1), 1954
