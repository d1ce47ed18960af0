# yaml-language-server: $schema=../study.schema.json
model: network/shared-medium
title: Medium access protocols compared
question: What throughput does each access protocol achieve on a shared medium as the offered load grows?
vary:
  access: [aloha, slotted-aloha, csma, csma-cd, token-ring]
  attempts: [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 1, 1.5, 2, 3, 5, 10, 20, 50]
opening: { access: aloha, attempts: 1 }
run: { warmUp: 1s, horizon: 9s, replications: 5 }
accept: { short-horizon: under ALOHA hardly anything gets through at high load }
measure: [throughput, meanDelay]
charts:
  - id: throughput
    kind: line
    title: Throughput against load
    x: attempts
    y: throughput
    by: access
    xScale: log
    band: ci
    xLabel: Frames per frame time
    yLabel: Throughput
    caption: Fraction of time spent on successful transmissions. The load includes retransmissions for ALOHA and CSMA (propagation delay 1 % of a frame time); it counts the new frames of 16 stations for Ethernet (csma-cd) and token ring.
  - id: delay
    kind: line
    title: Delay against load
    x: attempts
    y: meanDelay
    by: access
    where: { access: [csma-cd, token-ring], attempts: [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9] }
    band: ci
    yScale: log
    xLabel: New frames per frame time
    caption: Mean time until a 1 ms frame has been transmitted successfully, with 16 stations.
claims:
  - claim: At full load, slots, carrier sensing and collision detection each raise the throughput.
    expect: throughput[access == 'aloha'] < throughput[access == 'slotted-aloha'] < throughput[access == 'csma'] < throughput[access == 'csma-cd']
    at: attempts == 1
