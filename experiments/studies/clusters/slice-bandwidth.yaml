# yaml-language-server: $schema=../study.schema.json
model: clusters/slice-bandwidth
title: Throttling by a daily traffic quota
question: To what rate is a slice throttled once it has used most of its daily quota, by its initial rate?
vary:
  threshold: [60%, 80%, 90%]
  wants: [0.6Mbps, 0.8Mbps, 1Mbps, 1.5Mbps, 2Mbps, 3Mbps, 5Mbps, 10Mbps]
run: { horizon: 1d, replications: 5 }
measure: [cappedRate, cappedAfter]
charts:
  - id: rest
    kind: line
    title: Rate for the rest of the day
    x: wants
    xScale: log
    y: cappedRate
    by: threshold
claims:
  - claim: A slice that starts at 10 Mb/s is throttled to less than a third of the rate left to one that starts at 0.6 Mb/s.
    expect: cappedRate[wants == 10000000] < 0.34 * cappedRate[wants == 600000]
    at: threshold == 0.8
