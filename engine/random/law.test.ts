import { describe, expect, it } from 'vitest'
import { FaultLayer, latencies, LatencyNetwork, Link, Simulation, type Law, type RandomStream } from '../index.ts'

/** A law as a user writes it: a class of their own, which spends one uniform. */
class Triangular {
  readonly name = 'triangular'
  readonly mean: number
  readonly variance: number
  private readonly width: number

  constructor(width: number) {
    this.width = width
    this.mean = width / 2
    this.variance = (width * width) / 24
  }

  sample(stream: RandomStream): number {
    const u = stream.uniform01()
    return this.width * (u < 0.5 ? Math.sqrt(u / 2) : 1 - Math.sqrt((1 - u) / 2))
  }
}

type Send = (onDelivered: () => void) => void

/** Where the engine takes a law, and the stream that it then draws from: each gives a way to send a message. */
const places: [string, string, (sim: Simulation, law: Law) => Send][] = [
  [
    'the latency of a link',
    'link.latency',
    (sim, latency) => {
      const link = new Link(sim, { name: 'link', latency, bandwidth: Infinity })
      return (then) => link.send(1, then)
    },
  ],
  [
    'the jitter of a link',
    'link.jitter',
    (sim, jitter) => {
      const link = new Link(sim, { name: 'link', latency: 0, jitter, bandwidth: Infinity })
      return (then) => link.send(1, then)
    },
  ],
  [
    'a latency for each message',
    'latency',
    (sim, law) => {
      const network = new LatencyNetwork(sim, { hosts: 2, latency: latencies.perMessage(law, sim.stream('latency')) })
      return (then) => network.send(0, 1, 1, then)
    },
  ],
  [
    'a delay by faults',
    'faults.delay',
    (sim, by) => {
      const layer = new FaultLayer(new LatencyNetwork(sim, { hosts: 2, latency: latencies.constant(0) }))
      layer.install([{ kind: 'delay', by }])
      return (then) => void sim.schedule(0, () => layer.send(0, 1, 1, then))
    },
  ],
]

describe("a user's own law", () => {
  it.each(places)('as %s draws from the stream "%s"', (_, stream, make) => {
    const law = new Triangular(4)
    const sim = new Simulation({ seed: 'own law' })
    let arrivedAt = NaN
    make(sim, law)(() => (arrivedAt = sim.now))
    sim.run()
    expect(arrivedAt).toBe(law.sample(new Simulation({ seed: 'own law' }).stream(stream)))
  })

  it.each(places)('as %s may not give nonsense', (_, _stream, make) => {
    for (const value of [-1, NaN]) {
      const sim = new Simulation({ seed: 'nonsense' })
      const law: Law = { name: 'nonsense', mean: 1, variance: 0, sample: () => value }
      expect(() => {
        make(sim, law)(() => {})
        sim.run()
      }).toThrow(new RegExp(`${value} s.* expected`))
    }
  })

  it('as the time that a host is up or down is named when it gives nonsense', () => {
    const nonsense: Law = { name: 'nonsense', mean: 1, variance: 0, sample: () => NaN }
    for (const times of [
      { up: nonsense, down: 1 },
      { up: 1, down: nonsense },
    ]) {
      const sim = new Simulation({ seed: 'churn' })
      const layer = new FaultLayer(new LatencyNetwork(sim, { hosts: 2, latency: latencies.constant(0) }))
      expect(() => {
        layer.install([{ kind: 'churn', hosts: 'all', ...times }])
        sim.run(2)
      }).toThrow('The distribution "nonsense" gives NaN s as a fault duration: expected a number >= 0.')
    }
  })
})
