# yaml-language-server: $schema=../study.schema.json
model: webos/rent-a-server
title: How early a server has to be ordered
question: How many requests queue up before a rented server has started, when the load grows by 1/s every second?
fix: { rate: 50/s }
vary:
  threshold: [60%, 70%, 80%, 90%]
  startDelay: 0s..60s step 5s
run: { horizon: 130s, replications: 5 }
measure: [peakBacklog, longestWait]
charts:
  - id: backlog
    kind: line
    title: Peak backlog
    x: startDelay
    y: peakBacklog
    by: threshold
    overlay: theory
claims:
  - claim: No request waits if the spare capacity lasts until the new server has started.
    expect: peakBacklog <= 1
    at: startDelay <= (1 - threshold) * 100
