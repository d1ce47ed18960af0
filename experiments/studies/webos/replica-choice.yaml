# yaml-language-server: $schema=../study.schema.json
model: webos/replica-choice
title: Load balancing with stale load reports
question: What is the response time when the least loaded replica is chosen from reports that are several service times old?
fix: { replicas: 8, arrivalRate: 640/s, pickers: 1 }
vary:
  choice: [least-loaded, round-robin, random]
  loadPeriod: [1ms, 3ms, 10ms, 20ms, 40ms, 70ms, 100ms]
opening: { loadPeriod: 70ms }
run: { warmUp: 5s, horizon: 55s, replications: 5 }
measure: [serverTime, reports]
charts:
  - id: time
    kind: line
    title: Time at the replica
    x: loadPeriod
    y: serverTime
    by: choice
    band: ci
    caption: Eight replicas at a load of 0.8; a service takes 10 ms.
claims:
  - claim: Least-loaded is best as long as the load reports are fresh.
    expect: serverTime[choice == 'least-loaded'] < serverTime[choice == 'round-robin'] < serverTime[choice == 'random']
    at: loadPeriod == 0.001
  - claim: Least-loaded is worse than random when reports are ten service times apart.
    expect: serverTime[choice == 'random'] < serverTime[choice == 'least-loaded']
    at: loadPeriod == 0.1
