/**
 * The highest load at which a setting meets an objective, why it fails, and what would fix it.
 * `load.ts` chooses the parameter to raise, and `objective.ts` the condition. This file runs the search of `meanwhile
 * limit` within a budget that a page can afford. `use-limit.ts` holds its state, `limit-in-words.ts` phrases the
 * answer, and `where-it-breaks.tsx` shows it.
 * `why.tsx` shows the diagnosis and the remedies of `meanwhile explain --until` for the present setting, if it is a
 * system of parts. `in-node.ts` is for tests.
 * @module
 */
import { commandLine } from '../../../../analysis/command-line.ts'
import type { Executor } from '../../../../experiments/run/executor/executor.ts'
import type { Probe } from '../../../capacity/search/boundary.ts'
import type { Limit } from '../../../capacity/limit/find-limit.ts'
import { settingOfStudy } from '../../../../experiments/study/setting.ts'
import type { SingleRunStudy } from '../../../../experiments/study/run-settings/single-run.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Setting } from '../setting/setting.ts'
import { type Load, loadsOf } from './load.ts'
import { type Objective, usualObjective } from './objective.ts'

/** How far a load of a setting can go while an objective holds. */
export interface LimitQuestion {
  readonly setting: Setting
  readonly load: Load
  readonly objective: Objective
}

/** What a search has found. */
export interface LimitAnswer extends LimitQuestion {
  readonly limit: Limit
  /** Whether higher loads were left out because their runs are long. */
  readonly isCutShort: boolean
}

/** The question that is asked unless the reader chooses another; undefined where no load or no objective is evident. */
export function usualQuestion(setting: Setting): LimitQuestion | undefined {
  const [load] = loadsOf(setting)
  const objective = load && usualObjective(setting)
  return objective && { setting, load, objective }
}

/** Smallest step of the bisection, relative to the limit; the same as in `meanwhile limit`. */
const precision = 0.005
/** Replications of each load at first. */
const firstReplications = 5
/** What a page can afford: replications of one setting, and events of one round of a search, which take some seconds. */
const budget = { replications: 100, events: 1e7 }
/** Events of a run beyond which its load is not doubled again: about a second's work. */
const affordable = 1_000_000
/** The load is lowered by this factor at most: runs with hardly any request meet an objective by chance. */
const lowest = 32

/** The runs of a search: those of the setting. A drawing keeps its shortest window, since a page cannot afford to settle near saturation. */
export function studyOfSearch(study: Study, parameters: Record<string, string> = {}): SingleRunStudy {
  const { warmUp, horizon, windows, terminating, replications } = study.description
  const isShortest = study.model.system !== undefined && study.content.run?.atLeast !== undefined
  const window = isShortest &&
    (windows ?? terminating) === undefined && { warmUp: `${warmUp}s`, horizon: `${horizon}s` }
  return settingOfStudy(study, { parameters, replications: Math.min(firstReplications, replications), ...window })
}

/** Cancellation, progress and effort of a search. */
export interface SearchOptions {
  readonly signal?: AbortSignal
  /** Receives all loads that were tried so far. */
  readonly onProbes?: (probes: readonly Probe[]) => void
  /** Factor on the size of the runs that it may make. Default 1. */
  readonly effort?: number
}

/**
 * Searches for the highest load at which the objective holds, as `meanwhile limit` does, but only among loads whose runs are short.
 * @throws when a run fails, or the signal has stopped it
 */
export async function findBreakingPoint(
  question: LimitQuestion,
  executor: Executor,
  { signal, onProbes, effort = 1 }: SearchOptions = {},
): Promise<LimitAnswer> {
  const { setting, load, objective } = question
  // The first picture of a page needs neither estimates nor formulas.
  const { findLimit } = await import('../../../capacity/limit/find-limit.ts')
  const probes: Probe[] = []
  let isCutShort = false
  const asked = {
    vary: load.parameter,
    until: objective.until.text,
    smallest: false,
    precision,
    atMost: budget.replications,
  }
  const limit = await findLimit(studyOfSearch(setting.study), asked, {
    executor,
    signal,
    events: effort * budget.events,
    onProbe(probe) {
      probes.push(probe)
      onProbes?.([...probes])
    },
    isLast({ value, holds, test }) {
      if (value <= load.now) return value <= load.now / lowest
      isCutShort = holds && test.runs[0]!.events > effort * affordable
      return isCutShort
    },
  })
  return { ...question, limit, isCutShort }
}

/** The name of the model, if that and the options say everything about a setting. */
export const modelAlone = ({ study: { content } }: Setting): string | undefined =>
  (content.derive ?? content.calibrated ?? content.imported ?? content.run?.confidence ?? content.run?.pairs) ===
  undefined
    ? content.model
    : undefined

/** The command that makes the same search, with a larger budget; a system is read from the study file that the page saves. */
export function commandOf({ setting, load, objective }: LimitQuestion): string {
  const { model, values, description, statesWindow } = studyOfSearch(setting.study)
  const { warmUp, horizon, replications, seed } = description
  const set = Object.keys(setting.study.content.fix ?? {}).map(
    (name) => `${name}=${model.parameters[name]!.format(values[name]!)}`,
  )
  const options = [
    ['--vary', load.parameter, '--until', objective.until.text],
    set.flatMap((one) => ['--set', one]),
    statesWindow ? ['--warm-up', `${warmUp}s`, ...(horizon < Infinity ? ['--horizon', `${horizon}s`] : [])] : [],
    ['--replications', String(replications), '--seed', seed],
  ]
  return commandLine(['meanwhile', 'limit', modelAlone(setting) ?? 'study.yaml', ...options.flat()])
}

/** Equal for questions with the same answer: the present load does not matter, unless the answer is a factor of it. */
export function keyOf({ setting: { study }, load, objective }: LimitQuestion): string {
  const { name, system } = study.model
  const { [load.parameter]: now, ...others } = study.points[0]!
  // All else that a drawing says of its parts is among the values.
  const wiring = Object.entries(system?.parts ?? {}).map(([part, given]) => [
    part,
    Object.entries(given).filter(([key]) => !(`${part}.${key}` in study.model.parameters)),
  ])
  const start = load.kind === 'pattern' ? now : undefined
  return JSON.stringify([
    name,
    wiring,
    system?.zones?.names,
    system?.defaults,
    others,
    study.content.run,
    load.parameter,
    start,
    objective.until.text,
  ])
}
