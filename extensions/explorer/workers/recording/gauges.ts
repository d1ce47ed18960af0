import type { TimeWeighted } from '../../../../engine/index.ts'
import type { Bulkhead } from '../../../../models/parts/bulkhead/part.ts'
import type { LlmServer } from '../../../../models/parts/llm-server/server.ts'
import type { Queue } from '../../../../models/parts/queue/queue.ts'
import type { EndpointStation } from '../../../../models/parts/station/endpoint-station.ts'
import { Station } from '../../../../models/parts/station/station.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Reads how much the integral of a level has grown since it was last read. */
export type Gauge = (elapsed: number) => number

function gaugeOf(level: TimeWeighted): Gauge {
  let before = level.lifetimeIntegral
  return () => {
    const grown = level.lifetimeIntegral - before
    before += grown
    return grown
  }
}

/** Gauges for the slots (servers, consumers or the like) of one copy of a part: capacity, use and queue. */
export type Slots = Readonly<Record<'servers' | 'busy' | 'queue', Gauge> & { batch?: Gauge }>

const none: Gauge = () => 0

/** Undefined for a part without slots. Kinds are told by their names, so that a page loads only those of its system. */
export function slotsOf(copy: object, kind: string): Slots | undefined {
  if (kind === 'queue') return consumersOf(copy as Queue)
  if (kind === 'llm-server') return batchOf(copy as LlmServer)
  const pool = copy instanceof Station ? copy.servers : kind === 'bulkhead' ? (copy as Bulkhead).pool : undefined
  if (pool === undefined) return undefined
  const { cpu } = copy as Partial<EndpointStation>
  if (cpu !== undefined) return busierOf(cpu, pool)
  const servers = pool.capacity === Infinity ? none : gaugeOf(pool.staffed)
  return { servers, busy: gaugeOf(pool.busy), queue: gaugeOf(pool.queue) }
}

/** A copy with a CPU is one slot, as busy as its CPU or its threads, whichever is the busier. Jobs without a running core wait. */
function busierOf(cpu: NonNullable<EndpointStation['cpu']>, threads: Station['servers']): Slots {
  const available = gaugeOf(cpu.available)
  const cores = gaugeOf(cpu.cores.busy)
  const held = gaugeOf(threads.busy)
  const queue = gaugeOf(threads.queue)
  const { capacity } = threads
  return {
    servers: (elapsed) => available(elapsed) / cpu.limit,
    busy: (elapsed) => Math.min(elapsed, Math.max(cores(elapsed) / cpu.limit, held(elapsed) / capacity)),
    // The CPU keeps no integral of its jobs, so they are sampled.
    queue: (elapsed) => queue(elapsed) + (cpu.cores.jobs - cpu.cores.busy.level) * elapsed,
  }
}

/** See `CopyRecording.batch`. */
function batchOf(server: LlmServer): Slots {
  const levels = server.levels
  const p = server['p']
  const isLimited = Math.min(p.maxSequences, p.maxBatchTokens, p.cacheTokens) < Infinity
  return {
    servers: isLimited ? gaugeOf(levels.present) : none,
    busy: gaugeOf(isLimited ? levels.load : levels.running),
    batch: gaugeOf(levels.running),
    queue: gaugeOf(levels.waiting),
  }
}

/** The copies of a queue share their statistics: each gets the share of the messages that it holds. */
function consumersOf(queue: Queue): Slots {
  const { seen } = queue
  const share = (): number => {
    const all = (seen.members as Queue[]).reduce((sum, { inside }) => sum + inside, 0)
    return all === 0 ? 1 / seen.members.length : queue.inside / all
  }
  const busy = gaugeOf(seen.busy)
  const waiting = gaugeOf(seen.waiting)
  let scaled: Gauge | undefined
  return {
    servers(elapsed) {
      scaled ??= seen.scaled && gaugeOf(seen.scaled)
      const all = scaled?.(elapsed) ?? seen.consumers * elapsed
      return all === Infinity ? 0 : all / seen.members.length
    },
    busy: (elapsed) => busy(elapsed) * share(),
    queue: (elapsed) => waiting(elapsed) * share(),
  }
}

/** Where each kind of part keeps what `Recording.levels` holds. */
const levels: Readonly<Record<string, string>> = {
  'circuit-breaker': 'notClosed',
  balancer: 'out',
  'health-check': 'out',
  autoscaler: 'count',
}

/** Undefined for a kind without such a level. */
export function levelOf(kind: string, { seen }: { readonly seen: object }): Gauge | undefined {
  const key = levels[kind]
  return key === undefined ? undefined : gaugeOf(Reflect.get(seen, key) as TimeWeighted)
}

/** Four digits: nobody sees more, and a recording stays short as JSON. */
export const rounded = (value: number): number => (value > 1e-9 ? toDigits(value, 4) : 0)

/** Counts of several kinds, as rates in each interval. */
export class Rates<Kind extends string> {
  /** Counts of the present interval. */
  readonly now: Record<Kind, number>
  /** For each kind, its rate in each finished interval. */
  readonly series: Record<Kind, number[]>
  private readonly kinds: readonly Kind[]

  /** @param past intervals that are over */
  constructor(kinds: readonly Kind[], past = 0) {
    this.kinds = kinds
    this.now = Object.fromEntries(kinds.map((kind) => [kind, 0])) as Record<Kind, number>
    this.series = Object.fromEntries(kinds.map((kind) => [kind, Array<number>(past).fill(0)])) as Record<Kind, number[]>
  }

  /**
   * Ends an interval.
   * @param length s
   */
  close(length: number): void {
    for (const kind of this.kinds) {
      this.series[kind].push(rounded(this.now[kind] / length))
      this.now[kind] = 0
    }
  }
}
