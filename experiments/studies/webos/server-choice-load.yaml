# yaml-language-server: $schema=../study.schema.json
model: webos/server-choice
title: Replica selection under load
question: How does response time grow with load under each way of directing requests to one of four replicas?
fix: { choice: random, service: exponential(10ms), ttl: 20s, rttMain: 20ms }
vary:
  policy: [central, dns-alias, http-redirect, smart-client]
  arrivalRate: [40/s, 80/s, 120/s, 160/s, 200/s, 240/s, 280/s, 320/s]
where: policy != 'central' or arrivalRate < 100
opening: { policy: dns-alias, arrivalRate: 240/s }
run: { warmUp: 20s, horizon: 320s, replications: 8 }
measure: [firstResponse, laterResponse]
charts:
  - id: response
    kind: line
    title: Response time of the first request
    x: arrivalRate
    y: firstResponse
    yScale: log
    by: policy
    band: ci
    xLabel: Requests per second
    caption: Each replica handles 100 requests per second, as does the central site; 20 resolvers cache an address for 20 s.
claims:
  - claim: At low load, a redirect through the main site costs more than the load imbalance of DNS.
    expect: firstResponse[policy == 'dns-alias'] < firstResponse[policy == 'http-redirect']
    at: arrivalRate <= 160
  - claim: At high load, the load imbalance of DNS costs more than the redirect.
    expect: firstResponse[policy == 'http-redirect'] < firstResponse[policy == 'dns-alias']
    at: arrivalRate >= 280
