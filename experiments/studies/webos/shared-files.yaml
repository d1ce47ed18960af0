# yaml-language-server: $schema=../study.schema.json
model: webos/shared-files
title: Invalidate copies or push updates?
question: Which consistency policy needs fewer messages when files are read once per second?
fix: { files: 200 }
vary:
  policy: [last-writer-wins, invalidation, push]
  writeRate: [0.05/s, 0.1/s, 0.2/s, 0.5/s, 1/s, 2/s, 5/s]
opening: { writeRate: 0.2/s }
run: { warmUp: 30s, horizon: 150s, replications: 5 }
measure: [messages, fetches]
charts:
  - id: messages
    kind: line
    title: Messages per client and file
    x: writeRate
    xScale: log
    y: messages
    yScale: log
    by: policy
    band: ci
    overlay: theory
claims:
  - claim: Pushing updates needs fewer messages when a client reads files more often than all others write them.
    expect: messages[policy == 'push'] < messages[policy == 'invalidation']
    at: writeRate < 1
  - claim: Invalidation needs fewer messages when others write more often than the client reads.
    expect: messages[policy == 'invalidation'] < messages[policy == 'push']
    at: writeRate > 1
