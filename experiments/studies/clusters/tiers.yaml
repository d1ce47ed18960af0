# yaml-language-server: $schema=../study.schema.json
model: clusters/tiers
title: The cost of blocking threads
question: How many threads does it take to saturate a web server if application and database together need 1.6 times its own service time?
fix:
  clients: 50
  front.work: 0s
  web.work: exponential(10ms)
  application.work: exponential(8ms)
  database.work: exponential(8ms)
vary:
  holds: [true, false]
  web.threads: [1, 2, 3, 5, 7, 10, 15, 20, 30, 50]
opening: { web.threads: 3 }
run: { warmUp: 5s, horizon: 65s, replications: 5 }
measure: [throughput, waitingThreads]
charts:
  - id: throughput
    kind: line
    title: Throughput
    x: web.threads
    xScale: log
    xLabel: Web server threads
    y: throughput
    by: holds
    band: ci
    overlay: theory
    caption: Fifty closed-loop clients with no think time. The web server alone can handle 100 requests per second.
claims:
  - claim: One blocking thread leaves the web server idle more than half of the time; one non-blocking thread nearly saturates it.
    expect: throughput[holds == true] < 0.5 * throughput[holds == false]
    at: web.threads == 1
