import { SimulationError } from '../errors.ts'
import type { ProcessBody, Waitable } from '../process/waitable.ts'
import type { Lease } from './request.ts'

/**
 * Acquires servers, runs a body, and releases them however it exits: for JavaScript without `using`.
 *
 * @example
 * yield* holding(desk.acquire(), function* () {
 *   yield* sim.delay(5)
 * })
 * @param request made by `acquire` or `seize`
 * @returns what the body returns
 */
export function* holding<L extends Lease, T>(request: Waitable<L>, body: (lease: L) => ProcessBody<T>): ProcessBody<T> {
  if (typeof body !== 'function')
    throw new SimulationError('holding(request, body): expected a function* as body, not what it returns.')
  const lease = yield* request
  try {
    return yield* body(lease)
  } finally {
    lease.release()
  }
}
