import type { Simulation } from '../../../engine/index.ts'
import { type ModelObserver, spectatorOf } from '../../contract/spectator.ts'
import type { Outcomes } from './outcomes.ts'
import type { Traffic } from './traffic.ts'
import type { Latency } from './underlay.ts'

/** A lookup on its way through an overlay, and the event of its own arrival: what all overlays know of one. */
export class LookupUnderWay {
  origin = 0
  key = 0
  /** Who holds the request now, and who held it before. */
  at = 0
  before = 0
  hops = 0
  startedAt = 0
  /** It has the answer, or has given up, and the reply is on its way. */
  over = false
  answered = false
  /** The answer was the node responsible for the key at that moment. */
  right = false
  /** Dead nodes that it has met, whoever knew them: it does not try them again. */
  readonly avoid: number[] = []
  private readonly lookups: { advance(lookup: LookupUnderWay): void }

  constructor(lookups: { advance(lookup: LookupUnderWay): void }) {
    this.lookups = lookups
  }

  arrive(): void {
    this.lookups.advance(this)
  }
}

/** How lookups travel; see the parameters of the models. */
export interface LookupRules {
  /** Lookups in a run. */
  readonly lookups: number
  /** Iterative: the origin asks each node itself; else each node forwards the request. */
  readonly style: 'iterative' | 'recursive' | 'one-way'
  /** Wait for a dead node, s. */
  readonly timeout: number
}

/** A network at rest counts no bytes. */
type Counted = { readonly traffic: Traffic | undefined }

/**
 * Carries out the lookups of an overlay and counts how they went; the run ends with the last of them. One event a hop; time-outs
 * are part of the hop.
 */
export abstract class Lookups<L extends LookupUnderWay, N extends Counted, P extends LookupRules> {
  readonly outcomes: Outcomes
  protected readonly sim: Simulation
  protected readonly network: N
  protected readonly between: Latency
  protected readonly p: P
  /** Those that are over are used again, so that none is made for a message. */
  private readonly idle: L[] = []
  private left: number
  private underway = 0

  /** @param between one-way delay from one node of the overlay to another, s */
  constructor(sim: Simulation, network: N, between: Latency, outcomes: Outcomes, p: P) {
    this.sim = sim
    this.network = network
    this.between = between
    this.outcomes = outcomes
    this.p = p
    this.left = p.lookups
    const tell = spectatorOf(sim)?.message
    if (tell !== undefined) this.tellOfContacts(tell)
  }

  /** Stands before `contact`, so that lookups that nobody watches pay nothing. */
  private tellOfContacts(tell: NonNullable<ModelObserver['message']>): void {
    const { contact, sim } = this
    this.contact = (lookup, next) => {
      const time = contact.call(this, lookup, next)
      tell(this.p.style === 'iterative' ? lookup.origin : lookup.at, next, sim.now, sim.now + time)
      return time
    }
  }

  /** Starts a lookup for a key at a living node. */
  start(origin: number, key: number): void {
    const lookup = this.idle.pop() ?? this.make()
    lookup.origin = lookup.at = lookup.before = origin
    lookup.key = key
    lookup.hops = 0
    lookup.startedAt = this.sim.now
    lookup.over = lookup.answered = lookup.right = false
    lookup.avoid.length = 0
    this.left--
    this.underway++
    this.advance(lookup)
  }

  protected abstract make(): L

  /** A lookup begins, or has arrived somewhere. */
  abstract advance(lookup: L): void

  /** @param known dead nodes that the lookup had met before it arrived here */
  protected forward(lookup: L, next: number, known: number): void {
    const delay = this.waited(lookup, known) + this.contact(lookup, next)
    lookup.before = lookup.at
    lookup.at = next
    lookup.hops++
    this.sim.schedule(delay, lookup)
  }

  /** Time lost on the dead nodes found since the lookup arrived here, s. */
  protected waited({ avoid }: L, known: number): number {
    const found = avoid.length - known
    this.outcomes.timeouts += found
    // The key, and where to reply if that is not the sender.
    this.send(found, this.p.style === 'iterative' ? found : 2 * found)
    return found * this.p.timeout
  }

  /** Time until `next` has the request, or has answered the origin where that asks itself, s. */
  protected contact({ origin, at }: L, next: number): number {
    const { between } = this
    const iterative = this.p.style === 'iterative'
    this.send(iterative ? 2 : 1, 2)
    return iterative ? between(origin, next) + between(next, origin) : between(at, next)
  }

  /** Time for the reply that the last node of a recursive lookup sends to the origin, s; 0 where none is sent. */
  protected reply({ origin, at }: L): number {
    if (this.p.style !== 'recursive' || at === origin) return 0
    this.send(1, 1)
    return this.between(at, origin)
  }

  /** Messages are sent that name so many nodes and keys together. */
  protected send(messages: number, entries: number): void {
    this.outcomes.messages += messages
    this.network.traffic?.lookUp(messages, entries)
  }

  /** The lookup ends, answered or not, when so much more time has passed, s. */
  protected end(lookup: L, delay: number): void {
    lookup.over = true
    if (delay > 0) this.sim.schedule(delay, lookup)
    else this.finish(lookup)
  }

  protected finish(lookup: L): void {
    if (lookup.answered) this.outcomes.answer(lookup.hops, this.sim.now - lookup.startedAt, lookup.right)
    else this.outcomes.giveUp()
    this.idle.push(lookup)
    if (--this.underway === 0 && this.left === 0) this.sim.stop()
  }
}
