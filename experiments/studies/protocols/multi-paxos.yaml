# yaml-language-server: $schema=../study.schema.json
model: protocols/multi-paxos
title: Latency against throughput of Multi-Paxos
question: What does a larger cluster cost? After Ailijiang, Charapko and Demirbas, SIGMOD 2019.
network: { latency: 250us, jitter: exponential(50us), messageCost: 20us }
vary:
  servers: [3, 5, 9]
  load: [0.1, 0.3, 0.5, 0.65, 0.75, 0.82, 0.87, 0.91, 0.94]
# The leader handles two messages for each server and write.
derive: { writeRate: load / (2 * servers * 20us) }
opening: { servers: 5, load: 0.5 }
run: { warmUp: 500ms, horizon: 2500ms, replications: 5 }
measure: [write.meanLatency, write.throughput, write.success, servers.busiest]
charts:
  - id: figure
    kind: line
    x: write.throughput
    y: write.meanLatency
    by: servers
    names: { servers: { 3: 3 servers, 5: 5 servers, 9: 9 servers } }
    xLabel: Throughput (writes/s)
    yLabel: Mean latency (ms)
    caption: Mean latency of a write against throughput. Each vertical line is the capacity 1 / (2Nc) of the leader of N servers, at c = 20 µs for a message.
    xLimits: [0, 9000]
    xTicks: [0, 2000, 4000, 6000, 8000]
    yLimits: [0, auto]
    annotations:
      - { x: 8333, text: N = 3 }
      - { x: 5000, text: N = 5 }
      - { x: 2778, text: N = 9 }
claims:
  - claim: The leader spends 2 N times the cost of a message on a write, and two on each poll.
    expect: servers.busiest == load + 2 * (servers - 1) * 20us / 100ms
    within: 5%
    at: load >= 0.3
    source: Ailijiang, Charapko and Demirbas, SIGMOD 2019
