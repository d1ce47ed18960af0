/**
 * Real runs: the user's code runs in real time in child processes, while the other parts are simulated.
 *
 * `pacer.ts` keeps the simulation in step with the wall clock. `real-copy.ts` starts a process (`child/`) for each copy
 * of a box, and exchanges `messages.ts` with it. `bridge.ts` joins its sockets to the simulated parts.
 * `real-executor.ts` does such runs one at a time, and `measure.ts` measures the work of a request.
 *
 * Real runs are not reproducible, so their ids differ from those of simulated runs.
 * @module
 */
import type { RunRecord, RunRemark } from '../../../analysis/record.ts'
import type { Simulation } from '../../../engine/index.ts'
import { moment } from '../../../models/framework/metrics/growing-queues.ts'
import { isCodeKind } from '../../../models/framework/model/description.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { EndedEarly, simulateInStretches } from '../../../models/framework/model/simulate.ts'
import { type RunSpec, withoutFiles } from '../../../experiments/study/design/plan.ts'
import { runOf } from '../../../experiments/run/executor/run-spec.ts'
import { type Runner, runners } from '../box/runner.ts'
import { type Lateness, Pacer, tolerance } from './pacer.ts'
import { RealCopy } from './real-copy.ts'
import { percent, toDigits } from '../../../models/framework/values/numbers.ts'

/** Each process takes some 50 MiB. */
const mostProcesses = 64
/** Fraction of the measured time for which the parts may be late without a warning: it then hardly reaches the 99th percentile. */
const mostLate = 0.01

export interface RealWatch {
  readonly signal?: AbortSignal | undefined
  /** Receives the simulation of the parts before the run. */
  readonly begins?: (sim: Simulation) => void
}

/**
 * Does one run with the code of each copy in a process of its own, and the parts paced to the wall clock. When it settles, these processes
 * and their ports are gone.
 * @throws whatever `simulate` throws; `EndedEarly` when the signal is aborted
 */
export async function runForReal(model: Model, spec: RunSpec, watch: RealWatch = {}): Promise<RunRecord> {
  const copies: RealCopy[] = []
  let pacer!: Pacer
  let stop = (): void => {}
  const begins = (sim: Simulation): void => {
    pacer = new Pacer(sim)
    const loops = new Map<string, (level: number) => void>()
    let living = 0
    runners.set(sim, {
      adopt: (copy) => loops.set(copy.name, asRealEventLoop(copy)),
      start(host, setting, started) {
        if (++living > mostProcesses)
          throw new Error(
            `it needs more than ${mostProcesses} processes, the limit of a real run. Give the boxes fewer copies, and lower the load to match.`,
          )
        host.held.add({ release: () => living-- })
        copies.push(new RealCopy(host, setting, { pacer, started, utilisation: loops.get(host.name)! }))
        return copies.at(-1)!
      },
    })
    // In a quiet system no other event would end the run.
    sim.scheduleAt(spec.horizon, () => {})
    stop = () =>
      pacer.report(() => {
        throw new EndedEarly(`Stopped at t=${moment(sim.now)}.`)
      })
    watch.begins?.(sim)
  }
  const stretches = simulateInStretches(model, runOf(spec), { begins })
  try {
    stretches.next()
    watch.signal?.addEventListener('abort', stop)
    const result = await pacer.run(stretches)
    const remarks = [...(result.remarks ?? []), ...lateRemarks(pacer.lateness, spec), ...classRemarks(model)]
    const responses = { ...result.responses }
    const series = result.series && { ...result.series }
    for (const name of boxesOf(model).flatMap((box) => unmeasured.map((metric) => `${box}.${metric}`))) {
      responses[name] = null
      if (series !== undefined) series[name] = series[name]!.map(() => null)
    }
    return {
      ...withoutFiles(spec),
      ...result,
      responses,
      ...(series && { series }),
      ...(remarks.length > 0 && { remarks }),
    }
  } finally {
    watch.signal?.removeEventListener('abort', stop)
    await Promise.all(copies.map(({ gone }) => gone))
  }
}

/** The names of the boxes of code of a system. */
export const boxesOf = ({ system }: Model): string[] =>
  Object.entries(system?.parts ?? {}).flatMap(([name, { part }]) => (isCodeKind(part) ? [name] : []))

/** A warning if the parts were too often late. */
export function lateRemarks(
  { total, longest }: Lateness,
  { warmUp, horizon }: Pick<RunSpec, 'warmUp' | 'horizon'>,
): RunRemark[] {
  const share = Math.min(1, total / (horizon - warmUp))
  if (share <= mostLate) return []
  const how = `more than ${1000 * tolerance} ms late for ${percent(toDigits(share, 2), 6)} of the time, and up to ${roundedQuantity(longest, 's')}`
  const text = `This machine could not keep up: arrivals and answers of parts were ${how}. The latencies include these delays. Close other programs, or lower the load.`
  return [{ kind: 'late', subject: 'pacing', text }]
}

/** Bytes on a socket do not tell for which request they were sent. */
function classRemarks(model: Model): RunRemark[] {
  const parts = Object.values(model.system!.parts)
  const differ = parts.some(({ class: kind, priority }) => (kind ?? priority) !== undefined)
  const box = boxesOf(model).find((name) => model.system!.parts[name]!.calls !== undefined)
  if (!differ || box === undefined) return []
  const text = `In a real run the calls of ${box} have no class or priority: the parts behind it use their values outside "byClass", and treat all calls alike.`
  return [{ kind: 'code', subject: `${box}.calls`, text }]
}

/** Metrics of a box that no real run can tell: requests wait in the buffers of the operating system. */
const unmeasured = ['meanWait', 'queueLength'] as const

/**
 * Makes the station of a copy mirror a real event loop. The code uses its own CPU time, so only what a `slow` fault adds
 * to `work` is simulated. The station is as busy as the larger of the simulated and the measured level.
 * @returns a function that takes the measured utilisation, for the metrics and for autoscalers
 */
function asRealEventLoop(copy: Parameters<NonNullable<Runner['adopt']>>[0]): (level: number) => void {
  if ((copy.cpu?.limit ?? 1) < 1)
    throw new Error(`${copy.name} has a CPU limit, which a real run cannot apply. Set its cpu to unlimited.`)
  Object.defineProperty(copy, 'slowdown', { get: () => Math.max(0, copy.slowness - 1) })
  const { busy } = copy.servers
  const set = busy.set.bind(busy)
  let simulated = 0
  let measured = 0
  busy.set = (level) => set(Math.max((simulated = level), measured))
  return (level) => {
    // The station of a box always calls its code, and so has `workers`.
    copy.workers!.add(level - measured)
    measured = level
    busy.set(simulated)
  }
}
