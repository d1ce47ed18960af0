# yaml-language-server: $schema=../study.schema.json
title: Slowdown by job size under FIFO and processor sharing
question: Which jobs pay for heavy-tailed sizes in an M/G/1 queue?
system:
  clients: { part: open-clients, calls: server }
  server: { part: station, work: 'boundedPareto(1.1, 1ms, 1s)', sizeBins: 'log(1ms, 1s, 9)' }
vary: { server.discipline: [fifo, processor-sharing] }
derive: { clients.rate: 0.5 / mean(server.work) }
measure: [server.slowdown]
run: { warmUp: 20s, horizon: 420s, replications: 10 }
charts:
  - id: figure
    kind: line
    x: size
    y: server.slowdown
    by: server.discipline
    xScale: log
    yScale: log
    caption: Mean slowdown by job size in an M/G/1 queue at a load of 0.5, with bounded Pareto sizes of shape 1.1.
    xLimits: [1ms, 1s]
    names: { size: Job size, server.slowdown: Mean slowdown, server.discipline: { fifo: FIFO, processor-sharing: PS } }
claims:
  - claim: At a load of 0.5, processor sharing doubles the time of a job of any size.
    expect: server.slowdown[server.discipline == 'processor-sharing'] == 2
    within: 10%
