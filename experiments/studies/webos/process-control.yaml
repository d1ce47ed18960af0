# yaml-language-server: $schema=../study.schema.json
model: webos/process-control
title: What guest processes cost their host
question: How much do guest processes slow the owner's work when each has a CPU cap?
vary:
  guests: 1..12 step 1
  cpuCap: [5%, 10%, 100%]
opening: { cpuCap: 10% }
run: { warmUp: 20s, horizon: 120s, replications: 5 }
measure: [ownerSlowdown, guestSlowdown]
charts:
  - id: owner
    kind: line
    title: Slowdown of the owner
    x: guests
    y: ownerSlowdown
    by: cpuCap
    band: ci
    overlay: theory
    caption: Every guest always has work, and so does the owner.
claims:
  - claim: Ten guests capped at 5 % leave the owner half of the CPU; uncapped, they leave an eleventh.
    expect: ownerSlowdown[cpuCap == 0.05] < 0.2 * ownerSlowdown[cpuCap == 1]
    at: guests == 10
