# yaml-language-server: $schema=../study.schema.json
title: How much load do leases take off the databases behind memcached?
question: Every write deletes its key, and popular keys are written often. How many reads reach the database, with and without leases?
description: >-
  After a write has deleted a popular key, every read misses until the first fetch returns. With leases one read fetches and the
  others wait. For a set of keys prone to such thundering herds, Facebook measured a peak of 17 000 database queries per second
  without leases, and 1300 with them. The paper gives no sizes for these keys. Ours are chosen to match its two figures: at the
  peak, each of 100 keys is read 700 times and written 13 times a second, and a query takes 34 ms.
system:
  readers: { part: open-clients, rate: 70000/s, keys: 'zipf(100, 0)', calls: memcached }
  writers: { part: open-clients, rate: 1300/s, keys: 'zipf(100, 0)', writes: 100%, calls: memcached }
  memcached: { part: cache, like: memcached, leases: false, calls: database }
  database: { part: station, servers: unlimited, work: 34ms }
vary:
  readers.rate: [5000/s, 15000/s, 35000/s, 70000/s]
  memcached.leases: [false, true]
run: { warmUp: 200ms, horizon: 1200ms, replications: 5 }
measure: [memcached.fetches, memcached.hits, readers.meanLatency]
charts:
  - id: fetches
    kind: line
    title: 100 popular keys, deleted by 1300 writes per second
    x: readers.rate
    y: memcached.fetches
    by: memcached.leases
    band: ci
    xLabel: Reads (1/s)
    yLabel: Reads that reach the database (1/s)
claims:
  - claim: Without leases the database gets 17 000 reads per second at the peak.
    expect: memcached.fetches[memcached.leases == false] == 17000
    at: readers.rate == 70000
    within: 6%
    source: Nishtala et al. 2013, section 3.2.1; our sizes are chosen to match
  - claim: With leases it gets 1300.
    expect: memcached.fetches[memcached.leases == true] == 1300
    at: readers.rate == 70000
    within: 6%
    source: Nishtala et al. 2013, section 3.2.1; our sizes are chosen to match
  - claim: With leases the database load follows the writes, and hardly depends on the reads.
    expect: memcached.fetches[memcached.leases == true] == 1300 * readers.rate / (1300 + readers.rate)
    within: 6%
    source: One fetch for each write that is followed by a read of its key before the next write
lesson:
  name: Memcache leases
  teaser: 1,300 writes cause 17,000 queries
  headline: Every write deletes a popular key. How many reads reach the database?
  story: >-
    A hundred keys get 70,000 reads and 1,300 writes per second. After a write, all reads of its key go to the database until one
    of them has cached it again: 17,000 queries per second.
  picture: { overTime: [memcached.fetches] }
  objective: memcached.fetches < 2000
  try: Give the first miss a lease, and let the others wait for it. How many reads reach the database now?
  set: { memcached.leases: true }
  whatIf: What if the first miss gets a lease?
  verdict: One query per write.
  answer: >-
    The other reads wait for it, so about 1,300 per second reach the database. Its load now follows the writes instead of the
    reads.
  source:
    text: Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1
    url: https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala
