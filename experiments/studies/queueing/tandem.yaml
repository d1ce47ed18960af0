# yaml-language-server: $schema=../study.schema.json
model: queueing/tandem
title: Where customers queue in a network
question: Three stations in series have different loads. Where do queues build up as the arrival rate grows?
vary:
  arrivalRate: [1, 2, 3, 4, 5, 5.5, 6]
run:
  warmUp: 100s
  horizon: 2100s
  replications: 10
measure: [meanTimeInSystem, firstCustomers, secondCustomers, thirdCustomers, emptyProbability]
charts:
  - id: customers
    kind: line
    title: Customers at the stations
    x: arrivalRate
    y: [firstCustomers, secondCustomers, thirdCustomers]
    band: ci
    overlay: theory
  - id: time
    kind: line
    title: Time in the network
    x: arrivalRate
    y: meanTimeInSystem
    band: ci
    overlay: theory
