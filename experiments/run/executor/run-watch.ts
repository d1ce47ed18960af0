import type { Simulation } from '../../../engine/index.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { type Drowning, moment } from '../../../models/framework/metrics/growing-queues.ts'
import type { Overload } from '../../../models/framework/model/load.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { showTo } from '../../../models/framework/model/spectator.ts'
import { EndedEarly, type RunObserver } from '../../../models/framework/model/simulate.ts'
import type { RunSpec } from '../../study/design/plan.ts'

/** Receives the progress of a run, and may stop it. */
export interface Listener {
  /** Share of the simulated time that is done; 0 where it has no end. */
  share: number
  /** A warning about the run in progress. */
  notice: string
  /** Whether the run is to end now. */
  readonly isStopped: boolean
  /**
   * Why the run may not go on, as a whole sentence; undefined while it may.
   * @param waiting how many wait in the longest queue that goes on growing; 0 where there is none
   */
  readonly exceeds?: (waiting: number) => string | undefined
  /** Why the copies of a part cannot all be made, as a whole sentence: see `memoryForecast`. */
  readonly cannotFit?: (part: string, made: number, all: number) => string | undefined
}

// The original clock: during a run, `notingUnseeded` records calls of `performance.now`.
const { now: clockOfMachine } = performance
export const clock = (): number => clockOfMachine.call(performance)

/** Milliseconds between two reports. */
const reportInterval = 50
/** Milliseconds between two checks of the limits. Between two reports, a queue can outgrow the spare heap of its thread. */
const checkInterval = 5

/**
 * Reports a run's progress to a listener, and stops the run on request. It does not affect the results.
 * @param onCheck called after each check of the limits
 */
export function watched(
  model: Model,
  { horizon, parameters, terminating }: RunSpec,
  listener: Listener,
  onCheck: (sim: Simulation) => void = () => {},
): RunObserver {
  let reportedAt = clock()
  let checkedAt = reportedAt
  let overloads: readonly Overload[] | undefined
  const inWords = (drowning: Drowning): string => {
    overloads ??= model.overloads?.(resolvedPoint(model, parameters), horizon) ?? []
    return overloadText(drowning, overloads)
  }
  const copying = (part: string, made: number, all: number): void => {
    const problem = listener.cannotFit?.(part, made, all)
    if (problem !== undefined) throw new EndedEarly(problem)
  }
  return {
    ...(model.system && { begins: (sim: Simulation) => showTo(sim, { copying }) }),
    /** Called every few thousand events. `drowning` is the longest of the queues that keep growing, if any. */
    look(sim, drowning) {
      const { now } = sim
      if (clock() - checkedAt < checkInterval) return
      checkedAt = clock()
      if (checkedAt - reportedAt >= reportInterval) {
        reportedAt = checkedAt
        listener.share = horizon === Infinity ? 0 : Math.min(1, now / horizon)
        if (drowning !== undefined && !terminating) listener.notice = inWords(drowning)
        if (listener.isStopped) throw new EndedEarly(`Stopped at t=${moment(now)}.`)
      }
      const problem = listener.exceeds?.(drowning?.waiting ?? 0)
      if (problem !== undefined) {
        const cause = drowning === undefined ? 'Does the model leak memory?' : inWords(drowning)
        throw Object.assign(new EndedEarly(`Ended at t=${moment(now)}: ${problem} ${cause}`), {
          queue: drowning?.where,
        })
      }
      onCheck(sim)
    },
  }
}

/**
 * Which queue is growing and since when, and the sizes needed.
 * @param overloads saturated parts, and the next ones
 */
function overloadText({ where, since, waiting }: Drowning, overloads: readonly Overload[]): string {
  const queue = `the queue${where && ` at ${where}`} has been growing since t=${moment(since)}, to ${waiting} now`
  const full = overloads.flatMap(({ part, isHidden, isClosed }) => (isHidden || isClosed ? [] : part))
  if (full.length === 0) return `${queue[0]!.toUpperCase()}${queue.slice(1)}.`
  const enough = overloads.map(({ places, enough: count }) => `${places}=${count}`)
  return `${full.join(' and ')} ${full.length === 1 ? 'is' : 'are'} overloaded: ${queue}. It needs ${enough.join(' and ')}.`
}
