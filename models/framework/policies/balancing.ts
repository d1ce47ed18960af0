import { math, type RandomStream } from '../../../engine/index.ts'
import type { PolicyContext } from '../model/policy/policy.ts'
import { defineDecision } from '../model/definition.ts'
import type { Reply } from '../systems/calls/exchange.ts'
import { isOccupied, LeastLoaded } from '../systems/calls/least-loaded.ts'
import type { Failure, ShownWork } from '../systems/calls/service.ts'
import { Ring } from './hash-ring.ts'
import { indexing, Ranges, Turns } from './by-weight.ts'

/** A server as one balancer knows it. It is the same object for the whole run. */
export interface BalancedServer {
  /** Such as `web.2`. */
  readonly name: string
  /** Its number at this balancer, from 0. A copy that comes later has a new one. */
  readonly id: number
  /** Its jobs, waiting or in service; under `load: own-calls`, only those of this balancer. */
  readonly inside: number
  /** Less than `fullWeight` during a slow start. */
  readonly weight: number
  /** As given in `weights`. */
  readonly fullWeight: number
  /** Undefined if it is in no zone. */
  readonly zone: string | undefined
  /** The work that is left of its jobs, s, without their calls. It is known of a station or service that shares no processor and has no delay. */
  readonly work: number
  /** Asks it for its load. `probed` gets the answer after a round trip, unless the server is down or a message is lost. */
  probe(): void
}

/** A job that needs a server. */
export interface BalancedJob {
  /** What it asks for. */
  readonly key: number
  /** Its class; empty without one. */
  readonly class: string
  /** Lower is more urgent. */
  readonly priority: number
  /** Bytes. */
  readonly size: number
  /** Whether it is a write. */
  readonly write: boolean
  /** Its service time, s. It is known if the servers are stations or services with the same `work`. */
  readonly work: number
}

/** A call that waits in the balancer. Only the first use of one of its functions counts. */
export interface PendingCall {
  /**
   * Sends it, with a note for the admission policy of the server.
   * @returns false if its caller has given up, or it was sent or rejected before
   */
  send(note?: unknown): boolean
  /** Fails it as `refused`, without a message to the server. */
  reject(): void
}

/** Which server gets a job. */
export interface BalancingPolicy {
  /**
   * Picks the server.
   * @param servers those that may be chosen now; at least one
   */
  choose(servers: BalancedServer[], job: BalancedJob): BalancedServer
  /** The servers in rotation, or all of them, have changed. It is also called before the first job. */
  changed?(inRotation: BalancedServer[], all: readonly BalancedServer[]): void
  /** Decides when a call goes to the server that was chosen: now, later or never. Without it, each goes at once. */
  dispatch?(server: BalancedServer, job: BalancedJob, call: PendingCall): void
  /**
   * A call has ended.
   * @param latency s
   * @param failure undefined after a success
   * @param reply undefined if the server has not answered
   */
  ended?(server: BalancedServer, latency: number, failure: Failure | undefined, reply?: Reply): void
  /**
   * The answer to a probe has arrived.
   * @param latency its round trip, s
   */
  probed?(server: BalancedServer, reply: Reply, latency: number): void
  /** A note from the admission policy of a server has arrived. */
  received?(server: BalancedServer, note: unknown): void
}

/** The settings of a balancer that its policies read. */
export interface BalancingSettings {
  /** Its zone, if it is the client of a service in one. */
  readonly zone: string | undefined
  /** Whether all weights are equal at all times. */
  readonly isEven: boolean
  /** The mean of `weights`. */
  readonly meanWeight: number
  /** Whether it follows its calls, as a proxy does. */
  readonly isProxy: boolean
  /** The parameter of this name. */
  readonly smooth: boolean
  /** The parameter of this name. */
  readonly distinctSamples: boolean
  /** The parameter of this name, s. */
  readonly decay: number
  /** The parameter of this name. */
  readonly points: number
  /** Whether a policy that takes turns should begin at a random one, since another balancer has the same servers. */
  readonly startsAtRandom?: boolean
  /** @internal Whether a best-of policy is Envoy's LEAST_REQUEST, which samples only among servers of equal weight. */
  readonly isLeastRequest?: boolean
}

type Context = PolicyContext<BalancingSettings, {}, {}>
type Servers = readonly BalancedServer[]

/** What a policy minimises, before it is divided by the weight. */
type Cost = (server: BalancedServer) => number

/** What a built-in policy may read: a setting, the load (`inside`) or `work` of servers, the latency of calls, or the key of a job. */
type Input = 'smooth' | 'inStep' | 'distinctSamples' | 'decay' | 'points' | 'load' | 'work' | 'latency' | 'key'

/** What balancers, warnings and formulas know of a built-in policy. It is the property `traits` of its `start`. */
interface Traits {
  readonly reads: readonly Input[]
  /** For the formulas: of how many random servers it takes the least loaded, or `round-robin`. Absent if they do not cover it. */
  readonly spread?: number | 'round-robin'
}

/** As `includes`, but fast for a server that is there, since lists are nearly always in the order of their ids. */
export function isOffered(servers: Servers, server: BalancedServer): boolean {
  const id = server?.id
  if (servers[id] === server) return server !== undefined
  let low = 0
  let high = servers.length - 1
  while (low < high) {
    const middle = (low + high) >> 1
    if (servers[middle]!.id < id) low = middle + 1
    else high = middle
  }
  return servers[low] === server || servers.includes(server)
}

function random({ settings, random: stream }: Context): BalancingPolicy {
  const sample = sampler(stream)
  if (!settings.isEven) return { choose: (servers) => sample(1, servers)[0]! }
  return { choose: (servers) => servers[Math.floor(stream.uniform01() * servers.length)]! }
}
random.traits = { reads: [], spread: 1 } satisfies Traits

/**
 * Balancers that all began with the first server would stay in step, and send their jobs to one server after the other.
 * @source A random start: gRPC for Go, `endpointsharding.go`; Envoy, `seed_` of `EdfLoadBalancerBase`
 */
function roundRobin(context: Context): BalancingPolicy {
  const { isEven, smooth, isProxy, startsAtRandom } = context.settings
  const policy = isEven && !smooth ? evenRoundRobin(isProxy) : smoothRoundRobin()
  if (startsAtRandom !== true) return policy
  let hasStarted = false
  return {
    ...policy,
    choose(servers, job) {
      const skipped = hasStarted ? 0 : Math.floor(context.random.uniform01() * turnsInCycle(servers))
      hasStarted = true
      for (let i = 0; i < skipped; i++) policy.choose(servers, job)
      return policy.choose(servers, job)
    },
  }
}
roundRobin.traits = { reads: ['smooth', 'inStep'], spread: 'round-robin' } satisfies Traits

/** The turns after which a round-robin repeats. Weights without a large common divisor count as 100 turns for each server. */
function turnsInCycle(servers: Servers): number {
  const commonDivisor = (a: number, b: number): number => (b <= 1e-9 * a ? a : commonDivisor(b, a % b))
  const weights = servers.map(({ weight }) => weight)
  const total = weights.reduce((sum, weight) => sum + weight)
  return Math.min(Math.round(total / weights.reduce(commonDivisor)), 100 * servers.length)
}

/** A server that cannot be chosen loses its turn. In a proxy it keeps its position, so that an ejection does not shift the others. */
function evenRoundRobin(isProxy: boolean): BalancingPolicy {
  let all: Servers = []
  let turn = -1
  return {
    changed: (inRotation, servers) => void (all = isProxy && servers.length > inRotation.length ? servers : inRotation),
    choose(servers) {
      for (;;) {
        const next = all[(turn = (turn + 1) % all.length)]!
        if (servers === all || isOffered(servers, next)) return next
      }
    },
  }
}

/**
 * Smooth weighted round-robin: 5:1:1 gives a a b a c a a, and not five turns of the first in a row.
 * @source nginx, `ngx_http_upstream_get_peer`
 */
function smoothRoundRobin(): BalancingPolicy {
  /** By id: how far a server is behind its share of the turns. */
  const credits: number[] = []
  const turnsOf = indexing(
    (servers: Servers) =>
      servers.every(({ id }) => Number.isInteger(credits[id])) ? new Turns(servers, credits) : undefined,
    { drop: (turns) => turns.store(credits) },
  )
  return {
    choose(servers) {
      const turns = turnsOf(servers)
      if (turns !== undefined) return turns.next()
      let best = servers[0]!
      let total = 0
      for (const server of servers) {
        const credit = (credits[server.id] = (credits[server.id] ?? 0) + server.weight)
        total += server.weight
        if (credit > credits[best.id]!) best = server
      }
      credits[best.id]! -= total
      return best
    },
  }
}

/** The least loaded of a few servers that are sampled at random; ties go to the first one sampled. */
function bestOf(few: number) {
  function start(context: Context): BalancingPolicy {
    const { isLeastRequest, isEven } = context.settings
    const sampling = sampled(context)
    return isLeastRequest && !isEven && few < Infinity ? leastRequest(sampling, context.random) : sampling
  }
  function sampled({ settings, random: stream }: Context): BalancingPolicy {
    const load: Cost = ({ inside }) => inside
    if (!settings.distinctSamples && few < Infinity) {
      const sample = sampler(stream)
      const draws = Array.from({ length: few })
      return {
        choose: (servers) =>
          cheapest(
            draws.map(() => sample(1, servers)[0]!),
            load,
          )[0]!,
      }
    }
    if (few === Infinity) return leastLoaded(settings.isEven, stream)
    return settings.isEven ? evenBestOf(few, stream) : weightedBestOf(few, load, stream)
  }
  start.traits = { reads: few < Infinity ? ['load', 'distinctSamples'] : ['load'], spread: few } satisfies Traits
  return { start }
}

/**
 * While weights differ, servers take turns by weight / (active calls + 1): the next turn of a server is due after the
 * inverse of that value, and the earliest turn comes first.
 * @param ofEqualWeights chooses while they do not differ, as after a slow start
 * @source Envoy, `hostWeight` in least_request_lb.cc, and edf_scheduler.h
 */
function leastRequest(ofEqualWeights: BalancingPolicy, stream: RandomStream): BalancingPolicy {
  /** By id, in a virtual time. A random first turn keeps several balancers out of step. */
  const dueAt: number[] = []
  let now = 0
  const due = ({ id, weight }: BalancedServer): number => (dueAt[id] ??= now + stream.uniform01() / weight)
  return {
    choose(servers, job) {
      if (servers.every(({ weight }) => weight === servers[0]!.weight)) return ofEqualWeights.choose(servers, job)
      const next = servers.reduce((earliest, server) => (due(server) < due(earliest) ? server : earliest))
      // The turn of a server that was out of rotation lies in the past.
      now = Math.max(now, due(next))
      dueAt[next.id] = now + (next.inside + 1) / next.weight
      return next
    },
  }
}

/** For servers of equal weight, which need less work for each job. */
function evenBestOf(few: number, stream: RandomStream): BalancingPolicy {
  // The servers drawn after the first, as sorted offsets from it.
  const before: number[] = []
  return {
    choose(servers) {
      const { length } = servers
      if (length <= few) return leastOf(servers, stream)
      const first = Math.floor(stream.uniform01() * length)
      let best = first
      before.length = 0
      for (let sampled = 1; sampled < few; sampled++) {
        let steps = 1 + Math.floor(stream.uniform01() * (length - sampled))
        let index = 0
        for (; index < before.length && steps >= before[index]!; index++) steps++
        if (sampled + 1 < few) before.splice(index, 0, steps)
        const other = (first + steps) % length
        if (servers[other]!.inside < servers[best]!.inside) best = other
      }
      return servers[best]!
    },
  }
}

/** What the balancer knows of a server, and a built-in policy may use to be faster. */
interface KnownServer extends BalancedServer {
  readonly service: object
  /** The service, its port, or the calls of this balancer. */
  readonly load: { readonly inside: number }
  readonly shownWork: ShownWork | undefined
}

/** A scan would find the same, but a tree finds it without a look at each server. */
function leastLoaded(isEven: boolean, stream: RandomStream): BalancingPolicy {
  const treeOf = indexing(
    (servers: Servers) => {
      const leaves = (servers as readonly KnownServer[]).flatMap(({ load, service, weight }) => {
        const source = isOccupied(load) ? load : service
        return isOccupied(source) ? { load, source, weight: isEven ? 1 : weight } : []
      })
      return leaves.length === servers.length ? LeastLoaded.of(leaves) : undefined
    },
    { isValid: (tree) => tree.isValid },
  )
  const weighted = weightedBestOf(Infinity, ({ inside }) => inside, stream)
  return {
    choose(servers, job) {
      const tree = treeOf(servers)
      if (tree !== undefined) return servers[tree.draw(stream)]!
      return isEven ? leastOf(servers, stream) : weighted.choose(servers, job)
    },
  }
}

/** A tree finds the servers without work. Only if all have some, it takes a scan, since each works at a rate of its own. */
function leastWorkLeft({ random: stream }: Context): BalancingPolicy {
  const indexOf = indexing(
    (servers: Servers) => {
      const all = (servers as readonly KnownServer[]).flatMap(({ shownWork }) => shownWork?.followBusy?.() ?? [])
      if (all.length < servers.length) return undefined
      const leaves = all.map(({ flag }, i) => ({ load: flag, source: flag, weight: servers[i]!.weight }))
      const tree = LeastLoaded.of(leaves)
      return tree && { tree, settle: all[0]!.settle }
    },
    { isValid: ({ tree }) => tree.isValid },
  )
  const weighted = weightedBestOf(Infinity, ({ work }) => work, stream)
  return {
    choose(servers, job) {
      const { tree, settle } = indexOf(servers) ?? {}
      settle?.()
      return tree?.least === 0 ? servers[tree.draw(stream)]! : weighted.choose(servers, job)
    },
  }
}
leastWorkLeft.traits = { reads: ['work'] } satisfies Traits

function leastOf(servers: Servers, stream: RandomStream): BalancedServer {
  let least = Infinity
  let ties = 0
  let index = 0
  for (let i = 0; i < servers.length; i++) {
    const { inside } = servers[i]!
    if (inside < least) {
      least = inside
      ties = 1
      index = i
    } else if (inside === least) ties++
  }
  let skipped = ties === 1 ? 0 : Math.floor(stream.uniform01() * ties)
  while (skipped > 0) if (servers[++index]!.inside === least) skipped--
  return servers[index]!
}

/** The server with the least cost per weight, of a few distinct ones sampled by weight; of all, ties are drawn by weight. */
function weightedBestOf(few: number, cost: Cost, stream: RandomStream): BalancingPolicy {
  const sample = sampler(stream)
  return {
    choose(servers) {
      if (servers.length > few) return cheapest(sample(few, servers), cost)[0]!
      const tied = cheapest(servers, cost)
      return tied.length === 1 ? tied[0]! : drawn(tied, stream)
    },
  }
}

function cheapest(servers: Servers, cost: Cost): BalancedServer[] {
  let found: BalancedServer[] = []
  let least = Infinity
  for (const server of servers) {
    // A program may give a weight of 0.
    const each = server.weight === 0 ? Infinity : cost(server) / server.weight
    if (each > least) continue
    if (each < least) found = [server]
    else found.push(server)
    least = each
  }
  return found
}

/** Draws a few distinct servers by weight. */
function sampler(stream: RandomStream): (few: number, servers: Servers) => BalancedServer[] {
  const rangesOf = indexing((servers: Servers) => new Ranges(servers))
  return (few, servers) => {
    const ranges = rangesOf(servers)
    if (ranges !== undefined) return ranges.sample(few, stream)
    if (few === 1) return [drawn(servers, stream)]
    const left = [...servers]
    return Array.from({ length: few }, () => left.splice(left.indexOf(drawn(left, stream)), 1)[0]!)
  }
}

function drawn(servers: Servers, stream: RandomStream): BalancedServer {
  let total = 0
  for (const { weight } of servers) total += weight
  let left = stream.uniform01() * total
  for (const server of servers) if ((left -= server.weight) < 0) return server
  return servers.at(-1)!
}

/** The keys of a server that cannot be chosen go to the next ones on the ring. */
function hash({ settings: { points, meanWeight }, stream }: Context): BalancingPolicy {
  const ring = new Ring<BalancedServer>(stream, points)
  let all: Servers = []
  return {
    changed(servers) {
      all = servers
      ring.share(servers, ({ fullWeight }) => Math.max(1, Math.round((points * fullWeight) / meanWeight)))
    },
    choose: (servers, { key }) => (servers === all ? ring.ownerOf(key) : ring.ownerAmong(key, servers)),
  }
}
hash.traits = { reads: ['key', 'points'] } satisfies Traits

/** The assumed latency of a server that has calls but has never responded, s: above any measured one. */
const unknownLatency = 1e9

/**
 * The better of two by the latency that one more call can expect. A higher latency replaces the estimate at once, and a
 * lower one is averaged in. The estimate fades while there are no answers, so a slow server is tried again.
 * @source Finagle, `PeakEwma`
 */
function peakEwma({ settings, random: stream, now }: Context): BalancingPolicy {
  const estimates: { latency: number; at: number }[] = []
  const observe = ({ id }: BalancedServer, latency: number): number => {
    const estimate = (estimates[id] ??= { latency: 0, at: 0 })
    const kept = math.exp((estimate.at - now()) / settings.decay)
    estimate.at = now()
    return (estimate.latency = latency > estimate.latency ? latency : estimate.latency * kept + latency * (1 - kept))
  }
  const expected: Cost = (server) => {
    const latency = observe(server, 0)
    const { inside } = server
    return latency === 0 && inside > 0 ? unknownLatency + inside : latency * (inside + 1)
  }
  const weighted = weightedBestOf(2, expected, stream)
  if (!settings.isEven || settings.meanWeight !== 1) return { ...weighted, ended: observe }
  return {
    ended: observe,
    choose(servers, job) {
      if (servers.length <= 2) return weighted.choose(servers, job)
      // What a `sampler` draws if all weights are 1.
      const first = Math.floor(stream.uniform01() * servers.length)
      const second = Math.floor(stream.uniform01() * (servers.length - 1))
      const a = servers[first]!
      const b = servers[second < first ? second : second + 1]!
      return expected(a) > expected(b) ? b : a
    },
  }
}
peakEwma.traits = { reads: ['load', 'latency', 'decay'] } satisfies Traits

const builtIn = {
  random: { start: random },
  'round-robin': { start: roundRobin },
  'least-loaded': bestOf(Infinity),
  'best-of-2': bestOf(2),
  'best-of-3': bestOf(3),
  'best-of-5': bestOf(5),
  hash: { start: hash },
  'peak-ewma': { start: peakEwma },
  'least-work-left': { start: leastWorkLeft },
}

/** The choice of a server: `policy` of a balancer, and of the client of a service. */
export const balancing = defineDecision<BalancingPolicy, BalancingSettings, keyof typeof builtIn>({
  name: 'balancing',
  form: '(servers, job) => server',
  example: `(servers) => {
  // An idle server if there is one, else any. Math.random follows the seed of the run.
  return servers.find((server) => server.inside === 0) ?? servers[Math.floor(Math.random() * servers.length)]!
}`,
  hooks: {
    choose: {
      expects: 'one of the servers',
      accepts: (server, servers) => isOffered(servers, server as BalancedServer),
    },
    changed: null,
    dispatch: null,
    ended: null,
    probed: null,
    received: null,
  },
  builtIn,
})

const traitsByName = new Map<unknown, Traits>(Object.entries(builtIn).map(([name, { start }]) => [name, start.traits]))

/** Whether a policy is a built-in one that reads this input. */
export const reads = (policy: unknown, input: Input): boolean =>
  traitsByName.get(policy)?.reads.includes(input) === true

/** The names of the built-in policies that read an input. */
export const policiesReading = (input: Input): string[] => Object.keys(builtIn).filter((name) => reads(name, input))

/** Whether a policy is a built-in one that ignores how busy the servers are. */
export const isStatic = (policy: unknown): boolean =>
  traitsByName.has(policy) && !reads(policy, 'load') && !reads(policy, 'work') && !reads(policy, 'latency')

/** See `Traits.spread`. */
export const spreadOf = (policy: unknown): Traits['spread'] => traitsByName.get(policy)?.spread
