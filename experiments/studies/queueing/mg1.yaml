# yaml-language-server: $schema=../study.schema.json
model: queueing/mg1
title: The cost of variable service times
question: How much longer is the wait when service times of the same mean vary more?
vary:
  service: [1s, 'erlang(4, 1s)', exponential(1s), 'hyperexponential(1s, 2)', 'hyperexponential(1s, 4)']
  arrivalRate: [0.2, 0.4, 0.5, 0.6, 0.7, 0.8, 0.85]
opening: { service: exponential(1s) }
run:
  warmUp: 1000s
  horizon: 31000s
  replications: 10
measure: [meanWait, meanBusyPeriod, utilisation]
charts:
  - id: wait
    kind: line
    title: Mean waiting time and the Pollaczek-Khinchine formula
    x: arrivalRate
    y: meanWait
    yScale: log
    by: service
    band: ci
    overlay: theory
  - id: busy-period
    kind: line
    title: The mean busy period does not depend on variability
    x: arrivalRate
    y: meanBusyPeriod
    by: service
    band: ci
    overlay: theory
