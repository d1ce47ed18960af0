# yaml-language-server: $schema=../study.schema.json
model: clusters/work-stealing
title: The gain from work stealing
question: How long do tasks take when idle machines steal work, by the number of steal attempts?
fix: { machines: 100 }
vary:
  attempts: [0, 1, 3]
  load: [0.2, 0.4, 0.6, 0.7, 0.8, 0.9]
opening: { attempts: 0 }
run: { warmUp: 200s, horizon: 1000s, replications: 5 }
measure: [meanLatency, steals]
charts:
  - id: response
    kind: line
    title: Mean time in system
    x: load
    y: meanLatency
    by: attempts
    band: ci
    overlay: theory
claims:
  - claim: At load 0.9, one steal attempt more than halves the time in system.
    expect: meanLatency[attempts == 1] < 0.5 * meanLatency[attempts == 0]
    at: load == 0.9
