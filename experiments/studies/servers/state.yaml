model: servers/state
title: How long a lease should be
question: How does the lease term affect consistency traffic, relative to validating on every read?
fix:
  clients: 40
  onWrite: approve-only
vary:
  sharing: [1, 10, 20, 40]
  term: [0.2, 1, 2, 3, 5, 7, 10, 15, 20, 25, 30]
opening: { sharing: 10 }
run:
  warmUp: 100s
  horizon: 900s
  replications: 5
measure: [relativeLoad, addedDelay, records]
charts:
  - id: load
    kind: line
    title: Consistency traffic
    x: term
    y: relativeLoad
    by: sharing
    band: ci
    overlay: theory
    xLabel: Lease term (s)
    yLabel: Relative to validating on every read
    caption: Figure 1 of Gray and Cheriton (1989), parameters of the V system.
  - id: delay
    kind: line
    title: Delay added by consistency
    x: term
    y: addedDelay
    by: sharing
    band: ci
    overlay: theory
    xLabel: Lease term (s)
    caption: Mean over reads and writes; with sharing, every write waits for approvals.
claims:
  - claim: A longer term saves messages, and ten seconds gives most of the gain.
    expect: relativeLoad[term == 1] > relativeLoad[term == 10] > relativeLoad[term == 30]
    source: Gray and Cheriton, SOSP 1989, figure 1
  - claim: The more clients share a file, the less a lease saves.
    expect: relativeLoad[sharing == 1] < relativeLoad[sharing == 10] < relativeLoad[sharing == 20] < relativeLoad[sharing == 40]
    source: Gray and Cheriton, SOSP 1989, figure 1
  - claim: With a ten-second lease, an unshared file needs a tenth of the messages.
    expect: relativeLoad[term == 10 && sharing == 1] == 0.1
    within: 10%
    source: Gray and Cheriton, SOSP 1989, section 3.2
