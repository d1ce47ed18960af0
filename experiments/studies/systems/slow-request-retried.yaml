# yaml-language-server: $schema=../study.schema.json
title: How many servers does one slow request occupy behind nginx?
question: A report takes longer than the time-out of nginx. What does that do to the other pages of the site?
description: >-
  After 60 s without a response nginx passes a GET request to the next server, by default until it has tried them all. No server
  stops working, so a long report is computed on every one of them and still fails. Two Rails sites have described this; one had
  limited the tries to three, and mitigated it by allowing only one. The rates and sizes here are ours, and max_fails is off.
  The earlier report is "nginx - Reading the fine print", 2008,
  https://www.opensourcery.co.za/2008/05/15/nginx-reading-the-fine-print/.
system:
  pages: { part: open-clients, class: page, rate: 1/s, calls: nginx }
  reports: { part: open-clients, class: report, rate: 12/h, calls: nginx }
  nginx: { part: retry, like: nginx, calls: balancer }
  balancer: { part: balancer, policy: round-robin, calls: web }
  web: { part: station, copies: 6, servers: 3, work: exponential(100ms), byClass: { report: { work: 5min } } }
vary:
  nginx.attempts: 1..6
opening: { nginx.attempts: 6 }
run: { warmUp: 20min, horizon: 10h, replications: 5 }
measure: [pages.meanLatency, web.utilisation, nginx.report.tries]
charts:
  - id: latency
    kind: line
    title: Six servers with three workers each, and a report every five minutes
    x: nginx.attempts
    y: pages.meanLatency
    band: ci
    xLabel: Tries that nginx may make (by default one for each server)
    yLabel: Mean latency of the other pages (s)
claims:
  - claim: A report is started on as many servers as nginx may try.
    expect: nginx.report.tries == nginx.attempts
    within: 1%
    source: Every try of a five-minute report reaches the time-out of 60 s
  - claim: Each try keeps one more worker busy on average.
    expect: web.utilisation == (nginx.attempts + 0.1) / 18
    within: 15%
    source: "Little's law: a report of 5 min every 5 min for each try, and a page of 0.1 s every second, on 18 workers"
lesson:
  name: Slow request retried
  teaser: nginx runs one report on all six servers
  headline: One report takes five minutes. Why do other pages stall?
  story: >-
    A site has 18 workers on six servers behind nginx, and its pages take 0.1 s. The reports are work for one worker, yet six are
    busy on average, and the mean latency of pages is several seconds.
  picture: { overTime: [web.utilisation, pages.meanLatency] }
  objective: pages.meanLatency < 500ms
  try: Let nginx make only one try for each request. Do the pages get faster?
  set: { nginx.attempts: 1 }
  whatIf: What if nginx tries only once?
  verdict: Pages are fast again.
  answer: >-
    After each time-out of 60 s nginx sent the report to the next server, while the last one went on computing it. The reports
    fail either way.
  source:
    text: Self DDOS-ing with long-running requests and Nginx, 2025
    url: https://gaultier.dev/2025/01/11/how-to-self-ddos-using-nginx-retry-mechanism.html
