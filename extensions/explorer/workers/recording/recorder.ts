import { Copies } from '../../../../models/framework/systems/calls/copies.ts'
import type { System } from '../../../../models/framework/model/description.ts'
import type { PartInstance } from '../../../../models/framework/systems/parts/part.ts'
import { Occupied, type Service } from '../../../../models/framework/systems/calls/service.ts'
import type { AgentsSeen } from '../../../../models/parts/agents/seen.ts'
import type { Simulation } from '../../../../engine/index.ts'
import type { PartFault } from '../../../../models/framework/parameters/faults/part-faults.ts'
import { poolOf } from '../../../../models/framework/systems/calls/seen.ts'
import { CopyLog } from './copy-log.ts'
import { type Gauge, levelOf, rounded } from './gauges.ts'
import type { FaultRecording, LimitRecording, Recording, TaskRecording } from './recording.ts'
import { Traffic } from './traffic.ts'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { Bulkhead } from '../../../../models/parts/bulkhead/part.ts'
import type { RateLimiter } from '../../../../models/parts/rate-limiter/limiter.ts'
import type { Client } from '../../../../models/parts/service/client.ts'

interface PartLog {
  readonly part: PartInstance | Copies
  readonly copies: CopyLog[]
}

/** Keeps what the parts of one run do. It draws no random number and schedules no event, so the run stays the same. */
export class Recorder {
  readonly traffic: Traffic
  readonly faults = new FaultLog()
  private readonly system: System
  private readonly parts: PartLog[] = []
  private readonly levels = new Map<string, { readonly gauge: Gauge; readonly series: number[] }>()
  private readonly tasks = new Map<string, TaskLog>()
  private readonly ends: number[] = []

  constructor(system: System) {
    this.system = system
    this.traffic = new Traffic(system)
  }

  /** Copies of all parts, those that have gone included. */
  get copies(): number {
    return this.parts.reduce((sum, { copies }) => sum + copies.length, 0)
  }

  /** Follows a part and all its copies, also those that are added later. */
  follow(part: PartInstance | Copies): void {
    const { name } = part
    const kind = this.system.parts[name]!.part
    const copies: CopyLog[] = []
    this.parts.push({ part, copies })
    const add = (copy: PartInstance): void => {
      const log = new CopyLog(copy, kind, copies.length + 1, this.ends.length)
      if (copies.push(log) === 1) {
        const gauge = levelOf(kind, copy)
        if (gauge !== undefined) this.levels.set(name, { gauge, series: [] })
        if (kind === 'agents') this.tasks.set(name, new TaskLog(copy.seen as object as AgentsSeen))
        if (!('call' in copy) && copy.seen instanceof Occupied) this.traffic.followClients(name, copy.seen)
      }
      if ('call' in copy) this.traffic.follow(name, copy as PartInstance & Service, log)
    }
    if (part instanceof Copies) part.forEach((copy: Service) => add(copy as PartInstance & Service))
    else add(part)
  }

  /** @param elapsed since the last sample, s */
  sample(elapsed: number): void {
    for (const { part, copies } of this.parts) {
      const present = new Set<object>(part instanceof Copies ? part.members : [part])
      for (const log of copies) log.sample(elapsed, present.has(log.copy))
    }
  }

  /**
   * Ends an interval.
   * @param end s
   */
  close(end: number): void {
    const length = end - (this.ends.at(-1) ?? 0)
    this.ends.push(end)
    this.traffic.close(length)
    for (const { copies } of this.parts) for (const log of copies) log.close(length)
    for (const log of this.tasks.values()) log.close()
    for (const { gauge, series } of this.levels.values()) series.push(rounded(gauge(length) / length))
  }

  /** Its series grow while the run goes on. */
  recording(warmUp: number): Recording {
    return {
      ends: this.ends,
      warmUp,
      parts: Object.fromEntries(this.parts.map(({ part, copies }) => [part.name, copies.map((log) => log.recording)])),
      levels: Object.fromEntries(Array.from(this.levels, ([name, { series }]) => [name, series])),
      tasks: Object.fromEntries(Array.from(this.tasks, ([name, log]) => [name, log.recording])),
      wires: this.traffic.recording,
      faults: this.faults.recording,
      limits: this.parts.flatMap(({ part: { name }, copies }) => limitsOf(name, this.system.parts[name]!.part, copies)),
    }
  }
}

/** Counts the tasks of some agents from the start of the run: their own statistics start over after the warm-up. */
class TaskLog {
  readonly recording: Record<keyof TaskRecording, number[]> = { working: [], finished: [], failed: [] }
  private readonly seen: AgentsSeen
  private readonly ended = { finished: 0, failed: 0 }

  constructor(seen: AgentsSeen) {
    this.seen = seen
    const endTask = seen.endTask.bind(seen)
    seen.endTask = (isFinished, ...rest) => {
      this.ended[isFinished ? 'finished' : 'failed']++
      return endTask(isFinished, ...rest)
    }
  }

  /** Ends an interval. */
  close(): void {
    const { working, finished, failed } = this.recording
    working.push(this.seen.unfinishedTasks)
    finished.push(this.ended.finished)
    failed.push(this.ended.failed)
  }
}

/** Faults that are kept: a page looks through all of them for each picture. */
const most = 20_000

function sizeOf(fault: PartFault): number {
  if (fault.kind === 'loss') return fault.probability
  if (fault.kind === 'fail') return fault.share ?? 1
  if (!('by' in fault)) return 1
  return typeof fault.by === 'number' ? fault.by : fault.by.mean
}

/** The faults of a run as they happen, whichever times and copies chance gives them. */
class FaultLog {
  private readonly faults: (FaultRecording & { copies: number[]; until: number })[] = []
  private latest: PartFault | undefined

  /**
   * See `ModelObserver.fault`.
   * @param horizon until when one lasts that does not end, s
   */
  begin(sim: Simulation, name: string, fault: PartFault, horizon: number): () => void {
    const part = poolOf(name)
    const copy = name === part ? 1 : Number(name.slice(part.length + 1))
    let one = this.faults.at(-1)
    // Copies that one window strikes recover together; under churn each has its own.
    if (this.latest !== fault || fault.kind === 'churn' || one?.part !== part || one.from !== sim.now) {
      one = { part, copies: [], kind: fault.kind, size: sizeOf(fault), from: sim.now, until: horizon }
      if (this.faults.length < most) this.faults.push(one)
    }
    this.latest = fault
    if (fault.kind !== 'rollout') one.copies.push(copy)
    return () => (one.until = sim.now)
  }

  get recording(): readonly FaultRecording[] {
    return this.faults
  }
}

/** Reads the limits of a part from its own statistics, which start over after the warm-up. */
function limitsOf(part: string, kind: string, logs: readonly { readonly copy: object }[]): LimitRecording[] {
  const copies = logs.map(({ copy }) => copy)
  if (copies.length === 0) return []
  if (kind === 'bulkhead') return [{ part, used: 0, rejected: (copies[0] as Bulkhead).seen.refused || 0 }]
  if (kind === 'rate-limiter') {
    const limiter = copies[0] as RateLimiter
    const { seen } = limiter
    const { p } = limiter['defaultCallers']
    const hasOneRate = /bucket|window/.test(p.policy) && !p.perKey && limiter['classes'] === undefined
    const burst = p.burst + Number(p.burstCounts === 'excess')
    const rate = p.policy.endsWith('window') && p.period ? burst / p.period : p.rate
    const used = hasOneRate ? seen.passed / (rate * copies.length) : seen.quotaUsed
    return [{ part, used: Math.min(1, used || 0), rejected: seen.refused || 0 }]
  }
  const pools = kind === 'service' ? (copies as { client: Client }[]).flatMap(({ client }) => [...client.pools]) : []
  const shares = pools.map(([, { pool }]) => (pool.capacity < Infinity ? rounded(pool.utilisation) : 0))
  const used = Math.min(1, largest([0, ...shares]))
  const fullest = pools[shares.findIndex((share) => share >= used)]
  return fullest ? [{ part, poolTo: fullest[0].slice('pools.'.length), used, rejected: 0 }] : []
}
