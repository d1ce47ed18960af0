# yaml-language-server: $schema=../study.schema.json
model: network/switch
title: Bus against switch
question: What throughput do sixteen 10 Mb/s ports get from a bus and from a switch, and where should frames be queued?
vary:
  medium: [bus, switched]
  queues: [input, destination, output]
  load: [0.01, 0.02, 0.03, 0.04, 0.05, 0.06, 0.1, 0.2, 0.3, 0.4, 0.5, 0.55, 0.6, 0.7, 0.8, 0.9, 1]
where: medium == 'switched' or queues == 'input'
opening: { load: 0.55 }
run: { warmUp: 1s, horizon: 11s, replications: 5 }
accept: { short-horizon: each run has ten thousand slots }
measure: [carried, meanWait]
charts:
  - id: carried
    kind: line
    title: Total throughput of sixteen ports
    x: load
    y: carried
    by: medium
    where: { queues: input }
    xScale: log
    yScale: log
    band: ci
    overlay: theory
    xLabel: Load per port
    caption: Bits delivered per second over all ports. The switch has one queue per input.
  - id: wait
    kind: line
    title: Waiting time by queue placement
    x: load
    y: meanWait
    by: queues
    where: { medium: switched, load: [0.1, 0.2, 0.3, 0.4, 0.5, 0.55, 0.7, 0.8, 0.9] }
    yScale: log
    band: ci
    overlay: theory
    xLabel: Load per port
    caption: Mean waiting time in slots with input queues, virtual output queues (destination) or output queues. Above a load of 0.59 input queues grow without bound, and the value shown is that of an 11 s run.
claims:
  - claim: At full load a switch carries many times as much as a bus, even with input queues.
    expect: carried[medium == 'switched'] > 9 * carried[medium == 'bus']
    at: load == 1 and queues == 'input'
