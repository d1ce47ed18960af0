/**
 * A capacity plan for a system of parts under a planned load, in these steps:
 * 1. `scenario.ts` puts the study under that load, which `load.ts` reads and places in time.
 * 2. `saturation.ts` orders the parts by the load at which they saturate, from the traffic equations alone.
 * 3. `sizing.ts` finds the cheapest values of the size parameters (`size-parameters.ts`) that meet the objective.
 * 4. This file finds their headroom: the highest load at which they still meet it.
 * 5. If the load ends and the current sizes fail, `retries.ts` compares the recovery under several retry settings.
 *
 * Whether sizes meet the objective is always decided by the sequential test of `../search/`. Sizes are only raised,
 * never lowered. The result as plain data is in `plan-answer.ts`; `comparison.ts` makes its chart and study file.
 * @module
 */
import { sizeText } from '../../../models/framework/systems/capacity/tell-overload.ts'
import { unlimitedServices } from '../search/services.ts'
import { list } from '../../../analysis/words.ts'
import { formatQuantity } from '../../../models/framework/values/quantity.ts'
import { findBoundary } from '../search/boundary.ts'
import { codeWarnings } from '../../../experiments/run/executor/executor.ts'
import { runSteps } from '../search/find-cheapest.ts'
import type { Objective } from '../search/objective.ts'
import { parametersOrReason, criterionOf, type CriterionOptions } from '../search/question.ts'
import { fewestForAnswer, type Steps } from '../search/sequential-test.ts'
import { calibrationDoubts, upperBound } from '../../../experiments/study/calibrated.ts'
import { hiddenWaits, unseenLimits } from '../../../experiments/study/imported.ts'
import type { StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import { partLimitsOf } from './saturation.ts'
import { sizeParametersOf } from './size-parameters.ts'
import type { PlanAnswer, Sizes, SizesAnswer } from './plan-answer.ts'
import { compareRetries, NoSeries, type RetryOutcome } from './retries.ts'
import { type Scenario, underLoad } from './scenario.ts'
import { findSizes, type Sizing, type SizingQuestion, type Candidate } from './sizing.ts'
import { drawComparison, comparisonSeries } from './comparison.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** What a plan is asked for. The objective is to hold over the time of the load. */
export interface PlanOptions extends CriterionOptions, Omit<StudyOptions, 'sampler'> {
  /** What one more of a size costs, by parameter; default: the slots that it adds. */
  readonly prices?: Sizes
  /** Whether the chart of success over time is drawn. */
  readonly draws?: boolean
  /** Called at the start of each step. */
  readonly onStep?: ((step: string) => void) | undefined
  /** Called with the answer, before headroom and recovery are simulated. */
  readonly onAnswer?: ((answer: SizedPlan) => void) | undefined
}

/** The load at which sizes stop being enough, as a multiple of the usual one. */
export interface Headroom {
  /** The highest load that is shown to be met, and the lowest that is shown to be missed; Infinity where none is. */
  readonly holdsAt: number
  readonly failsAt: number
}

/** What breaks first, and what would be enough. */
export interface SizedPlan extends Sizing, Pick<PlanAnswer, 'verdict' | 'doubts' | 'limits'> {
  readonly scenario: Scenario
  readonly objective: Objective
  readonly confidence: number
  /** Why its runs, or the measurements behind a calibrated study, do not support it; these are the first of its doubts. */
  readonly unsupported: readonly string[]
  /** Beyond the load of an imported study: which limits it covers. This is one of its doubts too. */
  readonly bound: string | undefined
}

/** The same with headroom and recovery. The headroom may add a doubt. */
export interface Plan extends SizedPlan, Pick<PlanAnswer, 'runs'> {
  /** The headroom of the cheapest sizes; absent where the measurements do not reach that far. */
  readonly margin?: Headroom
  /** Recovery with the current sizes; empty unless the load ends and they fail under it. */
  readonly retries: readonly RetryOutcome[]
  /** Duration of the load in the runs for `retries`, s. */
  readonly retriesUnder: number
  /** SVG of success over time; present when it was asked for. */
  readonly chart?: string
  /** Why it could not be drawn. */
  readonly noChart?: string
}

/** Requests of a run that compares retry settings, from the start of the load. */
const retryRunRequests = 60_000

/**
 * Finds which part saturates first under a load, which sizes are enough, and how retry settings affect recovery.
 * @throws when the objective or a price cannot be used, a run fails, or the signal has stopped it
 */
export async function plan(scenario: Scenario, options: PlanOptions): Promise<Plan> {
  const { setting, load, usualRate, study } = scenario
  const { onStep = () => {} } = options
  const criterion = criterionOf(setting, options, { drainsQueues: true })
  const { objective, confidence } = criterion
  const sizes = sizeParametersOf(scenario, options.prices).filter(({ part }) => objective.dependsOn(part))
  const limits = partLimitsOf(scenario).filter(({ part }) => objective.dependsOn(part))
  const question: SizingQuestion = { scenario, criterion, sizes, limits }
  // The backlog at a CPU or a pool of a service is not measured, so it cannot be extrapolated from a shorter load.
  const hasCpu = Object.keys(study.model.metrics).some((name) => name.endsWith('.cpuUsage'))
  const retriesUnder = Math.min(
    load.until - load.at,
    hasCpu ? Infinity : retryRunRequests / ((usualRate ?? 0) * load.by),
  )
  function* steps() {
    const sizing = yield* findSizes(question, onStep)
    const [cheapest] = sizing.enough
    const { parameters } = (cheapest ?? sizing.now).test.point!
    const unsupported = [...calibrationDoubts(study, parameters), ...scenario.missedPeaks]
    if (study.content.imported !== undefined && sizing.ample?.test.fails === true) unsupported.push(hiddenWaits)
    const isSupported = ({ test }: Candidate): boolean => calibrationDoubts(study, test.point!.parameters).length === 0
    const bound = upperBound(study, setting.values)
    const doubtsWith = (margin?: Headroom): string[] => [
      ...unsupported,
      ...doubtsOf(sizing, scenario, margin),
      ...(hasCpu ? partLimitsOf(scenario) : []).flatMap(({ part, fullAt }) =>
        fullAt < load.by && !objective.dependsOn(part)
          ? `${part} is overloaded under this load, but the objective does not depend on it.`
          : [],
      ),
      ...(study.content.imported ? [bound ?? unseenLimits] : unlimitedServices(study.model, setting.values, objective)),
    ]
    const isOpen = unsupported.length > 0 || sizing.undecided.length > 0 || sizing.stoppedAt !== undefined
    const verdict = isOpen ? 'undecided' : cheapest === undefined ? 'none' : 'enough'
    const answer: SizedPlan = {
      scenario,
      objective,
      confidence,
      limits,
      ...sizing,
      enough: sizing.enough.filter((one) => one === cheapest || unsupported.length > 0 || isSupported(one)),
      unsupported,
      bound,
      verdict,
      doubts: doubtsWith(),
    }
    options.onAnswer?.(answer)
    if (cheapest !== undefined && unsupported.length === 0) onStep('Finding the highest sustainable load')
    const margin =
      cheapest !== undefined && unsupported.length === 0 ? yield* findHeadroom(question, cheapest) : undefined
    const needsRecovery = load.ends && sizing.now.test.fails
    if (needsRecovery) onStep('Simulating recovery after the load')
    const retries = needsRecovery ? yield* compareRetries(scenario, retriesUnder) : []
    const found = { ...answer, ...(margin && { margin, doubts: doubtsWith(margin) }), retries, retriesUnder }
    if (options.draws !== true) return { found }
    onStep('Simulating the time series for the chart')
    try {
      return { found, series: yield* comparisonSeries(found) }
    } catch (problem) {
      // An overloaded system may run out of memory before the load ends: the answer is valid without a chart.
      if (!(problem instanceof NoSeries)) throw problem
      return { found: { ...found, noChart: problem.message } }
    }
  }
  const { results, total: runs } = await runSteps(criterion, [steps()], options)
  options.signal?.throwIfAborted()
  const { found, series } = results[0]!
  return { ...found, ...(series && { chart: await drawComparison(found, series) }), runs }
}

/** `web.servers=8 db.copies=3`; empty for the current sizes. */
export const sizesText = ({ sizes }: Candidate): string =>
  Object.entries(sizes)
    .map(([name, value]) => `${name}=${sizeText(name, value)}`)
    .join(' ')

function doubtsOf(sizing: Sizing, scenario: Scenario, margin?: Headroom): string[] {
  const { study, usual, setting, load, leftOut } = scenario
  const { enough, undecided, stoppedAt } = sizing
  const [cheapest] = enough
  const [open] = undecided
  const time = (seconds: number): string => formatQuantity(seconds, 's')
  const atMargin = margin && setting.at({ ...cheapest!.sizes, ...underLoad(scenario, margin.holdsAt) })
  const derived = sizeParametersOf(scenario).filter(
    ({ parameter }) => setting.values[parameter] !== usual.values[parameter],
  )
  return [
    ...derived.map(
      ({ parameter }) =>
        `The study derives ${parameter} from the load, so the current sizes have ${setting.values[parameter]} of them in place of ${usual.values[parameter]}. To keep it: --set ${parameter}=${usual.values[parameter]}.`,
    ),
    ...(load.by === 1 ? [] : derivedFromRate(scenario)).map(
      (name) =>
        `${name} is derived from the usual rate, and keeps that value under the planned load. To derive it again, give the rate with --set in place of --load.`,
    ),
    ...leftOut.map(
      ({ kind, parts, at = 0 }) =>
        `The ${kind} fault of ${list(parts)} at ${time(at)} is left out: the plan covers only the load, from ${time(load.at)} to ${time(load.until)}. ${kind === 'load' ? 'To include it, give a longer --horizon' : 'Move the fault into that time, or omit --for'}.`,
    ),
    ...(open === undefined
      ? []
      : [
          `It is undecided whether ${sizesText(open) || 'the current sizes'} would do: ${open.test.reason}. ${open.test.remedy}`,
        ]),
    ...(stoppedAt === undefined || open !== undefined
      ? []
      : [
          `The search reached its limit, and sizes that cost ${stoppedAt} or more are not ruled out. Enlarge some parts with --set first.`,
        ]),
    ...(cheapest?.test.caveats ?? []),
    ...codeWarnings((cheapest ?? sizing.now).test.runs),
    ...(atMargin && calibrationDoubts(study, atMargin.values).length > 0
      ? [
          `The headroom lies beyond what was measured${study.content.calibrated ? ' for the calibration' : ''}, and holds for the model alone.`,
        ]
      : []),
  ]
}

/** Parameters that the study derives from a client rate. A load multiplies the arrivals, and leaves these unchanged. */
function derivedFromRate({ study, usual, clients }: Scenario): string[] {
  const derived = Object.entries(study.content.derive ?? {})
  const rates = clients.map((part) => keyOf(part, 'open-clients.rate')).filter((name) => name in usual.values)
  return derived.flatMap(([name, text]) => (rates.some((rate) => JSON.stringify(text).includes(rate)) ? name : []))
}

/** How closely the headroom is searched, the highest multiple of the planned load that is tried, and the usual limit on replications. */
const headroomSearch = { precision: 0.03, highest: 16, replications: 30 }

function* findHeadroom({ scenario, criterion }: SizingQuestion, { sizes, test }: Candidate): Steps<Headroom> {
  const { setting, load } = scenario
  // Beyond the load that saturates a part there is no steady state, and runs are slow.
  const first = partLimitsOf(scenario, sizes).find(({ part }) => criterion.objective.dependsOn(part))
  // A success rate without any failure is shown by the number of requests alone, however far the load is from its limit.
  const hasNoFailure = criterion.objective.metrics.some(
    ({ name, kind }) => kind === 'success' && test.means()?.[name] === 1,
  )
  const toShowNoFailure = hasNoFailure && test.runs.length > fewestForAnswer ? test.runs.length : 0
  const { good, bad } = yield* findBoundary({
    ...criterion,
    keepsLength: true,
    precision: headroomSearch.precision,
    // One round is enough: what it leaves undecided lies between the two loads that are reported.
    events: 0,
    start: load.by,
    stride: Math.min(2, Math.max(1.1, (first?.fullAt ?? Infinity) / load.by)),
    holdsAbove: false,
    isWhole: false,
    parametersAt: (by) => parametersOrReason(() => setting.at({ ...sizes, ...underLoad(scenario, by) }).values),
    replications: Math.max(toShowNoFailure, Math.min(headroomSearch.replications, Math.ceil(test.runs.length / 2))),
    isLast: ({ value }) => value >= headroomSearch.highest * load.by,
    known: { value: load.by, test, holds: true },
  })
  return { holdsAt: good?.value ?? load.by, failsAt: bad?.value ?? Infinity }
}

/** A plan as plain data, which JSON represents without loss. */
export function answerOf(plan: Plan): PlanAnswer {
  const { verdict, doubts, scenario, objective, limits, full, now, ample, tooFew, enough, margin, retries, runs } = plan
  const { load, scaled } = scenario
  return {
    verdict,
    doubts,
    until: objective.expression.text,
    load: { by: load.by, from: load.at, until: load.until, scaled },
    limits,
    full,
    now: triedAnswer(now),
    enough: enough.map(triedAnswer),
    ...(tooFew && { tooFew: triedAnswer(tooFew) }),
    ...(ample && { ample: triedAnswer(ample) }),
    ...(margin && { margin: { ...margin, failsAt: margin.failsAt < Infinity ? margin.failsAt : 'none' } }),
    retries: retries.map(({ set, recovers, isWorkedOut }) => ({
      set,
      recovers: recovers < Infinity ? recovers : 'never',
      isWorkedOut,
    })),
    runs,
  }
}

function triedAnswer({ sizes, cost, test }: Candidate): SizesAnswer {
  const metrics = Object.fromEntries(test.figures().map(({ metric, ...figure }) => [metric, figure]))
  const verdict = test.verdict === 'meets' ? 'holds' : test.fails ? 'fails' : 'undecided'
  const { warmUp, horizon } = test.window
  return { sizes, cost, holds: verdict === 'holds', verdict, metrics, measured: { warmUp, horizon } }
}
