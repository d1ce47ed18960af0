# yaml-language-server: $schema=../study.schema.json
model: p2p/anonymity
title: Predecessor attack on Crowds
question: An adversary controls some of 1000 members. How likely is it to identify a sender as the number of paths to the same server grows?
vary:
  corrupt: [20, 50, 100, 200]
  rounds: [1, 3, 10, 20, 40, 70, 100, 200]
opening: { rounds: 20 }
run:
  horizon: 20000s
  replications: 5
measure: [found]
charts:
  - id: found
    kind: line
    title: Senders identified by the adversary
    x: rounds
    xScale: log
    xLabel: Paths
    y: found
    yLabel: Fraction of senders identified
    by: corrupt
    band: ci
    overlay: none
    caption: The adversary picks the member logged most often. Each member forwards a request with probability 0.75.
claims:
  - claim: An adversary with 10 % of the crowd identifies nearly every sender after 100 paths.
    expect: found[rounds == 100] > 0.99
    at: corrupt == 100
