# yaml-language-server: $schema=../study.schema.json
model: control/interceptors
title: The cost of interceptors under load
question: How much latency does each extra interceptor add, on an idle server and on a busy one?
vary:
  rate: [50/s, 400/s, 600/s]
  interceptors: { range: 0..12, step: 1 }
opening: { rate: 600/s, interceptors: 6 }
run: { warmUp: 5s, horizon: 65s, replications: 5 }
measure: [meanCall, throughput, utilisation]
charts:
  - id: time
    kind: line
    title: Mean latency of a call
    x: interceptors
    y: meanCall
    by: rate
    band: ci
    overlay: theory
    caption: One thread, a service time of 1 ms in the component, and 50 us per interceptor.
claims:
  - claim: The busier the server, the more each interceptor costs.
    expect: meanCall[rate == 50] < meanCall[rate == 400] < meanCall[rate == 600]
