# yaml-language-server: $schema=../study.schema.json
model: control/feedback
title: Stability by gain and start-up delay
question: How high can the gain of an autoscaler be when new servers take time to start?
fix: { start: 59.9 }
vary:
  startUp: [0s, 15s, 30s, 45s, 60s, 75s]
  integralGain: [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.8, 1, 1.2]
opening: { startUp: 30s, integralGain: 0.8 }
run: { horizon: 3000s, replications: 5 }
measure: [growth, settling, overshoot]
charts:
  - id: growth
    kind: heatmap
    title: Growth factor of oscillations per sample
    x: integralGain
    y: startUp
    z: growth
    caption: Below 1 the loop settles; at 1 it oscillates forever. The sampling interval is 15 s.
claims:
  - claim: The longer the start-up delay, the less stable the loop is at the same gain.
    expect: growth[startUp == 0] < growth[startUp == 30] < growth[startUp == 60]
    at: integralGain >= 0.3 and integralGain <= 0.5
