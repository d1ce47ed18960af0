import { defineModel } from '../../framework/model/definition.ts'
import type { Simulation } from '../../../engine/index.ts'
import { Line } from '../../algorithms/queue/line.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas, queues } from './theory.ts'

export default defineModel({
  name: 'network/switch',
  title: 'A packet switch with input or output queueing',
  source:
    'Karol, Hluchyj and Morgan, "Input versus output queueing on a space-division packet switch", IEEE Transactions on Communications 35(12), 1987',
  labels: `queues: Place of the queues|# queues; load: Load per port`,
  parameters,
  dependsOn: { queues: { medium: 'switched' } },
  metrics: {
    throughput: {
      unit: '1',
      kind: 'share',
      best: 'largest',
      doc: 'Fraction of slots in which an output port delivers a frame.',
    },
    carried: { unit: 'bit/s', best: 'largest', doc: 'Bits delivered per second over all ports.' },
    meanWait: { unit: 'slots', best: 'smallest', doc: 'Mean waiting time of a frame, in slots.' },
    meanDelay: { unit: 's', doc: 'Mean time from the arrival of a frame until it is fully delivered.' },
    waiting: {
      unit: 'frames',
      best: 'smallest',
      doc: 'Mean number of frames queued at the end of a slot, over all ports.',
    },
  },
  theory: formulas,
  laws: { queues },
  run: { warmUp: 0.5, horizon: 5.5, replications: 10 },
  build(sim, p) {
    const slot = (8 * p.frame) / p.bitRate
    const ports = portsOf(sim, p)
    let count = 0
    const next = (): void => {
      ports.pass(count)
      sim.scheduleAt(++count * slot, next)
    }
    sim.schedule(0, next)
    return () => {
      const throughput = ports.passed.count / ports.waiting.count / p.ports
      return {
        throughput,
        carried: throughput * p.ports * p.bitRate,
        meanWait: ports.wait.mean,
        meanDelay: (ports.wait.mean + 1) * slot,
        waiting: ports.waiting.mean,
      }
    }
  },
})

interface Frame {
  readonly destination: number
  /** Slot in which the frame arrived. */
  readonly cameIn: number
}

/** Frames on their way from port to port, slot by slot. */
function portsOf(sim: Simulation, p: Settings) {
  const passed = sim.counter('passed')
  /** How long frames have waited, slots. */
  const wait = sim.tally('wait')
  /** Number of waiting frames, sampled in each slot. */
  const waiting = sim.tally('waiting')
  const arrivals = sim.stream('arrivals')
  const destinations = sim.stream('destinations')
  const choices = sim.stream('choices')
  const isByBoth = p.medium === 'switched' && p.queues === 'destination'
  /** The queues: one per input, per output, or per pair of both (virtual output queues). */
  const lines = Array.from({ length: isByBoth ? p.ports * p.ports : p.ports }, () => new Line<Frame>())
  let inside = 0

  /** Runs one slot: frames arrive, and the selected ones depart. */
  function pass(slot: number): void {
    for (let input = 0; input < p.ports; input++) if (arrivals.bernoulli(p.load)) receive(input, slot)
    for (const line of chosen()) {
      inside--
      passed.increment()
      wait.record(slot - line.shift()!.cameIn)
    }
    waiting.record(inside)
  }

  function receive(input: number, slot: number): void {
    const { ports, medium, queues } = p
    const destination = destinations.integer(0, ports - 1)
    const place =
      medium === 'bus' || queues === 'input' ? input : queues === 'output' ? destination : input * ports + destination
    lines[place]!.push({ destination, cameIn: slot })
    inside++
  }

  /** Queues whose first frame goes in this slot. */
  function chosen(): readonly Line<Frame>[] {
    if (isByBoth) return matched()
    const full = lines.filter(({ length }) => length > 0)
    if (p.medium === 'bus') return full.length === 0 ? full : [choices.pick(full)]
    if (p.queues === 'output') return full
    // Each output takes one of the head-of-line frames destined for it.
    const heads = new Map<number, Line<Frame>[]>()
    for (const line of full) {
      const { destination } = line.head!
      const rivals = heads.get(destination)
      if (rivals === undefined) heads.set(destination, [line])
      else rivals.push(line)
    }
    return [...heads.values()].map((rivals) => choices.pick(rivals))
  }

  /** Each output in turn takes a frame from one of the inputs that are still unmatched. */
  function matched(): readonly Line<Frame>[] {
    const free = new Set(lines.slice(0, p.ports).keys())
    return choices.shuffle(Array.from({ length: p.ports }, (_, output) => output)).flatMap((output) => {
      const rivals = [...free].filter((input) => lines[input * p.ports + output]!.length > 0)
      if (rivals.length === 0) return []
      const input = choices.pick(rivals)
      free.delete(input)
      return [lines[input * p.ports + output]!]
    })
  }

  return { pass, passed, wait, waiting }
}
