// Random systems, protocols and main models. Each draws a study, runs it, and gives the breaches of the laws that apply.
import type { ProcessBody, RandomStream } from '../../../engine/index.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import { defineModel, duration, type Model } from '../../../models/framework/model/definition.ts'
import { type Address, Node, nodes, TimedOut } from '../../../models/framework/protocols/index.ts'
import { cancellations } from '../../../models/framework/systems/calls/attempt.ts'
import { calledBy } from '../../../models/framework/systems/calls/calls.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import type { Outcome } from '../../../models/framework/systems/calls/service.ts'
import { definePart, type PartKind } from '../../../models/framework/systems/parts/part.ts'
import {
  type Breaches,
  describe,
  miscounted,
  notRecovered,
  smallBytes,
  tooFast,
  whileDown,
  wrongSizes,
} from './laws.ts'
import { type FaultKind, horizonOf, keysOf, randomSetting, range, type Setting, withFaults } from './setting.ts'
import type { Note, Seen, Subject, Watch } from './watch.ts'

const allKinds: readonly FaultKind[] = ['crash', 'pause', 'slow', 'partition', 'link', 'delay']
const policies = ['random', 'round-robin', 'least-loaded', 'best-of-2']

/** Requests per second of all clients. */
const rate = 60

/** A datagram or a transfer, bytes. */
export const randomSize = (random: RandomStream): number =>
  random.bernoulli(0.5) ? random.integer(200, 1460) : random.integer(1461, 6000)

/** Runs a subject with its faults and without them, and holds it to the first four laws. */
async function underFaults(
  watch: Watch,
  setting: Setting,
  subjectIn: (setting: Setting) => Subject,
  ofSizes: (seen: Seen) => Iterable<string>,
): Promise<Breaches> {
  const seen = await watch(subjectIn(setting), horizonOf(setting))
  const calm = await watch(subjectIn({ ...setting, faults: [] }), horizonOf(setting))
  return {
    down: whileDown(setting, seen),
    speed: tooFast(setting, seen),
    bytes: [...ofSizes(seen), ...miscounted(setting, seen)],
    recovery: notRecovered(setting, seen, calm),
  }
}

/**
 * A library that notes what happens on the host of its caller: `webWork.1` runs on `web[0]`. With a `hold` it is the last
 * step of a server, and without one it passes on the calls of a client.
 */
function tap(note: Note): PartKind {
  return definePart({
    name: 'tap',
    title: 'Notes the calls of its host',
    parameters: { hold: duration(0, 'Time for which it keeps a job after its calls.') },
    metrics: {},
    calls: 'optional',
    isServer: false,
    make(sim, options) {
      const next = options.calls === undefined ? undefined : calledBy(sim, options)
      const hold = Number(options.hold)
      const [, role, copy] = /^([a-z]+)\w+\.(\d+)$/.exec(options.name)!
      const host = `${role}[${Number(copy) - 1}]`
      function* send(job: Job): ProcessBody<Outcome> {
        const sent = sim.now
        note('calls', host)
        const outcome = yield* next!.call(job)
        // The caller's own time-out ends a call whose message was lost.
        if (sim.now > sent && !(job.isOver && outcome?.reason === 'lost')) note('hears', host)
        return outcome
      }
      function* serve(job: Job): ProcessBody<Outcome> {
        if (job.kind === 'check') return undefined
        let last: 'cancelled' | 'serves' | undefined = 'cancelled'
        note('handles', host)
        try {
          const outcome = next && (yield* next.call(job))
          yield* sim.delay(hold)
          last = outcome === undefined ? 'serves' : undefined
          return outcome
        } finally {
          if (last !== undefined) note(last, host)
        }
      }
      return { name: options.name, seen: {}, call: hold > 0 ? serve : send }
    },
  })
}

/** The parts from a caller's retry to the servers of a role. Only servers that call nobody are few enough to queue. */
function randomTier(
  random: RandomStream,
  caller: string,
  role: string,
  copies: number,
  next?: string,
): Record<string, object> {
  const hedge = { part: 'hedge', after: random.uniform(0.005, 0.06), cancels: random.pick(cancellations) }
  const policy = random.bernoulli(0.3) ? 'least-loaded' : random.pick(policies)
  const load = random.pick(['own-calls', 'own-calls', 'all-jobs'])
  const balancer = { part: 'balancer', policy, load, attempts: random.integer(1, 2) }
  const retry = { part: 'retry', timeout: next ? 0.6 : 0.3, attempts: random.integer(1, 2) }
  const station = { part: 'station', servers: next ? 100 : 2, queueLimit: random.pick([0, 2, 'unlimited']) }
  const server = random.bernoulli(0.8) ? station : { part: 'service' }
  return {
    [`${caller}Retry`]: {
      ...retry,
      copies: 'per-caller',
      cancels: random.pick(cancellations),
      calls: `${caller}Calls`,
    },
    [`${caller}Calls`]: { part: 'tap', copies: 'per-caller', calls: `${role}Choice` },
    [`${role}Choice`]: { ...(random.bernoulli(0.3) ? hedge : balancer), calls: role },
    [role]: { ...server, copies, work: 'exponential(4ms)', calls: `${role}Work` },
    [`${role}Work`]: { part: 'tap', copies: 'per-caller', hold: 0.005, ...(next && { calls: `${role}Retry` }) },
  }
}

export function system(random: RandomStream, watch: Watch): Promise<Breaches> {
  const tiers = random.bernoulli(0.7) ? ['web'] : ['web', 'db']
  const copies = Object.fromEntries(tiers.map((role) => [role, random.integer(2, 3)]))
  const size = random.integer(101, 199)
  const replySize = randomSize(random)
  const parts: Record<string, object> = {
    clients: { part: 'open-clients', copies: 1, rate, size, calls: 'clientsRetry' },
  }
  for (const [i, role] of tiers.entries())
    Object.assign(parts, randomTier(random, tiers[i - 1] ?? 'clients', role, copies[role]!, tiers[i + 1]))
  if ('policy' in parts['webChoice']! && random.bernoulli(0.4))
    parts['check'] = { part: 'health-check', watches: 'web', tells: 'webChoice', every: 0.3, timeout: 0.3 }
  const calm = randomSetting(random, { clients: 1, ...copies }, rate * (size + replySize))
  const setting = withFaults(random, calm, { kinds: allKinds, roles: tiers, isSystem: true, resets: true })

  /** Only a job that was served gets a reply of the full size. Probes and their replies may bear the names of calls. */
  function* ofSizes(seen: Seen): Generator<string> {
    const large = seen.messages.filter(({ bytes }) => bytes > smallBytes)
    yield* wrongSizes({ ...seen, messages: large }, { request: size, reply: replySize })
    const replies = large.filter(({ name }) => name === 'reply')
    const served = seen.steps.filter(({ kind }) => kind === 'serves').length
    // A reply that a pause or a partition holds may be cancelled before it is sent.
    const isExact = !setting.faults.some(({ kind }) => kind === 'pause' || kind === 'partition')
    if (replies.length > served || (isExact && replies.length < served))
      yield `${served} jobs are served, and ${replies.length} replies have ${replySize} B`
  }
  const subjectIn = (one: Setting): Subject => ({ study: { system: parts, ...keysOf(one, { replySize }) }, part: tap })
  return underFaults(watch, setting, subjectIn, ofSizes)
}

/**
 * Each of 32 callers chooses among 4 equal servers, and knows nothing of the others. If each is as likely to begin with
 * one server as with another, 24 begin with the same in 2 of 100 million cases.
 */
export async function equalCopies(random: RandomStream, watch: Watch): Promise<Breaches> {
  const clients = { part: 'open-clients', rate: 10, calls: 'choice' }
  const server = { part: random.pick(['station', 'service']), copies: 4, work: 0.001 }
  const balancer = { part: 'balancer', policy: random.pick(policies), load: 'own-calls' }
  const parts = random.pick([
    { clients: { ...clients, copies: 32 }, choice: { ...balancer, copies: 'per-caller', calls: 'server' }, server },
    {
      clients: { ...clients, rate: 320 },
      choice: { part: 'service', copies: 32, work: 0.001, calls: 'server' },
      server,
    },
  ])
  const network = { latency: random.uniform(0.001, 0.02) }
  const { messages } = await watch({ study: { system: parts, network } }, 1)
  const requests = messages.filter(({ to }) => to.startsWith('server'))
  const firsts = [...new Map(requests.toReversed().map(({ from, to }) => [from, to])).values()]
  const counts = range(4).map((i) => firsts.filter((host) => host === `server[${i}]`).length)
  return { copies: largest(counts) < 24 ? [] : [`the first calls of the callers go to the servers as ${counts}`] }
}

/** A write goes to all other peers, and waits for `need` of them. At `burstAt`, each peer fills its uplink with datagrams. */
interface Peers {
  readonly count: number
  readonly need: number
  readonly burstAt: number
  readonly sizes: Readonly<Record<'store' | 'reply' | 'gossip', number>>
}

function peers({ count, need, burstAt, sizes }: Peers, note: Note): Model {
  return defineModel({
    name: 'bench/peers',
    title: 'Peers',
    source: 'This bench',
    parameters: {},
    network: { roles: { peers: count } },
    operations: { write: 'A write.' },
    run: { horizon: 10, replications: 2 },
    build(sim, _p, network) {
      class Peer extends Node {
        readonly #host = `peers[${this.address.index}]`
        get isFirst(): boolean {
          return this.address.index === 0
        }
        override start(): void {
          const others = all.filter((other) => other.host !== this.address.host)
          this.arrivals(rate / count, () => this.#write(others))
          const gossip = (): void => this.send(others[0]!, 'gossip')
          this.every(0.1, gossip)
          if (sim.now === 0) this.after(burstAt, () => range(20).forEach(gossip))
        }
        *#write(others: Address<Peer>[]): ProcessBody {
          note('handles', this.#host)
          try {
            yield* this.operation('write', this.gather(others, need, 'store'))
            note('hears', this.#host)
          } catch (error) {
            if (!(error instanceof TimedOut)) throw error
          }
        }
        *store(): ProcessBody {
          note('hears', this.#host)
          yield* this.work(0.002)
          note('handles', this.#host)
        }
        gossip(): void {
          note('hears', this.#host)
        }
      }
      const { reply, ...ofRequests } = sizes
      const all: Address<Peer>[] = nodes(network, 'peers', Peer, { sizes: ofRequests, replySizes: { store: reply } })
      return () => ({})
    },
  })
}

export function protocol(random: RandomStream, watch: Watch): Promise<Breaches> {
  const count = random.integer(3, 4)
  const need = random.integer(1, count - 1)
  const sizes = { store: randomSize(random), reply: random.integer(0, 500), gossip: random.integer(1000, 1460) }
  const calm = randomSetting(random, { peers: count }, rate * (sizes.store + sizes.reply) + 10 * sizes.gossip)
  const setting = withFaults(random, calm, { kinds: allKinds, roles: ['peers'], where: 'isFirst' })
  const burstAt = setting.faults[0]!.at - 0.005
  const messageCost = random.pick([0, 0.0002])
  const subjectIn = (one: Setting): Subject => ({
    study: { model: 'bench/peers', ...keysOf(one, { messageCost }) },
    model: (note) => peers({ count, need, burstAt, sizes }, note),
  })
  return underFaults(watch, setting, subjectIn, (seen) => wrongSizes(seen, { ...sizes, 'reply to store': sizes.reply }))
}

/** What a bundled model sends, and how the check sets it. */
interface Bundled {
  readonly model: string
  readonly fix: object
  readonly roles: Record<string, number>
  /** B/s */
  readonly traffic: number
  /** If it needs longer than others to recover, s. */
  readonly settled?: number
  readonly ofSizes: (seen: Seen) => Iterable<string>
}

async function bundled(random: RandomStream, watch: Watch, subject: Bundled): Promise<Breaches> {
  const { model, fix, roles, traffic, ofSizes } = subject
  const pauses = 'pauses' in (await loadModel(model)).network!
  const kinds = allKinds.filter((kind) => pauses || (kind !== 'pause' && kind !== 'slow'))
  // Connections are reset by a crash. They share an uplink, which they cannot do at the level `latency`.
  const hasConnections = model === 'servers/organisation'
  const calm = randomSetting(random, roles, traffic)
  const setting = withFaults(random, calm, { kinds, roles: Object.keys(roles), resets: hasConnections })
  const level = hasConnections && setting.level === 'latency' ? 'flows' : setting.level
  const { settled = setting.settled } = subject
  return underFaults(
    watch,
    { ...setting, level, settled },
    (one) => ({ study: { model, fix, ...keysOf(one) } }),
    ofSizes,
  )
}

export function rpc(random: RandomStream, watch: Watch): Promise<Breaches> {
  const request = randomSize(random)
  const reply = randomSize(random)
  const hedges = random.bernoulli(0.3)
  const semantics = hedges ? 'at-least-once' : random.pick(['maybe', 'at-least-once', 'at-most-once', 'exactly-once'])
  const load = { load: 'closed', clients: 4, think: 'exponential(50ms)' }
  const call = { semantics, timeout: 0.3, requestSize: request, replySize: reply }
  return bundled(random, watch, {
    model: 'rpc/retries',
    fix: { ...load, ...call, ...(hedges ? { hedgeAfter: 0.03 } : { errorShare: random.pick([0, 0.1]) }) },
    roles: { clients: 4, server: hedges ? 2 : 1 },
    traffic: rate * Math.max(request, reply),
    ofSizes: (seen) => wrongSizes(seen, { request, hedge: request, reply }),
  })
}

export function servers(random: RandomStream, watch: Watch): Promise<Breaches> {
  const request = randomSize(random)
  const reply = randomSize(random)
  const load = { clients: 4, think: 'exponential(50ms)', requestSize: request, replySize: reply }
  return bundled(random, watch, {
    model: 'servers/organisation',
    fix: { ...load, brokenAfter: 0.5, organisation: random.pick(['iterative', 'pool', 'event-driven']) },
    roles: { clients: 4, server: 1 },
    traffic: rate * Math.max(request, reply),
    ofSizes: (seen) => wrongSizes(seen, { request, reply }),
  })
}

export function chord(random: RandomStream, watch: Watch): Promise<Breaches> {
  const ring = { nodes: 12, successors: 11, protocol: 'running', churn: false, stabilisePeriod: 'uniform(0.5s, 1s)' }
  const lookups = { lookupInterval: 0.4, style: random.pick(['iterative', 'recursive']), attempts: 3 }
  // A message has a header of 20 B, and 4 B for each address or key.
  const isOdd = (bytes: number): boolean => bytes < 20 || bytes % 4 !== 0
  return bundled(random, watch, {
    model: 'p2p/chord',
    fix: { ...ring, ...lookups },
    roles: { nodes: 12 },
    traffic: 5000,
    // Each dead entry costs three time-outs of 0.5 s, and a new node needs several rounds to find its place.
    settled: 20,
    ofSizes: ({ messages }) => messages.filter(({ bytes }) => isOdd(bytes)).map(describe),
  })
}

/**
 * BitTorrent shares links as rates, and has no messages to record. Its only seed must upload the whole file, which it
 * cannot do while it is down or cut off.
 */
export async function swarm(random: RandomStream, watch: Watch): Promise<Breaches> {
  const leechers = random.integer(3, 8)
  const uploadTime = 40
  const fix = { leechers, fileSize: 1e6, pieces: 20, seedUpload: 8e6 / uploadTime, afterDownload: 'stay' }
  const at = random.uniform(1, uploadTime - 1)
  const length = random.uniform(50, 100)
  const outage = random.pick([
    { kind: 'crash', role: 'seeds' },
    { kind: 'partition', groups: ['site1', 'rest'] },
    { kind: 'link', between: ['site1', 'site2'] },
  ])
  const network = { topology: 'line(3)', linkLatency: 0.01, place: { seeds: 'site1', leechers: ['site2', 'site3'] } }
  const study = { model: 'p2p/bittorrent', fix, network, faults: [{ ...outage, at, for: length }] }
  const { completed, lastDownload } = (await watch({ study }, 5000)).responses
  const least = uploadTime + length
  return {
    down: lastDownload! < least ? [`the last download takes ${lastDownload} s, expected at least ${least}`] : [],
    recovery: completed === leechers ? [] : [`${completed} of ${leechers} leechers get the file`],
  }
}
