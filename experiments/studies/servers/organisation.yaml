# yaml-language-server: $schema=../study.schema.json
model: servers/organisation
title: Iterative servers, concurrent servers and super-servers
question: Up to what arrival rate does each server architecture respond promptly, and what happens beyond it?
fix:
  cpu: exponential(2ms)
  blocking: exponential(8ms)
  cores: 1
  spawn: deterministic(0.64ms)
  poolSize: 8
  backlog: 64
vary:
  organisation: [iterative, pool, thread-per-request, super-server]
  arrivalRate: [20, 60, 80, 90, 100, 120, 160, 200, 250, 300, 330, 360]
opening: { organisation: iterative, arrivalRate: 90 }
run:
  atLeast: { warmUp: 5s, horizon: 45s }
  replications: 5
measure: [meanLatency, throughput, rejection, processes]
charts:
  - id: response
    kind: line
    title: Mean response time
    x: arrivalRate
    y: meanLatency
    by: organisation
    yScale: log
    band: ci
    overlay: theory
  - id: throughput
    kind: line
    title: Throughput
    x: arrivalRate
    y: throughput
    by: organisation
    band: ci
  - id: rejection
    kind: line
    title: Refused connections
    x: arrivalRate
    y: rejection
    by: organisation
  - id: processes
    kind: line
    title: Processes on the host
    x: arrivalRate
    y: processes
    by: organisation
    yScale: log
    band: ci
claims:
  - claim: The iterative server saturates first, the thread pool last.
    expect: throughput[organisation == 'iterative'] < 0.5 * throughput[organisation == 'thread-per-request'] < throughput[organisation == 'pool']
    at: arrivalRate == 360
  - claim: Forking a process per request is slower than using a pool.
    expect: meanLatency[organisation == 'pool'] < meanLatency[organisation == 'super-server']
    at: arrivalRate >= 120
