# yaml-language-server: $schema=../study.schema.json
title: Open against closed clients
question: How much does the load generator change the latency? Schroeder, Wierman and Harchol-Balter, NSDI 2006.
system:
  clients: { part: closed-clients, calls: server }
  server: { part: station, work: "hyperexponential(10ms, 2)" }
vary: { load: 0.2..0.9 step 0.1 }
derive: { clients.think: exponential(clients.number * 10ms / load) }
variants:
  Open:
    system: { clients: { part: open-clients, calls: server } }
    derive: { clients.rate: load / 10ms, clients.think: null }
  Closed, 100 clients: { fix: { clients.number: 100 }, vary: { load: 0.2..1 step 0.1 } }
  Closed, 10 clients: { fix: { clients.number: 10 }, vary: { load: 0.2..1.6 step 0.2 } }
run: { warmUp: 100s, horizon: 1100s, replications: 5 }
measure: [clients.meanLatency, server.utilisation]
accept: { overloaded-part: the figure is about queueing near saturation }
charts:
  - { id: figure, kind: line, x: server.utilisation, y: clients.meanLatency, by: variant, xLabel: 'Load $\rho$', yLabel: Mean response time (s) }
claims:
  - claim: Ten closed clients at a utilisation above 80 % wait less than open ones at 80 %.
    expect: clients.meanLatency[variant == 'Closed, 10 clients' and load == 1.4] < clients.meanLatency[variant == 'Open' and load == 0.8]
    source: Schroeder et al., NSDI 2006, principle (i)
