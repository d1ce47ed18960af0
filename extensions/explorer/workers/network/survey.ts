/** The operations of a whole run that are worth a look: of each name the slowest, some that have failed, and a typical one. */
import type { RecordedOperation } from '../../../../models/framework/network/record/record.ts'
import { getOrInsert } from '../../../../models/framework/values/maps.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import { byTrouble, type Ended, latencyOf } from '../../../../experiments/run/messages/breakdown.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import { RecordedRun } from './recorded-run.ts'
import type { OperationShown, Survey } from './types.ts'

const most = { slow: 3, sampled: 128 }

type Listed = Ended & Pick<OperationShown, 'kind'>

/** Every n-th of a stream, where n doubles whenever there are too many. */
class Sample {
  count = 0
  kept: Ended[] = []
  private stride = 1

  add(one: Ended): void {
    if (this.count++ % this.stride !== 0 || this.kept.push(one) < most.sampled) return
    this.kept = this.kept.filter((_, i) => i % 2 === 0)
    this.stride *= 2
  }
}

const overlap = ({ operation: a }: Ended, { operation: b }: Ended): boolean => a.start < b.end && b.start < a.end

class OfName {
  readonly succeeded = new Sample()
  readonly failed = new Sample()
  /** Operations that overlap are slow for the same reason, so only the slowest of them is kept. */
  private slowest: Ended[] = []
  private longest = 0
  private total = 0

  get failedShare(): number {
    return this.failed.count / (this.succeeded.count + this.failed.count || 1)
  }

  get meanLatency(): number {
    return this.total / (this.succeeded.count + this.failed.count || 1)
  }

  add(one: Ended): void {
    const latency = latencyOf(one)
    this.total += latency
    this.longest = Math.max(this.longest, latency)
    if (one.operation.hasFailed) return this.failed.add(one)
    this.succeeded.add(one)
    const slower = this.slowest.filter((other) => latencyOf(other) >= latency)
    if (slower.length === most.slow || slower.some((other) => overlap(one, other))) return
    const faster = this.slowest.slice(slower.length).filter((other) => !overlap(one, other))
    this.slowest = [...slower, one, ...faster].slice(0, most.slow)
  }

  /**
   * The failed ones are the first, and one from the middle.
   * @param oldest the oldest that is still open. It seems to hang if it has taken twice as long as any other.
   * @param now s
   */
  listed(oldest: RecordedOperation | undefined, now: number): Listed[] {
    const { kept: failed } = this.failed
    const byLatency = this.succeeded.kept.toSorted((a, b) => latencyOf(a) - latencyOf(b))
    const hangs = oldest !== undefined && now - oldest.start > 2 * this.longest
    const all = [
      ['open', hangs ? { operation: oldest, path: [] } : undefined] as const,
      ...[0, failed.length >> 1].map((i) => ['failed', failed[i]] as const),
      ...this.slowest.map((one) => ['slow', one] as const),
      ['typical', byLatency[byLatency.length >> 1]] as const,
    ]
    return all.flatMap(([kind, one], i) =>
      one === undefined || all.findIndex(([, other]) => other === one) < i ? [] : { kind, ...one },
    )
  }
}

/** Does a run to its end, and keeps a bounded choice of its operations. */
export class Surveyor {
  readonly run: RecordedRun
  private readonly byName = new Map<string, OfName>()

  constructor(model: Model, spec: RunSpec) {
    this.run = new RecordedRun(model, spec, {
      onBegin: ({ name }) => void getOrInsert(this.byName, name, () => new OfName()),
      onOperation: (operation, path) => {
        if (operation.end >= spec.warmUp) this.byName.get(operation.name)!.add({ operation, path })
      },
    })
    this.run.record.countsFrom = spec.warmUp
  }

  find(id: number): Ended | undefined {
    return [...this.byName.keys()].flatMap((name) => this.listed(name)).find(({ operation }) => operation.id === id)
  }

  private listed(name: string): Listed[] {
    const { record, time } = this.run
    let oldest: RecordedOperation | undefined
    for (oldest of record.open) if (oldest.name === name) break
    return this.byName.get(name)!.listed(oldest?.name === name ? oldest : undefined, time)
  }

  /** Operations are listed when the run is over, so that one that is chosen stays. */
  get survey(): Survey {
    const { time, isOver, hasFailed, record } = this.run
    return {
      time,
      isDone: isOver,
      hasFailed,
      messages: record.count,
      operations: [...(isOver ? this.byName : [])]
        .sort(([, a], [, b]) => byTrouble(a, b))
        .map(([name, { succeeded, failed }]) => ({
          name,
          ended: succeeded.count + failed.count,
          failed: failed.count,
          listed: this.listed(name).map(({ kind, operation: { id, start, end } }) => ({
            kind,
            id,
            start,
            end: Math.min(end, time),
          })),
        })),
      timeOuts: [...(isOver ? record.timeOuts : [])].map(([name, { count, late, allowed, needed }]) => ({
        name,
        count,
        late,
        allowed: allowed / late,
        needed: needed / late,
      })),
    }
  }
}
