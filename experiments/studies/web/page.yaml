model: web/page
title: A page of 42 images, near and far
question: How does page load time grow with the round-trip time, and what do persistent connections, pipelining and revalidation change?
fix:
  requestSize: 200
  headSize: 200
  packetHeader: 40
vary:
  mode: [non-persistent, persistent, pipelined]
  cached: [0, 1]
  rtt: [1ms, 3ms, 10ms, 30ms, 100ms, 300ms]
opening: { mode: non-persistent }
run:
  replications: 3
accept: { few-replications: nothing is random, hidden-interval: nothing is random }
measure: [pageTime, packets]
charts:
  - id: time
    kind: line
    title: Page load time
    x: rtt
    y: pageTime
    by: mode
    facet: cached
    xScale: log
    yScale: log
    band: none
    overlay: none
    caption: Bandwidth of 1 Mbps. Left, the first visit; right, a repeat visit that revalidates all cached objects.
claims:
  - claim: At long round-trip times, round trips dominate, and one connection per request doubles their number.
    expect: pageTime[mode == 'non-persistent'] > 1.7 * pageTime[mode == 'persistent']
    at: rtt == 0.3
  - claim: With pipelining, the round-trip time hardly matters.
    expect: pageTime[mode == 'pipelined'] < 0.25 * pageTime[mode == 'persistent']
    at: rtt == 0.3
