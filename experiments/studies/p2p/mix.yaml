# yaml-language-server: $schema=../study.schema.json
model: p2p/mix
title: Anonymity versus delay in a mix
question: At 10 messages per second, how large is the anonymity set for a given mean delay?
fix:
  rate: 10/s
vary:
  kind: [threshold, pool, stop-and-go]
  meanDelay: [2s, 5s, 10s, 15s, 20s, 25s, 30s]
derive:
  # Batch and pool sizes that give this mean delay; a flush retains a sixth of the messages.
  pool: "kind == 'pool' ? round((rate * meanDelay + 0.5) / 3.5) : 0"
  batch: "kind == 'pool' ? 5 * pool : round(2 * rate * meanDelay + 1)"
run:
  warmUp: 500s
  horizon: 5500s
  replications: 5
measure: [entropy, effectiveSet, delay]
charts:
  - id: hidden
    kind: line
    title: Effective size of the anonymity set
    x: meanDelay
    xLabel: Mean delay (s)
    y: effectiveSet
    yLabel: Anonymity set (members)
    by: kind
    band: ci
    overlay: theory
    caption: Two to the power of the sender entropy, for an adversary that sees every message enter and leave the mix.
claims:
  - claim: For the same mean delay, mixes with more variable delays give more anonymity.
    expect: entropy[kind == 'stop-and-go'] > entropy[kind == 'pool'] > entropy[kind == 'threshold']
