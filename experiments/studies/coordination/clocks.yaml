# yaml-language-server: $schema=../study.schema.json
model: coordination/clocks
title: How often to synchronise clocks
question: What is the skew of ten clocks just before they are synchronised, by interval and algorithm?
fix: { drift: 0.00001, machines: 10 }
vary:
  algorithm: [ntp, berkeley, average]
  resync: [72s, 6min, 18min, 1h, 3h, 10h]
opening: { resync: 18min }
run: { warmUp: 0s, horizon: 600000s, replications: 5 }
measure: [meanSkew]
charts:
  - id: skew
    kind: line
    title: Largest skew among ten clocks
    x: resync
    y: meanSkew
    by: algorithm
    xScale: log
    yScale: log
    caption: Clocks drift by up to 10 microseconds per second; message delays are exponential with a mean of 10 ms.
claims:
  - claim: Synchronising every hour instead of every ten hours cuts the skew by a factor of more than five.
    expect: 5 * meanSkew[resync == 3600] < meanSkew[resync == 36000]
  - claim: Synchronising every 72 s instead of every 18 minutes gains less than a factor of three.
    expect: meanSkew[resync == 1080] < 3 * meanSkew[resync == 72]
