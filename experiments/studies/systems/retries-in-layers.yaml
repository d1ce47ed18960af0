# yaml-language-server: $schema=../study.schema.json
title: How many calls reach a database when every layer retries?
question: A browser, a web server and a service each retry failed calls. How much load reaches a failing database?
description: >-
  Attempts multiply from layer to layer: four at each of three layers make 64 for one click, just when the database is weakest.
  With a retry budget of 10 % and no reserve, each layer adds at most 10 %.
system:
  clients: { part: open-clients, rate: 50/s, calls: browser }
  browser: { part: retry, backoff: none, budgetReserve: 0/s, calls: web }
  web: { part: retry, backoff: none, budgetReserve: 0/s, calls: service }
  service: { part: retry, backoff: none, budgetReserve: 0/s, calls: database }
  database: { part: station, servers: 10, work: exponential(10ms) }
faults:
  - { kind: fail, part: database, at: 0s }
vary:
  browser.attempts: [1, 2, 3, 4]
  browser.budget: [unlimited, 0.1]
derive:
  web.attempts: browser.attempts
  service.attempts: browser.attempts
  web.budget: browser.budget
  service.budget: browser.budget
run: { warmUp: 60s, horizon: 360s, replications: 5 }
measure: [database.calls]
charts:
  - id: calls
    kind: line
    title: A failing database, at 50 clicks per second
    x: browser.attempts
    y: database.calls
    by: browser.budget
    band: ci
    yScale: log
    xLabel: Attempts at each of three layers
    yLabel: Calls to the database (1/s)
claims:
  - claim: Each layer multiplies the load by its number of attempts.
    expect: database.calls[browser.budget == 'unlimited'] == 50 * browser.attempts * browser.attempts * browser.attempts
    within: 4%
    source: Google, Site Reliability Engineering, chapter 22 (2016)
  - claim: With a retry budget of 10 %, each layer adds 10 % to the load.
    expect: database.calls[browser.budget == 0.1] == 50 * 1.1 * 1.1 * 1.1
    at: browser.attempts >= 2
    within: 4%
    source: Each call earns a tenth of a retry
lesson:
  name: Retries in layers
  teaser: 50 clicks become 1,350 database calls
  headline: Three layers retry a failing database. How many calls reach it?
  story: >-
    A browser, a web server and a service each make three attempts. 50 clicks per second become 1,350 calls, just when the
    database is weakest.
  picture: { bars: [browser.calls, web.calls, service.calls, database.calls] }
  objective: database.calls < 100
  try: >-
    Give each layer a retry budget of 0.1: one retry per ten calls. How many calls reach the database?
  set: { browser.budget: 0.1 }
  whatIf: What if each layer has a retry budget of 10 %?
  verdict: Only 67 calls per second.
  answer: >-
    Attempts multiply from layer to layer: three times three times three. With the budget, each layer adds at most 10 %.
    In the browser alone, it leaves 500 calls per second.
  source:
    text: Google, Site Reliability Engineering, chapter 22, 2016
    url: https://sre.google/sre-book/addressing-cascading-failures/
