model: rpc/optimistic-update
title: What jitter saves
question: How many calls and how much time do clients need to update the same row, under each back-off policy?
fix:
  backoffCap: 2s
vary:
  jitter: [none, equal, full, decorrelated]
  clients: [10, 30, 50, 70, 100, 130, 160, 190]
opening: { jitter: none }
run:
  replications: 20
measure: [calls, completion]
charts:
  - id: calls
    kind: line
    title: Calls until all clients have finished
    x: clients
    y: calls
    by: jitter
    band: ci
    caption: Exponential back-off from 5 ms to 2 s; network delay of 10 ms with a standard deviation of 2 ms.
  - id: completion
    kind: line
    title: Time until all clients have finished
    x: clients
    y: completion
    by: jitter
    yScale: log
    band: ci
    caption: Without jitter the clients stay synchronised and sit through ever longer back-offs.
claims:
  - claim: Back-off without jitter needs more calls and more time than back-off with jitter.
    expect: calls[jitter == 'none'] > calls[jitter == 'decorrelated'] > calls[jitter == 'full']
    at: clients >= 100
    source: Brooker, AWS Architecture Blog (2015)
  - claim: Equal jitter takes longer than full jitter, and both far less than none.
    expect: completion[jitter == 'none'] > 5 * completion[jitter == 'equal'] > completion[jitter == 'full']
    at: clients >= 50
    source: Brooker, AWS Architecture Blog (2015)
