import { defineModel } from '../../framework/model/definition.ts'
import {
  arrivals,
  LamportClock,
  LocalClock,
  type LogicalClock,
  precedes,
  type Simulation,
  type Stamp,
  VectorClock,
} from '../../../engine/index.ts'
import { parameters, type Settings } from './parameters.ts'
import { formulas } from './theory.ts'

export default defineModel({
  name: 'coordination/logical-clocks',
  title: 'Causal order under physical, Lamport and vector clocks',
  source: 'Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 21(7), 1978',
  labels: `stamps: Timestamps|# timestamps; offset: Clock offset; early: Messages received before sent
    wrongOrder: Misordered causal pairs`,
  parameters,
  dependsOn: { offset: { stamps: 'physical' } },
  metrics: {
    early: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of messages whose timestamps show them received before they were sent.',
    },
    concurrent: {
      unit: '1',
      kind: 'share',
      best: 'none',
      doc: 'Fraction of event pairs that are concurrent (not causally related).',
    },
    wrongOrder: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of causally related event pairs that the timestamps fail to order.',
    },
    falseOrder: {
      unit: '1',
      kind: 'share',
      best: 'smallest',
      doc: 'Fraction of concurrent event pairs that the timestamps nevertheless order.',
    },
  },
  theory: formulas,
  run: { warmUp: 0, horizon: 1200, replications: 10 },
  build(sim, p) {
    const seen = followCauses(sim, p)
    return () => seen
  },
})

/** Number of consecutive events that are compared pairwise. */
const WINDOW = 64

/** An event on a machine. */
interface Happening {
  readonly stamp: Stamp
  /** The events that it is compared with. */
  readonly window: readonly Happening[]
  /** Which of them are in its causal past, itself included. */
  readonly past: Uint8Array
}

/**
 * Machines that have local events and exchange messages. The true happened-before relation is tracked event by event, independently of the
 * timestamps.
 * @source Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 21(7), 1978
 */
function followCauses(sim: Simulation, p: Settings) {
  const seen = {
    /** 1 for each pair of concurrent events, else 0. */
    concurrent: sim.tally('concurrent'),
    /** Per causally related pair: 1 if the timestamps do not put the cause first. */
    wrongOrder: sim.tally('wrong'),
    /** Per concurrent pair: 1 if the timestamps order it. */
    falseOrder: sim.tally('invented'),
    /** 1 for each message whose receive timestamp is not later than its send timestamp. */
    early: sim.tally('early'),
  }
  const stamping = Array.from({ length: p.machines }, (_, machine) => stampingOf(sim, p, machine))
  const latest: Happening[] = []
  let window: Happening[] = []

  function judge(earlier: Stamp, later: Stamp, isCause: boolean): void {
    seen.concurrent.record(isCause ? 0 : 1)
    const isFirst = precedes(earlier, later)
    if (isCause) seen.wrongOrder.record(isFirst ? 0 : 1)
    else seen.falseOrder.record(isFirst || precedes(later, earlier) ? 1 : 0)
  }

  /**
   * Records an event on a machine.
   * @param message for a receive event, the matching send event
   */
  function happen(machine: number, message?: Happening): Happening {
    if (window.length === WINDOW) window = []
    const clock = stamping[machine]!
    const stamp = message === undefined ? clock.happen() : clock.receive(message.stamp)
    const past = new Uint8Array(WINDOW)
    for (const cause of [latest[machine], message])
      if (cause?.window === window) for (let i = 0; i < window.length; i++) past[i]! |= cause.past[i]!
    window.forEach((earlier, i) => judge(earlier.stamp, stamp, past[i] === 1))
    past[window.length] = 1
    const event = { stamp, window, past }
    window.push(event)
    latest[machine] = event
    return event
  }

  const choices = sim.stream('choices')
  const delays = sim.stream('messages')
  arrivals(sim, { rate: p.eventRate * p.machines, stream: sim.stream('events') }, () => {
    const machine = choices.integer(0, p.machines - 1)
    const event = happen(machine)
    if (!choices.bernoulli(p.sending)) return
    const other = choices.integer(0, p.machines - 2)
    sim.schedule(p.messageDelay.sample(delays), () => {
      const receipt = happen(other < machine ? other : other + 1, event)
      seen.early.record(precedes(event.stamp, receipt.stamp) ? 0 : 1)
    })
  })
  return seen
}

function stampingOf(sim: Simulation, { stamps, machines, offset }: Settings, machine: number): LogicalClock {
  if (stamps === 'lamport') return new LamportClock()
  if (stamps === 'vector') return new VectorClock(machine)
  const clock = new LocalClock(sim, { ahead: offset * ((2 * machine) / (machines - 1) - 1) })
  return { happen: () => clock.now, receive: () => clock.now }
}
