import type { ProcessBody, Simulation } from '../../../engine/index.ts'
import { failure, type Job, type Outcome, type Service } from '../../parts/index.ts'
import type { Settings } from './parameters.ts'

const refused = failure('door', 'refused')

/**
 * The gate to a component that is hot-swapped: it closes, the calls in progress drain, the component is replaced, and it
 * reopens.
 */
export function doorOf(sim: Simulation, p: Settings, next: Service) {
  const gate = sim.gate('component', { open: true })
  /** Open while no call is in progress. */
  const empty = sim.gate('calls inside', { open: true })
  /** For each swap, the calls that arrived while the gate was closed, and how long it was closed, s. */
  const met = sim.tally('met')
  const closed = sim.tally('closed')
  let inside = 0
  let waiting = 0

  function* call(job: Job): ProcessBody<Outcome> {
    if (!gate.isOpen) {
      waiting++
      if (p.meanwhile === 'refused') return refused
      yield* gate
    }
    if (inside++ === 0) empty.close()
    const outcome = yield* next.call(job)
    if (--inside === 0) empty.open()
    return outcome
  }

  function* exchange(): ProcessBody {
    for (;;) {
      yield* sim.delay(p.swapEvery)
      gate.close()
      const since = sim.now
      waiting = 0
      yield* sim.delay(p.quiesce)
      yield* empty
      yield* sim.delay(p.swap)
      closed.record(sim.now - since)
      met.record(waiting)
      gate.open()
    }
  }
  if (p.swapEvery < Infinity) sim.spawn(exchange())
  return { name: 'door', inside: 0, call, met, closed }
}
