import { math, type RandomStream, type Simulation, type TimeWeighted } from '../../../engine/index.ts'
import { type PartOptions, readOptions } from '../../framework/systems/parts/options.ts'
import { choice, count, duration, type Resolved } from '../../framework/model/definition.ts'

export const mixParameters = {
  kind: choice(
    ['threshold', 'timed', 'pool', 'stop-and-go'],
    'When the mix releases messages: on a full batch (threshold), periodically (timed), on a full batch while retaining some (pool), or each after its own random delay (stop-and-go).',
  ),
  batch: count(100, 'messages', 'Number of messages that a threshold or pool mix releases together, b.', {
    max: 1_000_000,
  }),
  pool: count(20, 'messages', 'Number of messages that a pool mix retains at each flush, N.', {
    min: 0,
    max: 1_000_000,
  }),
  period: duration('10s', 'Time between flushes of a timed mix.', { above: 0 }),
  meanDelay: duration('10s', 'Mean of the exponential delay per message in a stop-and-go mix, d.', { above: 0 }),
}

type Options<T> = PartOptions<typeof mixParameters> & {
  /** Unique among the mixes of a simulation. */
  readonly name: string
  /**
   * Receives each message that leaves, with the uncertainty in bits about which input it was, for an adversary that
   * sees all traffic and knows the rule. The mean is the sender entropy.
   */
  readonly leave: (message: T, bits: number) => void
}

interface Held<T> {
  readonly message: T
  /** Value of `Mix.doubt` when the message arrived. */
  readonly doubt: number
}

/**
 * Delays and reorders messages, so that an adversary that sees all traffic cannot match outputs to inputs.
 * @source Serjantov, Danezis, Towards an information theoretic metric for anonymity, Privacy Enhancing Technologies
 * 2002.
 * @example const mix = new Mix<Mail>(sim, { name: 'mix', kind: 'pool', batch: 50, pool: 10, leave: (mail) =>
 * deliver(mail) }) mix.add(mail)
 */
export class Mix<T> {
  /** Messages inside, over time. */
  readonly level: TimeWeighted
  private readonly sim: Simulation
  private readonly p: Resolved<typeof mixParameters>
  private readonly leave: Options<T>['leave']
  private readonly choices: RandomStream
  private readonly inside = new Set<Held<T>>()
  /** Cumulative -log2 of the probability of still being inside: when k of m leave, each stays with 1 - k / m. */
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
