import { Heap } from 'heap-js'
import { requireNumber, SimulationError } from '../errors.ts'
import type { Request } from './request.ts'
import { Users } from './users.ts'

/** The users of servers that differ in speed. A request gets the fastest free servers, and keeps them. */
export class Fleet extends Users {
  /** Fastest first; the slowest go when the capacity is cut. */
  private readonly speeds: readonly number[]
  /** Indices of the free servers. */
  private readonly free = new Heap<number>()
  /** Indices of the servers of each user, fastest first. */
  private readonly held = new Map<Request, number[]>()

  /** @throws SimulationError unless all speeds are finite numbers > 0 */
  constructor(victim: 'last' | 'first', speeds: readonly number[], owner: string) {
    super(victim)
    for (const [i, speed] of speeds.entries()) requireNumber(true, owner, `speeds[${i}]`, speed, 'a finite number > 0')
    const wrong = speeds.find((speed) => !(speed > 0 && speed < Infinity))
    if (speeds.length === 0 || wrong !== undefined) {
      const given = wrong === undefined ? 'none' : String(wrong)
      throw new SimulationError(`${owner}, speeds: ${given}: expected a finite number > 0 for each server.`)
    }
    this.speeds = speeds.toSorted((a, b) => b - a)
    this.free.init(speeds.map((_, i) => i))
  }

  override append(user: Request): void {
    super.append(user)
    this.assign(user)
  }

  override remove(user: Request): void {
    super.remove(user)
    this.shrink(user, this.held.get(user)!.length)
    this.held.delete(user)
  }

  override replace(user: Request, by: Request): void {
    super.replace(user, by)
    this.shrink(user, this.held.get(user)!.length)
    this.held.delete(user)
    this.assign(by)
  }

  override speedOf(user: Request): number {
    const slowest = this.held.get(user)?.at(-1)
    return slowest === undefined ? NaN : this.speeds[slowest]!
  }

  override shrink(user: Request, units: number): void {
    for (const server of this.held.get(user)!.splice(-units)) this.free.push(server)
  }

  private assign(user: Request): void {
    this.held.set(
      user,
      Array.from({ length: user.units }, () => this.free.pop()!),
    )
  }
}
