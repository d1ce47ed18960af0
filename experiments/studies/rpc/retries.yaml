# yaml-language-server: $schema=../study.schema.json
model: rpc/retries
title: What a lost reply costs under each call semantics
question: As more replies are lost, how often is a call executed, how often does it fail despite being executed, and how long does it take?
fix:
  requestLoss: 0.1
  ackLoss: 0.1
  attempts: 4
  backoffCap: 1s
  arrivalRate: 200/s
  # A call that outlasts its record is executed again. Under exactly-once, some take several seconds.
  retention: 10s
  bandwidth: unlimited
  servers: unlimited
vary:
  semantics: [maybe, at-least-once, at-most-once, exactly-once]
  replyLoss: [0, 10%, 20%, 30%, 40%]
opening: { replyLoss: 0.2 }
run:
  warmUp: 11s
  horizon: 55s
  replications: 10
measure: [transmissions, executions, success, errorExecuted, meanLatency, tableSize]
charts:
  - id: executions
    kind: line
    title: Executions per call
    x: replyLoss
    y: executions
    by: semantics
    band: ci
    overlay: theory
    xLabel: Lost replies
    yLabel: Executions per call
    caption: Executions per call; only at-least-once repeats work. 10 % of requests are lost, and a call makes at most 4 attempts (maybe makes 1, exactly-once has no limit).
  - id: ambiguous-errors
    kind: line
    title: Calls that fail although they were executed
    x: replyLoss
    y: errorExecuted
    by: semantics
    # A log axis cannot show zeros, which occur when no replies are lost or the client never gives up.
    where: { replyLoss: [10%, 20%, 30%, 40%], semantics: [maybe, at-least-once, at-most-once] }
    yScale: log
    band: ci
    overlay: theory
    xLabel: Lost replies
    yLabel: Executed, yet reported failed
    caption: Fraction of calls that end in an error although they were executed; never under exactly-once, which does not give up.
  - id: latency
    kind: line
    title: Mean latency of successful calls
    x: replyLoss
    y: meanLatency
    by: semantics
    band: ci
    overlay: theory
    xLabel: Lost replies
    caption: Mean latency of successful calls, with exponential back-off from 50 ms and full jitter.
  - id: success
    kind: line
    title: Calls that succeed
    x: replyLoss
    y: success
    by: semantics
    xLabel: Lost replies
    caption: Fraction of calls that get a reply. Only these count towards the latency.
claims:
  - claim: Only at-least-once executes a call again when its reply is lost.
    expect: executions[semantics == 'at-least-once'] > executions[semantics == 'exactly-once'] > executions[semantics == 'maybe']
    at: replyLoss >= 0.1
  - claim: A client that never retries most often sees an error for a call that was executed.
    expect: errorExecuted[semantics == 'maybe'] > errorExecuted[semantics == 'at-most-once'] > errorExecuted[semantics == 'exactly-once']
    at: replyLoss >= 0.1
