/**
 * Looks for mistakes in a user's files. A run itself executes them as they are written. It may be followed by a *trial*:
 * the same run with checks in those files, which adds remarks and whose numbers are dropped.
 *
 * Replication 0 has a trial, and so has a run that fails. Every run has one if a line may drop a wait. A trial is short,
 * unless its checks are undecided. What it finds depends on the run alone, and not on the runs before it.
 */
import type { Simulation } from '../engine/index.ts'
import type { Remark } from './contract/metrics/remarks.ts'
import { type ProgramChecks, type ProgramsOfRun, programsOfRuns, type Responses } from './contract/model/program.ts'
import { caught } from './contract/values/value-problem.ts'
import type { Model } from './definition.ts'
import { EndedEarly, type RunObserver, type RunOfStudy, type RunResult } from './simulate.ts'
import { simulate, simulateInStretches, toEnd } from './simulate.ts'

/** The events of a short trial. */
const shortTrial = 50_000
const mostCauses = 3

/** Like `simulate`, followed by a trial if one is due. */
export const simulateAndTry = (model: Model, run: RunOfStudy): RunResult => toEnd(simulateWithTrial(model, run))

/**
 * Like `simulateInStretches`, followed by a trial if one is due.
 * @param mayBeginAgain see `contract/policy/list-copies.ts`
 */
export function* simulateWithTrial(
  model: Model,
  run: RunOfStudy,
  observer: RunObserver = {},
  // An observer must see a run only once.
  mayBeginAgain = observer.begins === undefined && observer.trace === undefined,
): Generator<void, RunResult, void> {
  const programs: ProgramsOfRun = mayBeginAgain ? { sharedLists: [] } : {}
  let sim: Simulation | undefined
  const begins = (begun: Simulation): void => {
    programsOfRuns.set((sim = begun), programs)
    observer.begins?.(begun)
  }
  let outcome: RunResult | Error
  try {
    outcome = yield* simulateInStretches(model, run, { ...observer, begins })
  } catch (error) {
    if (error instanceof EndedEarly || !(error instanceof Error)) throw error
    outcome = error
  }
  if (programs.sharedLists?.some((lists) => lists.isSpoilt()))
    return yield* simulateWithTrial(model, run, observer, false)
  const mayTry = programs.hasPrograms === true && programs.hasPassedPolicy !== true
  if (outcome instanceof Error) {
    const { checks = [] } = mayTry ? trial(model, run, Infinity, sim!.executed) : {}
    const causes = new Set(checks.flatMap((one) => one.likelyCauses()))
    for (const text of [...causes].slice(0, mostCauses)) outcome.message += `\nA likely cause: ${text}`
    throw outcome
  }
  const isFirst = run.replication === 0
  if (!mayTry || !(isFirst || programs.mayDropWaits === true)) return outcome
  const found = findingsOf(trial(model, run, isFirst ? shortTrial : 0, outcome.events))
  return found.length === 0 ? outcome : { ...outcome, remarks: [...found, ...(outcome.remarks ?? [])] }
}

interface EndedTrial {
  readonly checks: readonly ProgramChecks[]
  readonly read: () => Responses
  readonly hasFailed: boolean
}

/** @param least events before it may end @param most those of the run itself */
function trial(model: Model, run: RunOfStudy, least: number, most: number): EndedTrial {
  const checks: ProgramChecks[] = []
  let read: EndedTrial['read'] = () => ({})
  const outcome = caught(Error, () =>
    simulate({ ...model, build: (sim, p) => (read = model.build(sim, p)) }, run, {
      begins: (sim) =>
        void programsOfRuns.set(sim, { trial: { horizon: run.horizon, checks, metrics: model.metrics } }),
      look({ executed }) {
        const isDecided = executed >= least && !checks.some((one) => one.isUndecided())
        if (isDecided || executed > most) throw new EndedEarly()
      },
    }),
  )
  return { checks, read, hasFailed: outcome instanceof Error && !(outcome instanceof EndedEarly) }
}

function findingsOf({ checks, read, hasFailed }: EndedTrial): Remark[] {
  // The run itself has not failed, so the checks have changed the program.
  if (hasFailed) return []
  const given = caught(Error, read)
  const all = checks.flatMap((one) => one.findings(given instanceof Error ? {} : given))
  const isRepeated = (remark: Remark, i: number): boolean =>
    all.some(({ kind, text }, k) => text === remark.text && (kind === remark.kind ? k < i : kind === 'mistake'))
  return all.filter((remark, i) => !isRepeated(remark, i))
}
