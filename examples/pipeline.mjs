// A producer and a slower consumer with a bounded buffer between them: backpressure slows the producer down.
import { Simulation, Store } from 'meanwhile'

for (const capacity of [1, 4, 16]) {
  const sim = new Simulation({ seed: 'pipeline' })
  const buffer = new Store(sim, { name: 'buffer', capacity })
  const latency = sim.tally('latency')

  function* producer(times) {
    for (;;) {
      yield* sim.delay(times.exponential(0.008))
      yield* buffer.put({ madeAt: sim.now })
    }
  }
  function* consumer(times) {
    for (;;) {
      const { madeAt } = yield* buffer.get()
      yield* sim.delay(times.exponential(0.01))
      latency.record(sim.now - madeAt)
    }
  }
  sim.spawn(producer(sim.stream('produce')))
  sim.spawn(consumer(sim.stream('consume')))
  sim.run(600)

  const throughput = (latency.count / sim.now).toFixed(0)
  console.log(`buffer of ${capacity}: ${throughput} items/s, mean latency ${(1000 * latency.mean).toFixed(0)} ms`)
}
