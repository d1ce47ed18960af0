# yaml-language-server: $schema=../study.schema.json
title: How does one slow page take a whole site down?
question: The home page becomes slow, and it is also the health check. What happens to the requests for all other pages?
description: >-
  On 20 July 2016 a post made a regular expression on the home page of Stack Overflow very slow. The load balancer used that page as its
  health check and took the servers out of rotation, so the whole site was down for 34 minutes. The sizes and the settings of the check are ours.
system:
  clients: { part: open-clients, rate: 40/s, class: "home 5%, other 95%", calls: balancer }
  balancer: { part: balancer, like: haproxy, calls: web }
  web: { part: station, copies: 4, servers: 16, work: exponential(20ms), byClass: { home: { work: 3s } } }
  check: { part: health-check, like: haproxy, class: home, watches: web, tells: balancer }
vary:
  web.home.work: [1s, 1.5s, 1.9s, 2.1s, 2.5s, 3s]
  check.class: [home, other]
run: { warmUp: 10s, horizon: 50s, replications: 5 }
measure: [clients.other.success, check.avoided]
charts:
  - id: success
    kind: line
    title: The health check times out after 2 s
    x: web.home.work
    y: clients.other.success
    by: check.class
    band: ci
    xLabel: Service time of the home page (s)
    yLabel: Fraction of successful requests for other pages
claims:
  - claim: Once the home page is slower than the time-out of the check, no other page is served.
    expect: clients.other.success[check.class == 'home'] <= 0.01
    at: web.home.work == 'deterministic(2.1)'
    source: The postmortem says that the entire site became unavailable
  - claim: With a check of another page, all other pages are served.
    expect: clients.other.success[check.class == 'other'] >= 0.99
    source: The postmortem expects that everything but the home page would have been accessible without the health check
lesson:
  name: Health check outage
  teaser: One slow page takes every server out
  headline: The home page becomes slow. Why is the whole site down?
  story: >-
    One request in twenty is for the home page, which now takes three seconds. The servers have capacity to spare, but the health
    check fetches that page and waits only two seconds.
  picture: { overTime: [clients.success] }
  objective: clients.success > 99%
  try: Let the health check fetch another page. How many requests succeed?
  set: { check.class: other }
  whatIf: What if the check fetches another page?
  verdict: All requests succeed.
  answer: >-
    A check that fails on every server at once does not say which one to avoid. Removing them all turns one slow page into an
    outage.
  source:
    text: Stack Exchange, Outage Postmortem, July 20, 2016
    url: https://stackstatus.net/post/147710624694/outage-postmortem-july-20-2016
