model: web/delivery-network
title: A flash crowd and the origin
question: How many requests of a flash crowd reach the origin when edge servers fetch independently, from each other, or through a home edge per object?
fix:
  edges: 166
  requestRate: 0
  crowdRate: 100/s
  crowdObjects: 12
  originUplink: 384kbps
vary:
  cooperation: [none, index, home]
run:
  warmUp: 0s
  horizon: 3min
  replications: 10
  series: { intervals: 18, replications: 10 }
accept: { no-warm-up: the flash crowd hits cold caches }
measure: [originRequests, uplinkTime, p95Latency]
charts:
  - id: origin
    kind: timeseries
    title: Requests at the origin in a flash crowd
    x: time
    y: originRequests
    by: cooperation
    yLabel: Requests per 10 s
    caption: 166 edge servers with cold caches. Requests for 12 files ramp up to 100 per second during the first minute.
claims:
  - claim: Edge servers that fetch from each other cut the requests at the origin to about a hundredth.
    expect: originRequests[cooperation == 'index'] < 0.02 * originRequests[cooperation == 'none']
  - claim: With a home edge for each file, each file is fetched from the origin once.
    expect: originRequests[cooperation == 'home'] <= 12
