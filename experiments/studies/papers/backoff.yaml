# yaml-language-server: $schema=../study.schema.json
model: rpc/optimistic-update
title: Competing clients with back-off and jitter
question: What does jitter save competing clients? Brooker, Exponential backoff and jitter, AWS Architecture Blog (2015).
fix:
  backoffCap: 2s
vary:
  policy: [immediate, exponential, equal, full, decorrelated]
  clients: [10, 30, 50, 70, 100, 130, 160, 190]
derive:
  backoff: "policy == 'immediate' ? 'none' : 'exponential'"
  jitter: "policy == 'immediate' or policy == 'exponential' ? 'none' : policy"
opening: { policy: exponential }
run: { replications: 40 }
measure: [calls, completion]
charts:
  - id: work
    title: Work
    kind: line
    x: clients
    y: calls
    by: policy
    names: &names
      clients: Competing clients
      policy:
        immediate: No back-off
        exponential: No jitter
        equal: Equal jitter
        full: Full jitter
        decorrelated: Decorrelated jitter
  - id: time
    title: Time until all have finished
    kind: line
    x: clients
    y: completion
    by: policy
    names: *names
    yScale: log
    yLabel: Completion time (s)
figures:
  - { id: figure, charts: [work, time], size: acm-wide }
claims:
  - claim: With 100 clients, full jitter saves more than half of the calls.
    expect: calls[policy == 'full'] < 0.5 * calls[policy == 'exponential']
    at: clients == 100
    source: Brooker (2015)
  - claim: Full and equal jitter need about the same number of calls.
    expect: calls[policy == 'full'] == calls[policy == 'equal']
    at: clients >= 100
    within: 5%
    source: Brooker (2015)
  - claim: Decorrelated jitter needs more calls than full jitter.
    expect: calls[policy == 'decorrelated'] > calls[policy == 'full']
    at: clients >= 50
    source: Brooker (2015)
  - claim: Back-off without jitter takes longest.
    expect: completion[policy == 'exponential'] > completion[policy == 'equal'] > completion[policy == 'full']
    source: Brooker (2015)
