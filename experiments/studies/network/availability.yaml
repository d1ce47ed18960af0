# yaml-language-server: $schema=../study.schema.json
model: network/availability
title: Availability under churn
question: How many hosts are up, and how many messages are delivered, as hosts crash more often?
fix:
  hosts: 10
  faults:
    - { kind: churn, hosts: all, up: exponential(55min), down: exponential(5min) }
vary:
  quorum: [1, 4, 6, 8, 10]
  intensity: [0, 0.5, 1, 2, 3, 4, 6, 8, 12, 16]
run:
  warmUp: 20000s
  horizon: 320000s
  replications: 10
measure: [availability, delivered, quorumAvailability, crashRate]
charts:
  - id: availability
    kind: line
    title: Host availability and message delivery
    x: intensity
    y: [availability, delivered]
    where: { quorum: 6 }
    band: ci
    overlay: theory
    xLabel: Crash rate (1 = once per 55 minutes of uptime)
    yLabel: Fraction
    caption: Fraction of hosts that are up, and of messages between two hosts that are delivered; repairs take 5 minutes.
  - id: quorum
    kind: line
    title: Availability of a quorum of ten hosts
    x: intensity
    y: quorumAvailability
    by: quorum
    band: ci
    overlay: theory
    xLabel: Crash rate (1 = once per 55 minutes of uptime)
    yLabel: Fraction of time
    caption: Fraction of time that at least a quorum of the ten hosts is up. Six of ten is more available than a single host up to an intensity of about 8, and less available beyond.
