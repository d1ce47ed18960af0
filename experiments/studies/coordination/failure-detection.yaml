# yaml-language-server: $schema=../study.schema.json
model: coordination/failure-detection
title: Detection time against false alarms
question: How many false alarms does it cost to detect a crash one second sooner, when 10 % of the heartbeats are lost?
fix: { interval: "normal(1s, 200ms)", loss: 10%, meanUp: 10min, meanDown: 1min }
vary:
  detector: [misses, phi]
  misses: [2, 3, 4, 5]
derive: { threshold: misses * misses }
run: { warmUp: 1000s, horizon: 500000s, replications: 10 }
measure: [detection, alarmRate]
charts:
  - id: trade
    kind: line
    title: False alarms against detection time
    x: detection
    y: alarmRate
    by: detector
    yScale: log
    xLabel: Detection time (s)
    yLabel: False alarms (1/s)
    caption: 'From left to right: 2 to 5 missed heartbeats, and phi thresholds of 4, 9, 16 and 25.'
claims:
  - claim: Waiting for one more missed heartbeat cuts false alarms by a factor of at least five.
    expect: 125 * alarmRate[misses == 5] < 25 * alarmRate[misses == 4] < 5 * alarmRate[misses == 3] < alarmRate[misses == 2]
    at: detector == 'misses'
accept: { wide-intervals: the chart spans three powers of ten }
