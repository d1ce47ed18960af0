/**
 * SWIM. In each protocol period a member pings a random other one. Without an ack, it asks k helpers to ping that
 * target too (ping-req), and declares it failed if no ack has come by the end of the period. Changes of the membership
 * list spread as updates that are piggybacked on these messages.
 */
import { math, type ProcessBody, timedOut } from '../../../engine/index.ts'
import { count, defineModel, duration } from '../../framework/model/definition.ts'
import { type Address, type Call, Node, nodes, TimedOut } from '../../framework/protocols/index.ts'
import { metrics, observe } from './observer.ts'

/** What a membership list says of one member. A member raises its incarnation to deny its own failure. */
interface Entry {
  readonly index: number
  readonly incarnation: number
  readonly failed: boolean
}

/** Whether an update is newer than what a list has. */
function overrides(update: Entry, known: Entry): boolean {
  if (update.incarnation !== known.incarnation) return update.incarnation > known.incarnation
  return update.failed && !known.failed
}

/** The most updates on one message. */
const mostPiggybacked = 6

export default defineModel({
  name: 'protocols/swim',
  title: 'SWIM group membership',
  source: 'Das, Gupta and Motivala, SWIM, DSN 2002, sections 3.1 and 4.1',
  labels: `period: Protocol period; helpers: Ping-reqs per probe; spread: Piggyback factor
    meanRemoval: Mean time to removal`,
  parameters: {
    members: count(16, 'members', 'Number of members of the group, n.', { min: 3, max: 2000 }),
    period: duration('1s', 'Protocol period: the time between the probes of a member, T.', { above: 0 }),
    pingTimeout: duration('200ms', 'Time without an ack after which a member sends ping-reqs.', { above: 0 }),
    helpers: count(3, 'members', 'Number of members that get a ping-req when a ping has no ack, k.', {
      max: 1_000_000,
    }),
    spread: count(3, 'messages', 'A member piggybacks an update on this many times ln n messages, lambda.', { min: 0 }),
  },
  network: {
    roles: { group: 'members' },
    defaults: { latency: '5ms', faults: '[{kind: crash, pick: 1, every: exponential(10s), for: 15s}]' },
    refuses: { timeout: 'its time-outs are pingTimeout and period' },
  },
  operations: { probe: 'A probe of a member, until a direct or an indirect ack.' },
  metrics,
  check: (p) => (p.pingTimeout < p.period ? undefined : 'pingTimeout must be shorter than period.'),
  run: { warmUp: 20, horizon: 520, replications: 5 },
  build(sim, p, network) {
    const observer = observe(sim, network, p)
    const sendsOfUpdate = Math.ceil(p.spread * math.ln(p.members))

    class Member extends Node<{ list: Entry[] }> {
      /** The membership list, by the index of each member. */
      list: Entry[] = this.durable.list ?? group.map(({ index }) => ({ index, incarnation: 0, failed: false }))
      /** The number of failed members on the list. */
      removed = this.list.filter(({ failed }) => failed).length
      /** By member: how often its latest update has been piggybacked. An update leaves after `sendsOfUpdate` times. */
      timesSent = new Map<number, number>();

      override *start() {
        this.durable.list = this.list
        yield* sim.delay(sim.stream('phases').uniform(0, p.period))
        // A loop, because `this.every` would choose the next target just before the last one is declared failed.
        for (;;) {
          const endOfPeriod = sim.timer(p.period)
          yield* this.#protocolPeriod()
          yield* endOfPeriod
        }
      }

      // Failure detection

      *#protocolPeriod(): ProcessBody {
        const [target, ...helpers] = this.#randomMembers(1 + p.helpers)
        const entry = this.list[target!.index]!
        try {
          yield* this.operation('probe', this.#probe(target!, helpers))
        } catch (error) {
          if (!(error instanceof TimedOut)) throw error
          this.#merge([{ ...entry, failed: true }])
        }
      }

      /**
       * Random other members that it takes for alive. A probe needs two, a target and a helper; if fewer are alive,
       * failed members are chosen too.
       */
      #randomMembers(wanted: number): Address<Member>[] {
        // Draws extra members, so that `wanted` are left even if this member and all removed ones are among them.
        const draws = Math.min(p.members, wanted + 1 + this.removed)
        const drawn = this.random.sampleIndices(p.members, draws).map((index) => group[index]!)
        const others = drawn.filter((member) => member !== this.address)
        const alive = others.filter(({ index }) => !this.list[index]!.failed)
        return (alive.length > 1 ? alive : others).slice(0, wanted)
      }

      /** @throws TimedOut if neither a direct nor an indirect ack comes within the period */
      *#probe(target: Address<Member>, helpers: Address<Member>[]): ProcessBody {
        const ping = this.#ping(target)
        // `within` returns the symbol `timedOut`, whereas the calls below throw the error `TimedOut`.
        const ack = yield* sim.within(p.pingTimeout, ping)
        if (ack !== timedOut) return this.#merge(ack)
        const pingReqs = this.gather(helpers, 1, 'pingReq', target, this.#takeUpdates(target))
        const lateAck = yield* sim.anyOf(ping, pingReqs.timeout(p.period - p.pingTimeout))
        // The ping gives one ack and `gather` a list of one ack; `flat` makes either a list of updates.
        this.#merge(lateAck.value.flat())
      }

      #ping(target: Address<Member>): Call<Entry[]> {
        return this.call(target, 'ping', this.address, this.#takeUpdates(target)).timeout(p.period)
      }

      /** @returns the ack */
      ping(from: Address, updates: Entry[]): Entry[] {
        this.#merge(updates)
        return this.#takeUpdates(from)
      }

      /** Pings a target for another member, and passes on the ack. */
      *pingReq(target: Address<Member>, updates: Entry[]): ProcessBody<Entry[]> {
        this.#merge(updates)
        const ack = yield* this.#ping(target)
        this.#merge(ack)
        return this.#takeUpdates(target)
      }

      // Dissemination

      /**
       * Chooses the updates for one message, those sent least often, and counts them as sent. The entries of sender and
       * receiver come too, so that a removed member can rejoin.
       */
      #takeUpdates(peer: Address): Entry[] {
        const leastSent = [...this.timesSent].sort(([, a], [, b]) => a - b).slice(0, mostPiggybacked)
        const indices = [this.address.index, peer.index]
        for (const [index, sends] of leastSent) {
          indices.push(index)
          if (sends + 1 < sendsOfUpdate) this.timesSent.set(index, sends + 1)
          else this.timesSent.delete(index)
        }
        return indices.map((index) => this.list[index]!)
      }

      #merge(updates: Entry[]): void {
        for (const update of updates) {
          const { index, incarnation, failed } = update
          const known = this.list[index]!
          if (!overrides(update, known)) continue
          if (failed && !known.failed) observer.removed(group[index]!)
          const isOwnFailure = failed && index === this.address.index
          const entry = isOwnFailure ? { index, incarnation: incarnation + 1, failed: false } : update
          this.list[index] = entry
          if (known.failed) this.removed--
          if (entry.failed) this.removed++
          if (sendsOfUpdate > 0) this.timesSent.set(index, 0)
        }
      }
    }

    const group: Address<Member>[] = nodes(network, 'group', Member)
    return () => observer.responses
  },
})
