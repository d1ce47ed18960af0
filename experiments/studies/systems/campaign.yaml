# yaml-language-server: $schema=../study.schema.json
title: What breaks when a campaign triples the load for ten minutes, and for how long?
question: A marketing campaign triples the load of a shop for ten minutes. What breaks first, and when do requests succeed again?
description: >-
  Two in five requests use the database for 200 ms. That keeps 0.8 servers busy, and 2.4 during the campaign. With only two
  servers, requests time out and are retried. With a retry budget b and no reserve the database gets 1 + b times the load, and clears
  the backlog with its remaining capacity. Without a budget it gets three times the load, which exceeds its capacity, and never
  recovers.
system:
  clients: { part: open-clients, rate: 10/s, calls: retry }
  retry: { part: retry, attempts: 3, timeout: 2s, budget: unlimited, budgetReserve: 0/s, calls: balancer }
  balancer: { part: balancer, policy: round-robin, calls: web }
  web: { part: station, copies: 2, servers: 8, work: exponential(20ms), calls: [{ to: database, share: 40% }] }
  database: { part: station, servers: 2, work: "erlang(4, 200ms)" }
faults:
  - { kind: load, part: clients, by: 3, at: 5min, for: 10min }
vary:
  database.servers: [2, 3]
  retry.budget: [0, 10%, 50%, unlimited]
where: database.servers == 2 || retry.budget > 1
run: { warmUp: 0s, horizon: 40min, replications: 10, series: { intervals: 80, replications: 3 } }
accept:
  no-warm-up: the study follows the system from the start
  overloaded-part: the study is about the aftermath of an overload
measure: [clients.success, database.utilisation, web.recovery]
charts:
  - id: success
    kind: timeseries
    title: Three times the load from minute 5 to minute 15
    x: time
    y: clients.success
    by: retry.budget
    facet: database.servers
    yLabel: Fraction of successful requests
claims:
  - claim: The database needs as many servers as the campaign keeps busy.
    expect: clients.success > 0.999
    at: database.servers > 3 * 10 * 0.4 * 0.2
    source: "Traffic equations: three times 10/s, of which 40 % take 200 ms"
  - claim: The recovery time is the backlog divided by the capacity that retries leave free.
    expect: web.recovery == 600 * (3 * 0.4 * (1 + retry.budget) - 1) / (1 - 0.4 * (1 + retry.budget))
    at: database.servers == 2 && retry.budget <= 0.5
    within: 20%
    source: "Work beyond capacity that arrives in 10 min, over the capacity that is free afterwards: the utilisation without retries is 0.4"
  - claim: Without a retry budget, even the normal load keeps the database overloaded.
    expect: web.recovery > 24min
    at: database.servers == 2 && retry.budget > 1.5
    source: Three attempts are 1.2 times the capacity; Huang et al., OSDI 2022
lesson:
  name: Marketing campaign
  teaser: A 10-minute peak, and a lasting outage
  headline: The load triples for ten minutes. When does the shop recover?
  story: >-
    The database is sized for 2.5 times the normal load. Callers time out after two seconds and make three attempts. 25 minutes
    after the campaign has ended, all requests still fail.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Give the database a third server. How many requests succeed?
  set: { database.servers: 3 }
  whatIf: What if the database has a third server?
  verdict: There is no outage.
  answer: >-
    The campaign keeps 2.4 servers busy. With two, requests time out and are sent three times each, so that even the normal load
    exceeds the capacity.
  source:
    text: Huang et al., Metastable Failures in the Wild, OSDI 2022
    url: https://www.usenix.org/conference/osdi22/presentation/huang-lexiang
