import type { Executor } from '../../experiments/executor/executor.ts'
import { findLimit, type Limit, type Trial } from '../../experiments/limit/find-limit.ts'
import type { SingleRunStudy } from '../../experiments/study/single-run.ts'
import type { Study } from '../../experiments/study/study.ts'
import { getOrInsert } from '../../models/contract/maps.ts'
import type { Setting } from '../setting/setting.ts'
import { type Load, loadsOf } from './load.ts'
import type { Objective } from './objective.ts'
import { usualObjective } from './usual-objective.ts'

/** How far a load of a setting can go while an objective holds. */
export interface Question {
  readonly setting: Setting
  readonly load: Load
  readonly objective: Objective
}

/** What a search has found, with all its runs. */
export interface Answer extends Question {
  readonly limit: Limit
  readonly trials: readonly Trial[]
  /** Whether higher loads were left out because their runs are long. */
  readonly isCutShort: boolean
}

/** The question that is asked unless the reader chooses another; undefined where no load or no objective is evident. */
export function usualQuestion(setting: Setting): Question | undefined {
  const [load] = loadsOf(setting)
  const objective = load && usualObjective(setting)
  return objective && { setting, load, objective }
}

/** That of `meanwhile limit`. */
const precision = 0.005
/** More of them narrow the interval, but take more than a few seconds. */
const mostReplications = 5
/** Events of a run beyond which its load is not doubled again: about a second's work. */
const affordable = 1_000_000
/** The load is lowered by this factor at most: runs with hardly any request meet an objective by chance. */
const lowest = 32

/** The runs of a search: those of the setting, with the same window at every load. */
export function studyOfSearch(study: Study): SingleRunStudy {
  const { windows = {}, ...description } = study.description
  const { warmUp, horizon } = Object.values(windows)[0] ?? description
  const replications = Math.min(mostReplications, description.replications)
  return {
    ...study,
    description: { ...description, warmUp, horizon, replications },
    called: study.model.name,
    given: {},
    values: study.points[0]!,
  }
}

/** How a search is followed. */
export interface Following {
  readonly signal?: AbortSignal
  /** Receives all runs so far. */
  readonly onTrials?: (trials: readonly Trial[]) => void
  /** Factor on the size of the runs that it may make. Default 1. */
  readonly effort?: number
}

/**
 * Searches for the highest load at which the objective holds, as `meanwhile limit` does, but only among loads whose runs are short.
 * @throws when a run fails, or the signal has stopped it
 */
export async function findBreakingPoint(
  question: Question,
  executor: Executor,
  { signal, onTrials, effort = 1 }: Following = {},
): Promise<Answer> {
  const { setting, load, objective } = question
  const trials: Trial[] = []
  // The first run at a load decides for all replications, so that they search the same range.
  const tooLong = new Map<number, boolean>()
  const asked = { vary: load.parameter, until: objective.until, smallest: false, precision }
  const limit = await findLimit(studyOfSearch(setting.study), asked, executor, {
    signal,
    onRound(round) {
      for (const trial of round) trials.push(trial)
      onTrials?.([...trials])
    },
    isLast: ({ value, holds, record }) =>
      holds
        ? getOrInsert(tooLong, value, () => value > load.now && record.events > effort * affordable)
        : value <= load.now / lowest,
  })
  return { ...question, limit, trials, isCutShort: [...tooLong.values()].includes(true) }
}

const quoted = (word: string): string => (/^[\w./=%-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`)

/** The command that gives the same numbers; a system is read from the study file that the page saves. */
export function commandOf({ setting, load, objective }: Question): string {
  const { model, values, description } = studyOfSearch(setting.study)
  const { warmUp, horizon, replications, seed } = description
  const set = Object.keys(setting.content.fix ?? {}).map(
    (name) => `${name}=${model.parameters[name]!.format(values[name]!)}`,
  )
  const options = [
    ['--vary', load.parameter, '--until', objective.until.text],
    set.flatMap((one) => ['--set', one]),
    ['--warm-up', `${warmUp}s`, ...(horizon < Infinity ? ['--horizon', `${horizon}s`] : [])],
    ['--replications', String(replications), '--seed', seed],
  ]
  return ['meanwhile', 'limit', setting.content.model ?? 'study.yaml', ...options.flat()].map(quoted).join(' ')
}

/** Equal for questions with the same answer: the present load does not matter, unless the answer is a factor of it. */
export function keyOf({ setting: { study }, load, objective }: Question): string {
  const { name, system } = study.model
  const { [load.parameter]: now, ...others } = study.points[0]!
  // All else that a drawing says of its parts is among the values.
  const wiring = Object.entries(system?.parts ?? {}).map(([part, given]) => [
    part,
    Object.entries(given).filter(([key]) => !(`${part}.${key}` in study.model.parameters)),
  ])
  const start = load.kind === 'pattern' ? now : undefined
  return JSON.stringify([name, wiring, others, study.content.run, load.parameter, start, objective.until.text])
}
