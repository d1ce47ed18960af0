import { math, type ProcessBody, timedOut } from '../../../engine/index.ts'
import { count, defineModel, duration } from '../../definition.ts'
import { type Address, type Call, Node, nodes, TimedOut } from '../../nodes/index.ts'
import { metrics, observe } from './observer.ts'

type Entry = { readonly index: number; readonly incarnation: number; readonly failed: boolean }
const overrides = (a: Entry, b: Entry): boolean =>
  a.incarnation > b.incarnation || (a.incarnation === b.incarnation && a.failed && !b.failed)

export default defineModel({
  name: 'protocols/swim',
  title: 'SWIM group membership',
  source: 'Das, Gupta and Motivala, SWIM, DSN 2002, sections 3.1 and 4.1',
  parameters: {
    members: count(16, 'members', 'Number of members of the group, n.', { min: 3, max: 2000 }),
    period: duration('1s', 'Protocol period: the time between the probes of a member, T.', { above: 0 }),
    pingTimeout: duration('200ms', 'Time without an ack after which a member sends ping-reqs.', { above: 0 }),
    helpers: count(3, 'members', 'Number of members that get a ping-req when a ping has no ack, k.'),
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
    const sends = Math.ceil(p.spread * math.ln(p.members))

    class Member extends Node<{ list: Entry[] }> {
      list = (this.durable.list ??= group.map(({ index }) => ({ index, incarnation: 0, failed: false })))
      removed = this.list.filter(({ failed }) => failed).length
      recent = new Map<number, number>(); // how often the latest update of each member has been piggybacked

      override *start() {
        yield* sim.delay(sim.stream('phases').uniform(0, p.period))
        // With `every`, the next target would be chosen just before the last one is declared failed.
        for (;;) {
          const end = sim.timer(p.period)
          yield* this.#protocolPeriod()
          yield* end
        }
      }
      *#protocolPeriod() {
        // Draws enough for a target and its helpers, even if this member and all removed ones are among them.
        const drawn = this.random.sampleIndices(p.members, Math.min(p.members, 2 + p.helpers + this.removed))
        const others = drawn.map((index) => group[index]!).filter((one) => one !== this.address)
        const listed = others.filter(({ index }) => !this.list[index]!.failed)
        const [target, ...helpers] = (listed.length > 1 ? listed : others).slice(0, 1 + p.helpers)
        const entry = this.list[target!.index]!
        try {
          yield* this.operation('probe', this.#probe(target!, helpers))
        } catch (error) {
          if (!(error instanceof TimedOut)) throw error
          this.#merge([{ ...entry, failed: true }])
        }
      }
      *#probe(target: Address<Member>, helpers: Address<Member>[]): ProcessBody {
        const ping = this.#ping(target)
        const ack = yield* sim.within(p.pingTimeout, ping)
        if (ack !== timedOut) return this.#merge(ack)
        const acks = this.gather(helpers, 1, 'pingReq', target, this.#updates(target)).timeout(p.period - p.pingTimeout)
        this.#merge((yield* sim.anyOf(ping, acks)).value.flat())
      }
      #ping(target: Address<Member>): Call<Entry[]> {
        return this.call(target, 'ping', this.address, this.#updates(target)).timeout(p.period)
      }
      ping(from: Address, updates: Entry[]): Entry[] {
        this.#merge(updates)
        return this.#updates(from)
      }
      *pingReq(target: Address<Member>, updates: Entry[]): ProcessBody<Entry[]> {
        this.#merge(updates)
        this.#merge(yield* this.#ping(target))
        return this.#updates(target)
      }
      /** The six updates that were sent least often. The entries of both ends let a removed member rejoin. */
      #updates(peer: Address): Entry[] {
        const chosen = [...this.recent].sort((a, b) => a[1] - b[1]).slice(0, 6)
        for (const [index, sent] of chosen)
          if (sent + 1 < sends) this.recent.set(index, sent + 1)
          else this.recent.delete(index)
        return [this.address.index, peer.index, ...chosen.map(([index]) => index)].map((index) => this.list[index]!)
      }
      #merge(updates: Entry[]) {
        for (const update of updates) {
          const { index, incarnation, failed } = update
          if (!overrides(update, this.list[index]!)) continue
          if (failed && !this.list[index]!.failed) observer.removed(group[index]!)
          const rejoins = failed && index === this.address.index
          this.removed += Number(failed && !rejoins) - Number(this.list[index]!.failed)
          this.list[index] = rejoins ? { index, incarnation: incarnation + 1, failed: false } : update
          if (sends > 0) this.recent.set(index, 0)
        }
      }
    }

    const group: Address<Member>[] = nodes(network, 'group', Member)
    return () => observer.responses
  },
})
