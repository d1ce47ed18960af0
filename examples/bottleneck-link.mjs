// Two hosts send packets over one link of 10 Mbit/s with a drop-tail queue. Delay grows with the load, then packets are lost.
import { arrivals, PacketNetwork, Simulation, topologies } from 'meanwhile'

const bytes = 1250
const topology = topologies.dumbbell(2, 2, {
  access: { latency: 0.001, bandwidth: 100e6 },
  bottleneck: { latency: 0.01, bandwidth: 10e6 },
})

for (const load of [0.5, 0.9, 1.2]) {
  const sim = new Simulation({ seed: 'bottleneck' })
  const network = new PacketNetwork(sim, topology, { link: { queue: { kind: 'drop-tail', packets: 50 } } })
  const delay = sim.tally('delay')
  const dropped = sim.counter('dropped')
  const rate = (load * 10e6) / (8 * bytes) / 2

  for (const from of [0, 1]) {
    arrivals(sim, { rate, stream: sim.stream(`host ${from}`) }, () => {
      const sentAt = sim.now
      const onDelivered = () => delay.record(sim.now - sentAt)
      network.send(from, from + 2, bytes, onDelivered, () => dropped.increment())
    })
  }
  sim.run(60)

  const loss = (100 * dropped.count) / (dropped.count + delay.count)
  console.log(`load ${100 * load} %: mean delay ${(1000 * delay.mean).toFixed(1)} ms, loss ${loss.toFixed(1)} %`)
}
