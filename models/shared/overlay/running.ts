import type { Law, RandomStream, Simulation } from '../../../engine/index.ts'
import { type EntryCount, Roster } from './roster.ts'
import { type MessageSizes, Traffic } from './traffic.ts'
import { showRing } from './view.ts'

/**
 * A network that nodes join and leave without notice, kept by its protocol. The messages of this maintenance arrive at once;
 * lookups take their time.
 */
export abstract class RunningNetwork<P extends MessageSizes = MessageSizes> {
  readonly roster: Roster
  readonly traffic: Traffic
  protected readonly sim: Simulation
  protected readonly p: P
  protected readonly newcomers: RandomStream

  /** @param expected about as many nodes as there will be */
  constructor(sim: Simulation, expected: number, p: P) {
    this.sim = sim
    this.traffic = new Traffic(sim, p)
    this.p = p
    this.newcomers = sim.stream('joins')
    this.roster = new Roster(expected)
    showRing(sim, this.roster)
  }

  /** A node joins by the protocol; its number, or -1 when it finds no way in. */
  abstract join(): number

  /** Tells of the routing entries of a node. */
  abstract inspect(node: number, count: EntryCount): void

  /** A node with this id is there; its number, or -1 when a living node has the id. */
  protected enter(id: number): number {
    const node = this.roster.enter(id)
    this.traffic.nodes.set(this.roster.size)
    return node
  }

  /** Goes without notice. */
  leave(node: number): void {
    this.roster.leave(node)
    this.traffic.nodes.set(this.roster.size)
  }

  /**
   * Has a node do something again and again for as long as it lives.
   * @param first share of a period after which it begins
   */
  protected every(node: number, period: Law, stream: RandomStream, first: number, act: () => void): void {
    const round = (): void => {
      if (!this.roster.isAlive(node)) return
      act()
      this.sim.schedule(period.sample(stream), round)
    }
    this.sim.schedule(first * period.sample(stream), round)
  }
}
