# yaml-language-server: $schema=../study.schema.json
model: network/communication-time
title: Communication against service time
question: Above what reply size does a call spend more time on the network than at the server?
fix:
  request: 200B
  sizes: constant
  service: exponential(10ms)
  think: exponential(1s)
vary:
  network: [ethernet, token-ring, ppp, wan, satellite]
  reply: [100B, 300B, 1kB, 3kB, 10kB, 30kB, 100kB]
opening: { reply: 10kB }
run:
  warmUp: 10s
  horizon: 6010s
  replications: 10
measure: [responseTime, communicationTime, communicationShare, serviceTime]
charts:
  - id: share
    kind: line
    title: Fraction of the response time spent on the network
    x: reply
    y: communicationShare
    by: network
    band: ci
    overlay: theory
    xScale: log
    xLabel: Size of the reply (kB)
    yLabel: Communication time / response time
    caption: Fraction of the response time of a call spent on communication, with a service time of 10 ms.
  - id: response
    kind: line
    title: Mean response time of a call
    x: reply
    y: responseTime
    by: network
    yScale: log
    band: ci
    overlay: theory
    xScale: log
    xLabel: Size of the reply (kB)
    caption: Mean time from sending a request of 200 bytes until the last bit of the reply arrives; the service time is 10 ms.
