# yaml-language-server: $schema=../study.schema.json
model: webos/chat
title: How large a chat room can be
question: How does message delay grow with the number of members, when each one writes and each must receive a copy?
vary:
  rooms: [1, 2, 4]
  members: 20..240 step 20
where: rooms * members * members < 58000
opening: { members: 200 }
run: { warmUp: 10s, horizon: 310s, replications: 10 }
measure: [meanDelay, utilisation]
charts:
  - id: delay
    kind: line
    title: Delay of a copy
    x: members
    y: meanDelay
    by: rooms
    band: ci
    overlay: theory
claims:
  - claim: The delay in a room of 120 is less than a third of that in a room of 220.
    expect: meanDelay[members == 120] < meanDelay[members == 220] / 3
    at: rooms == 1
