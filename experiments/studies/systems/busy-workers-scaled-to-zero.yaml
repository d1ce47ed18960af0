# yaml-language-server: $schema=../study.schema.json
title: Why does KEDA scale busy workers to zero?
question: Messages arrive all the time and the workers keep up. Why are they all removed every six minutes?
description: >-
  KEDA scales to zero when no poll has found a message for five minutes. If its trigger counts only waiting messages, workers that keep up
  look idle: each message is taken at once, so every poll finds an empty queue. Users reported this for the Temporal trigger, and earlier
  for the SQS trigger, which now counts messages in progress by default. The sizes and the start-up time are ours.
  The report on the SQS trigger is https://github.com/kedacore/keda/issues/1663, 2021.
system:
  producer: { part: open-clients, rate: 3/s, calls: queue }
  queue: { part: queue, calls: balancer }
  balancer: { part: balancer, calls: worker }
  worker: { part: station, copies: 1, servers: 12, work: exponential(1s) }
  autoscaler: { part: autoscaler, like: keda, scales: worker, follows: queueLength, startUp: 45s }
vary:
  autoscaler.follows: [queueLength, backlog]
run: { warmUp: 4min, horizon: 28min, replications: 5, series: { intervals: 112, replications: 3 } }
measure: [queue.meanWait, queue.queueLength, autoscaler.copies]
charts:
  - id: backlog
    kind: timeseries
    title: Three messages arrive per second, and one worker can handle twelve
    x: time
    y: queue.queueLength
    by: autoscaler.follows
    yLabel: Waiting messages
claims:
  - claim: If only waiting messages count, a message waits about 8 s on average.
    expect: queue.meanWait[autoscaler.follows == 'queueLength'] > 7.5
    source: >-
      No worker is ready for 75 s of every 360 s (30 s to the next poll, 45 s to start); those messages wait 37.5 s for one, and 2 s more
      until 60 servers have cleared the backlog
  - claim: If messages in progress count too, hardly any message waits.
    expect: queue.meanWait[autoscaler.follows == 'backlog'] < 0.01
    source: 3 messages are in progress on average, so ten polls in a row find none with probability exp(-30)
lesson:
  name: Scaled to zero
  teaser: KEDA removes workers that keep up
  headline: The workers keep up. Why does KEDA remove them all?
  story: >-
    One worker handles a steady stream of messages, so KEDA finds the queue empty at every poll. After five minutes it scales to
    zero. Messages pile up for 75 s until new workers are ready, and the cycle repeats.
  picture: { overTime: [queue.queueLength, autoscaler.copies] }
  objective: queue.meanWait < 1s
  try: Count the messages in progress as well as the waiting ones. How long do messages wait now?
  set: { autoscaler.follows: backlog }
  whatIf: What if messages in progress count too?
  verdict: Hardly any message waits.
  answer: An empty queue shows that the workers keep up, not that they are idle.
  source:
    text: KEDA, issue 7368, 2026
    url: https://github.com/kedacore/keda/issues/7368
