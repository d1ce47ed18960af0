# yaml-language-server: $schema=../study.schema.json
model: webos/server-choice
title: Requests lost when a replica fails
question: How many requests are lost, by the replica selection mechanism and the DNS TTL?
fix: { arrivalRate: 20/s, resolvers: 1000, failsAt: 0s }
vary:
  policy: [dns-alias, http-redirect, smart-client]
  ttl: 50s..300s step 50s
opening: { policy: dns-alias }
run: { warmUp: 0s, horizon: 330s, replications: 10 }
accept: { no-warm-up: the replica dies at the beginning }
measure: [lost, delayed]
charts:
  - id: lost
    kind: line
    title: Requests lost
    x: ttl
    y: lost
    by: policy
    band: ci
    caption: 20 requests per second to four replicas, one of which dies.
claims:
  - claim: DNS aliases lose more requests than HTTP redirects, and smart clients lose none.
    expect: lost[policy == 'smart-client'] < lost[policy == 'http-redirect'] < lost[policy == 'dns-alias']
    at: ttl > 0
