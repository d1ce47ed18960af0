import { arrivals, type Counter, type ProcessBody, type Simulation } from '../../../engine/index.ts'
import type { Job, Outcome, Service } from '../../parts/index.ts'
import type { Settings } from './parameters.ts'

/** Binds a stub to a replica: calls go to the replica's last known location. */
export function bind(
  sim: Simulation,
  replica: Service,
  { latency, moveRate, meanUp }: Settings,
  seen: { readonly messages: Counter; readonly rebindings: Counter },
): Service {
  /** Number of times the replica has moved, and the number of moves that the stub knows of. */
  let moves = 0
  let known = 0
  arrivals(sim, { rate: moveRate, stream: sim.stream(`${replica.name}.moves`) }, () => moves++)

  function call(job: Job): ProcessBody<Outcome> {
    seen.messages.increment()
    return latency === 0 && moveRate === 0 && meanUp === Infinity ? replica.call(job) : reach(job)
  }

  function* reach(job: Job): ProcessBody<Outcome> {
    yield* sim.delay(latency)
    if (known !== moves) {
      // The old machine replies with the replica's new location.
      const told = moves
      yield* sim.delay(latency)
      known = told
      seen.rebindings.increment()
      return yield* call(job)
    }
    const failure = yield* replica.call(job)
    // A replica that is down, or crashes during the call, never replies.
    if (failure !== undefined) yield* sim.signal('answer of a replica that was down')
    yield* sim.delay(latency)
    return undefined
  }

  return { name: replica.name, inside: 0, call }
}
