# yaml-language-server: $schema=../study.schema.json
model: machines/monitor
title: Trap, translate or compile
question: Which virtualisation technique has the least overhead, by the fraction of sensitive instructions?
fix: { length: 1000000000, blockLength: 10000 }
vary:
  monitor: [traps, translation, process]
  sensitive: [0.000001, 0.00001, 0.00003, 0.0001, 0.0003, 0.001, 0.003, 0.01]
opening: { monitor: traps }
run: { horizon: Infinity, replications: 5 }
measure: [slowdown]
charts:
  - id: slowdown
    kind: line
    title: Slowdown against native execution
    x: sensitive
    y: slowdown
    by: monitor
    xScale: log
    yScale: log
    caption: A trap takes 1 us, an instruction 1 ns; the program has a million instructions and executes a billion.
claims:
  - claim: Trap-and-emulate is cheaper than translation when sensitive instructions are rare.
    expect: slowdown[monitor == 'traps'] < slowdown[monitor == 'translation']
    at: sensitive <= 0.00003
  - claim: With frequent sensitive instructions, translation is cheapest and trap-and-emulate most expensive.
    expect: slowdown[monitor == 'translation'] < slowdown[monitor == 'process'] < slowdown[monitor == 'traps']
    at: sensitive >= 0.001 and sensitive <= 0.003
