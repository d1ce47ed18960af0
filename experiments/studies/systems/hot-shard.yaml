# yaml-language-server: $schema=../study.schema.json
title: Do more shards help with a hot key?
question: Each shard serves 100 requests per second, and a fifth of 1000 per second are for one key. How many shards are enough?
description: >-
  A hot key lives on one shard and saturates it, however many other shards there are. More servers help only if each can serve
  every key.
system:
  clients: { part: open-clients, rate: 1000/s, keys: 'zipf(100, 1)', calls: router }
  router: { part: balancer, policy: hash, calls: shard }
  shard: { part: station, copies: 16, room: 50, work: exponential(10ms) }
vary:
  shard.copies: [8, 12, 16, 32, 64, 128]
  router.policy: [hash, random]
run: { warmUp: 10s, horizon: 50s, replications: 5 }
accept: { overloaded-part: the hot shard rejects what it has no room for }
measure: [clients.success, shard.busiest, shard.utilisation]
charts:
  - id: success
    kind: line
    title: 1000 requests a second, a fifth of them for one key
    x: shard.copies
    y: clients.success
    by: router.policy
    band: ci
    xScale: log
    xLabel: Shards
    yLabel: Fraction of successful requests
claims:
  - claim: The shard with the hottest key rejects everything beyond its 100/s, and more shards do not help.
    expect: clients.success[router.policy == 'hash'] < 0.908
    source: Probability of the first of 100 keys under Zipf's law, 1 / H(100) = 0.1928, so at least 92.8 of 1000 are rejected
  - claim: If every server can serve every key, enough total capacity is all that is needed.
    expect: clients.success[router.policy == 'random'] > 0.99
    at: shard.copies >= 12
    source: M/M/1 with room for 50 at a load of 5/6
lesson:
  name: Hot shard
  teaser: 8 times the shards, and 11 % still rejected
  headline: One key gets a fifth of the requests. Do more shards help?
  story: >-
    Each of 16 shards handles 100 requests per second, and 1,000 arrive. The popular key is stored on one shard. Nearly a fifth of
    all requests are rejected.
  picture: { copies: shard, show: utilisation }
  objective: clients.success > 99%
  try: Use 128 shards, eight times as many. How many requests are rejected now?
  set: { shard.copies: 128 }
  whatIf: What if there are 128 shards?
  verdict: They help little.
  answer: >-
    One request in nine is still rejected. A key lives on one shard, however many others there are. It would help if every server
    could serve every key.
  source:
    text: Amazon DynamoDB developer guide, hot partitions
    url: https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/throttling-key-range-limit-exceeded-mitigation.html
