# yaml-language-server: $schema=../study.schema.json
model: servers/thin-client
title: Many round trips or many bytes
question: Beyond what round-trip time is it faster to send a screen image than drawing commands?
vary:
  protocol: [x11, picture]
  rtt: [1ms, 2ms, 5ms, 10ms, 20ms, 50ms, 100ms, 200ms]
opening: { rtt: 50ms }
run:
  warmUp: 100s
  horizon: 2100s
  replications: 5
measure: [response, drawingTime]
charts:
  - id: response
    kind: line
    title: Response time of a screen update
    x: rtt
    xScale: log
    y: response
    yScale: log
    by: protocol
    band: ci
    overlay: theory
    caption: 'x11: 50 synchronous requests and 100 kB. picture: one round trip and 1 MB. 10 Mbps to each screen.'
claims:
  - claim: Near the server, many round trips cost less than many bytes.
    expect: response[protocol == 'x11'] < response[protocol == 'picture']
    at: rtt <= 0.01
  - claim: Far from the server, many round trips cost more than many bytes.
    expect: response[protocol == 'x11'] > response[protocol == 'picture']
    at: rtt >= 0.02
