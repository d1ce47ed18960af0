# yaml-language-server: $schema=../study.schema.json
model: transactions/two-phase-commit
title: Group commit on a shared log
question: How does commit throughput with three participants depend on the number of clients and on the presumed outcome?
fix: { participants: 3 }
vary:
  presumed: [abort, commit]
  clients: [1, 3, 10, 30, 100]
opening: { clients: 10 }
run: { warmUp: 1s, horizon: 6s, replications: 5 }
measure: [throughput, time, messages]
charts:
  - id: throughput
    kind: line
    title: Commit throughput
    x: clients
    xScale: log
    y: throughput
    yScale: log
    by: presumed
    caption: Each machine logs to a disk that makes 120 revolutions per second; a message takes 0.25 ms.
claims:
  - claim: A hundred clients reach at least thirty times the throughput of one.
    expect: throughput[clients == 100] > 30 * throughput[clients == 1]
