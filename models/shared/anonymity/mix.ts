import { math, type RandomStream, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { choice, count, duration, type Resolved } from '../../definition.ts'

export const mixParameters = {
  kind: choice(
    ['threshold', 'timed', 'pool', 'stop-and-go'],
    'Messages leave when there are enough, at fixed times, when there are enough but for some that stay, or each after a time of its own.',
  ),
  batch: count(100, 'messages', 'threshold, pool: messages that leave together, b.'),
  pool: count(20, 'messages', 'pool: messages that stay, N.', { min: 0 }),
  period: duration('10s', 'timed: time between two departures.', { above: 0 }),
  meanDelay: duration('10s', 'stop-and-go: mean time that a message waits, exponential, d.', { above: 0 }),
}

type Options<T> = PartOptions<typeof mixParameters> & {
  /** Unique among the mixes of a simulation. */
  readonly name: string
  /**
   * Is given each message that leaves, with the bits that an observer lacks to know which of those that came it is: their mean is the
   * entropy of the sender. He sees all that come and go, and knows the rule.
   */
  readonly leave: (message: T, bits: number) => void
}

interface Held<T> {
  readonly message: T
  /** What the doubt of the observer was when it came. */
  readonly doubt: number
}

/**
 * Holds messages back and lets them go in another order, so that whoever sees all that come and go cannot tell which is which.
 * @source Serjantov, Danezis, Towards an information theoretic metric for anonymity, Privacy Enhancing Technologies 2002.
 *
 * @example
 * const mix = new Mix<Mail>(sim, { name: 'mix', kind: 'pool', batch: 50, pool: 10, leave: (mail) => deliver(mail) })
 * mix.add(mail)
 */
export class Mix<T> {
  /** Messages inside, over time. */
  readonly level: TimeWeighted
  private readonly sim: Simulation
  private readonly p: Resolved<typeof mixParameters>
  private readonly leave: Options<T>['leave']
  private readonly choices: RandomStream
  private readonly inside = new Set<Held<T>>()
  /**
   * Bits by which it has become less likely, since the beginning, that a message is still inside: when k of m leave,
   * the observer gives each that was there a probability of 1 - k / m to have stayed.
   */
  private doubt = 0

  constructor(sim: Simulation, options: Options<T>) {
    const { name, leave } = options
    this.sim = sim
    this.p = readOptions(name, mixParameters, options)
    this.leave = leave
    this.choices = sim.stream(`${name}.choices`)
    this.level = sim.timeWeighted(`${name}.messages`)
    if (this.p.kind === 'timed') this.flushLater()
  }

  /** Takes a message in; it leaves when the mix flushes it. */
  add(message: T): void {
    const { kind, batch, pool, meanDelay } = this.p
    const held = { message, doubt: this.doubt }
    this.inside.add(held)
    this.level.set(this.inside.size)
    if (kind === 'stop-and-go') {
      this.sim.schedule(this.choices.exponential(meanDelay), () => this.release([held]))
    } else if (kind === 'threshold' && this.inside.size === batch) {
      this.release([...this.inside])
    } else if (kind === 'pool' && this.inside.size === batch + pool) {
      this.release(this.choices.shuffle([...this.inside]).slice(0, batch))
    }
  }

  private flushLater(): void {
    this.sim.schedule(this.p.period, () => {
      this.release([...this.inside])
      this.flushLater()
    })
  }

  private release(leaving: readonly Held<T>[]): void {
    const there = this.inside.size
    const { doubt } = this
    for (const held of leaving) this.inside.delete(held)
    this.level.set(this.inside.size)
    if (leaving.length < there) this.doubt -= math.log2(1 - leaving.length / there)
    for (const held of leaving) this.leave(held.message, math.log2(there) + doubt - held.doubt)
  }
}
