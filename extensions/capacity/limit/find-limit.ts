/**
 * How far one parameter can go while an objective holds (`meanwhile limit`). The smallest integer, such as the fewest
 * servers, is the cheapest design with that number as its cost, and is found by `../search/search.ts`. Any other
 * limit is found by the bisection of `../search/boundary.ts`, which assumes that the objective holds on one side and
 * fails on the other. This file adds when to stop doubling or halving, and explains a limit that is undecided or
 * absent.
 * @module
 */
import { asNumber } from '../../../analysis/csv/cell-values.ts'
import { unendedRuns } from '../../../analysis/unended.ts'
import { timesPattern } from '../../../models/framework/parameters/arrivals/arrival-pattern.ts'
import { defaultAxis } from '../search/space.ts'
import { type BoundaryQuestion, findBoundary, type Probe } from '../search/boundary.ts'
import { codeWarnings } from '../../../experiments/run/executor/executor.ts'
import { runSteps } from '../search/find-cheapest.ts'
import { parametersOrReason, criterionOf, type CriterionOptions, questionAlongAxes } from '../search/question.ts'
import { Search } from '../search/search.ts'
import { type Criterion, fewestForAnswer, type SequentialTest, type Steps } from '../search/sequential-test.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import type { StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import type { Model } from '../../../models/framework/model/declaration.ts'
import type { Overload } from '../../../models/framework/model/load.ts'
import { describeOverload } from '../../../models/framework/systems/capacity/tell-overload.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { unlimitedServices } from '../search/services.ts'
import { limitingLinks } from './limiting-links.ts'
import { loadFactor } from './load-factor.ts'
import type { Objective } from '../search/objective.ts'
import { leftOut } from '../../../analysis/judge.ts'
import { roundedPercent } from '../../../models/framework/values/numbers.ts'

export interface LimitQuestion extends CriterionOptions {
  /**
   * Name of the parameter: a real, an integer, a constant distribution, or a pattern of arrivals, of which a factor is
   * searched. In a system without such a parameter, `load` is a factor on all clients.
   */
  readonly vary: string
  /** Whether the objective holds above the limit and not below it, as for a number of servers. */
  readonly smallest: boolean
  /** Smallest step of the bisection, relative to the limit. */
  readonly precision: number
}

/** Where the objective stops holding: a value of the parameter, or a factor on its arrival pattern. */
export interface Limit {
  /** `none`: the objective is shown to hold, or to fail, wherever it was tried. */
  readonly verdict: 'found' | 'undecided' | 'none'
  /** The estimate; NaN without one. */
  readonly mean: number
  /** Its distance to the farther of `holdsAt` and `failsAt`; of a whole number, to the farthest that is undecided. */
  readonly halfWidth: number
  /** The values next to the limit that are shown to meet the objective, and to miss it. */
  readonly holdsAt?: number
  readonly failsAt?: number
  /** The tolerance around each threshold, or `none`. */
  readonly within: string
  /** For each of the first replications, ten at most, the farthest value tried at which its own run meets the objective. */
  readonly each: readonly (number | undefined)[]
  /** Replications of the value that is shown to hold, or else of the value with the most replications. */
  readonly replications: number
  readonly runs: number
  /** Why it is undecided and what would decide it, and whatever else limits the answer; a sentence each. */
  readonly doubts: readonly string[]
  /** If it is undecided: the first doubt, without its advice for the command line. */
  readonly reason?: string
  /** Present if no value meets the objective: the known bottlenecks, one sentence each. */
  readonly limitedBy?: readonly string[]
  /** Present if links of a network are busy or overloaded where the objective fails: what is known of each. */
  readonly links?: readonly string[]
  /** The values that count, from the side that holds to the side that fails. */
  readonly probes: readonly Probe[]
}

/** How a search is run, followed and bounded. */
export interface LimitOptions
  extends Omit<StudyOptions, 'sampler'>, Partial<Pick<BoundaryQuestion, 'onProbe' | 'isLast' | 'events'>> {}

const overloadedAtLimit =
  'Beyond the limit the model has no steady state. That counts as a failure, even if the metrics of the objective are not affected.'

/** Events of a round of the bisection, unless `atMost` is given: a few minutes. */
const eventsOfRound = 1e9
/** Events of a run beyond which a load that holds is not doubled again. */
const eventsOfRun = 2e7
/** Events of a run below which a load is not halved again. */
const fewestEvents = 10
/** Steps without effect on a failing objective after which the search gives up. */
const maxStepsFailing = 3
/** The same for an objective that holds. */
const maxStepsHolding = 12

/** @throws when the objective cannot be used, a run fails, or the signal has stopped the search */
export async function findLimit(study: SingleRunStudy, question: LimitQuestion, options: LimitOptions): Promise<Limit> {
  const isWhole = study.model.parameters[question.vary]?.kind === 'integer'
  // A real-valued limit gets no tolerance by default: its interval shows where the threshold itself is crossed.
  const within = question.within ?? (isWhole ? undefined : 'none')
  const criterion = criterionOf(study, { ...question, within })
  const steps =
    isWhole && question.smallest
      ? findFewest(study, criterion, question)
      : findByBisection(study, criterion, question, options)
  const { results, total: runs } = await runSteps(criterion, [steps], options)
  options.signal?.throwIfAborted()
  const { isDecided, good, bad, probes } = results[0]!
  const { objective } = criterion
  // Where lower bounds cross the threshold says nothing of the limit.
  const mean = !isDecided && probes.some((probe) => seemsToHold(probe, objective)) ? NaN : results[0]!.mean
  const open = probes.filter(({ test }) => test.verdict === 'open' || test.verdict === 'undecided')
  const hasNoLimit = Number.isNaN(mean) && (probes[0]?.test.fails === true || probes.at(-1)?.test.verdict === 'meets')
  const ends = isWhole ? [good, ...open] : [good, bad]
  const meetsIn = ({ test }: Probe, i: number): boolean =>
    i < test.runs.length && objective.excessOf(test.means(i, i + 1)) <= 0
  const why = isDecided || hasNoLimit ? undefined : whyUndecided(open, good !== undefined, bad !== undefined)
  const doubts = [
    ...(why === undefined ? [] : [why.join(' ')]),
    ...(good?.test.caveats ?? []),
    ...(bad === undefined ? [] : failuresAt(bad.test, objective)),
    ...(bad?.test.verdict === 'overloaded' && study.model.system === undefined ? [overloadedAtLimit] : []),
    ...codeWarnings((good ?? probes[0])?.test.runs ?? []),
    ...unlimitedServices(study.model, study.values, objective),
    ...(good?.test.runs[0]?.remarks ?? [])
      .filter(({ kind, subject }) => kind === 'censored' && !objective.dependsOn(subject))
      .slice(0, 1)
      .map(({ subject }) => `At that value ${subject} does not keep up, which the objective does not ask for.`),
  ]
  const varied = { name: question.vary, unit: study.model.parameters[question.vary]?.unit ?? '' }
  const links = good === undefined ? [] : limitingLinks(probes, varied)
  return {
    verdict: isDecided ? 'found' : hasNoLimit ? 'none' : 'undecided',
    mean,
    halfWidth: ends.reduce((most, end) => Math.max(most, Math.abs((end?.value ?? NaN) - mean)), 0),
    ...(good && { holdsAt: good.value }),
    ...(bad && { failsAt: bad.value }),
    within: objective.within,
    each: Array.from({ length: Math.min(fewestForAnswer, study.description.replications) }, (_, i) =>
      Number.isNaN(mean) ? undefined : probes.findLast((probe) => meetsIn(probe, i))?.value,
    ),
    replications: good?.test.runs.length ?? probes.reduce((most, { test }) => Math.max(most, test.runs.length), 0),
    runs,
    doubts,
    ...(why && { reason: why[0] }),
    ...(hasNoLimit && good === undefined && { limitedBy: bottleneckTexts(study.model, probes[0]!.test, objective) }),
    ...(links.length > 0 && { links }),
    probes,
  }
}

/** Whether a value meets the objective only by estimates of times that had not ended. */
const seemsToHold = ({ holds, test }: Probe, { metrics }: Objective): boolean =>
  holds && test.verdict !== 'meets' && metrics.some((metric) => unendedRuns(metric, metrics, test.runs).length > 0)

/**
 * The first of some changes that makes a setting meet an objective, assuming that all later ones do too.
 * @returns its index, and whether that is shown or only estimated; undefined if none seems to
 * @throws when the objective cannot be used, or the signal has stopped the search
 */
export async function findFirst(
  study: SingleRunStudy,
  changes: readonly Assignment[],
  words: CriterionOptions,
  options: LimitOptions & { readonly events: number },
): Promise<{ index: number; isShown: boolean } | undefined> {
  const criterion = criterionOf(study, words)
  const all = changes.map((change) => parametersOrReason(() => study.at(change).values))
  const start = all.findLastIndex((values) => typeof values === 'object') + 1
  if (start === 0) return undefined
  const steps = findBoundary({
    ...criterion,
    start,
    holdsAbove: true,
    isWhole: true,
    parametersAt: (number) => all[number - 1] ?? 'There is no such change.',
    precision: 0,
    replications: study.description.replications,
    events: options.events,
    isLast: ({ value, holds }) => value === start && !holds,
  })
  const { results } = await runSteps(criterion, [steps], options)
  options.signal?.throwIfAborted()
  const { good, probes } = results[0]!
  const first = good ?? probes.findLast((_, i) => probes.slice(0, i + 1).every(({ holds }) => holds))
  return first && { index: first.value - 1, isShown: good !== undefined }
}

/** Says that failures count against an objective on latency, where they matter. */
function failuresAt(test: SequentialTest, objective: Objective): string[] {
  const [late] = objective.lateSharesIn(test.runs)
  if (late === undefined) return []
  const { success, failure } = late.latency
  return test
    .figures()
    .flatMap(({ metric, flags = [] }) => leftOut({ metric, flags }))
    .slice(0, 1)
    .map(
      (text) =>
        `Where the objective is missed, ${text}. They count as too slow unless it also limits ${success ?? failure}.`,
    )
}

function whyUndecided(open: readonly Probe[], hasGood: boolean, hasBad: boolean): [reason: string, remedy?: string] {
  const side = hasGood && hasBad ? open : open.filter(({ holds }) => holds !== hasGood)
  const needs = ({ test }: Probe): number => test.looked?.judgement.needed ?? Number.MAX_VALUE
  const [easiest] = (side.length > 0 ? side : open).toSorted((a, b) => needs(a) - needs(b))
  const what =
    hasGood && hasBad
      ? 'Values next to the limit are undecided'
      : `No value is shown to ${hasGood ? 'miss' : 'meet'} the objective`
  return easiest === undefined ? [`${what}.`] : [`${what}: ${easiest.test.reason}.`, easiest.test.remedy]
}

interface SearchResult {
  readonly isDecided: boolean
  readonly mean: number
  readonly good: Probe | undefined
  readonly bad: Probe | undefined
  readonly probes: readonly Probe[]
}

function* findFewest(study: SingleRunStudy, criterion: Criterion, { vary }: LimitQuestion): Steps<SearchResult> {
  const axis = defaultAxis(vary, study.model.parameters[vary]!, study.values[vary]!)
  const question = questionAlongAxes(study, criterion, vary, [axis])
  const search = new Search(question, question.spaces[0]!)
  yield* search.run()
  const { answer, evidence, leftOpen } = search
  const failed = leftOpen.find(({ verdict }) => verdict === 'error')
  if (failed !== undefined) throw new Error(failed.reason)
  const probes = search.trials
    .filter((trial) => trial === answer || trial.fails || leftOpen.includes(trial))
    .map((test) => ({ value: test.cost, test, holds: test === answer || evidence.excess(test) <= 0 }))
    .sort((a, b) => b.value - a.value)
  const good = probes.find(({ test }) => test === answer)
  const bad = probes.find(({ test, value }) => test.fails && value < (answer?.cost ?? Infinity))
  return { isDecided: search.isSettled, mean: answer?.cost ?? NaN, good, bad, probes }
}

function* findByBisection(
  study: SingleRunStudy,
  criterion: Criterion,
  { vary, smallest, precision, atMost }: LimitQuestion,
  { onProbe, isLast, events = atMost === undefined ? eventsOfRound : Infinity }: LimitOptions,
): Steps<SearchResult> {
  const { model, description } = study
  const given = asNumber(study.values[vary])
  const start = typeof given === 'string' ? 1 : Number(given ?? 1)
  const changeAt =
    given === undefined
      ? loadFactor(study)
      : (value: number): Assignment => ({
          [vary]: typeof given === 'string' ? timesPattern(value, given) : value,
        })
  const isHopeless = (probes: readonly Probe[]): boolean =>
    probes.length > maxStepsFailing &&
    probes.every(
      ({ holds, test }, i) =>
        !holds && test.fails && (i === 0 || changesNothing(model, probes[0]!.test, test, criterion.objective)),
    )
  /**
   * Whether the objective still holds, unchanged, after many steps. Fewer steps suffice if a part that it does not
   * depend on has a backlog, because the runs then get slower with every doubling.
   */
  const isIneffective = (probes: readonly Probe[]): boolean => {
    const hasBacklog = probes.at(-1)!.test.runs[0]?.remarks?.some(({ kind }) => kind === 'censored') === true
    const steps = hasBacklog ? maxStepsFailing : maxStepsHolding
    const last = probes.slice(-steps - 1)
    const [first, ...others] = last.map(({ test }) => criterion.objective.excessOf(test.means()))
    const isSame = (excess: number): boolean => Math.abs(excess - first!) <= (hasBacklog ? 0.05 : 0)
    return last.length > steps && last.every(({ test }) => test.verdict === 'meets') && others.every(isSame)
  }
  const { estimate: mean, ...found } = yield* findBoundary({
    ...criterion,
    start,
    holdsAbove: smallest,
    isWhole: model.parameters[vary]?.kind === 'integer',
    parametersAt: (value) => parametersOrReason(() => study.at(changeAt(value)).values),
    precision,
    replications: description.replications,
    events,
    onProbe,
    isLast: (probe, before) =>
      isLast?.(probe, before) === true ||
      // So few requests show nothing.
      (!smallest && probe.value < start && (probe.test.runs[0]?.events ?? Infinity) < fewestEvents) ||
      (probe.holds && (probe.test.runs[0]?.events ?? 0) > eventsOfRun && probe.test.verdict === 'meets') ||
      isIneffective([...before, probe]) ||
      isHopeless([...before, probe].slice(-maxStepsFailing - 1)),
  })
  // The runs just beyond the limit show what gives way.
  const beyond = found.probes.find(({ holds, test }) => !holds && test.runs.length > 0)
  if (beyond !== undefined) yield* beyond.test.complete()
  return { ...found, mean }
}

/** Relative change of a metric that may be chance. */
const noiseShare = 0.05

/**
 * Whether a parameter changed neither the metrics nor the predicted load of any part. The metrics alone do not tell:
 * they barely change while capacity is far too low.
 */
function changesNothing(model: Model, before: SequentialTest, after: SequentialTest, objective: Objective): boolean {
  const loads = (test: SequentialTest): string =>
    JSON.stringify([
      test.overload?.loads,
      overloadsOf(model, test, objective).map(({ part, comes, does }) => [part, comes / does]),
    ])
  const [a = 0, b = 0] = [before, after].map((test) => 1 + objective.excessOf(test.means()))
  const later = after.figures()
  const isInside = before.figures().every(({ low, high }, i) => low <= later[i]!.estimate && later[i]!.estimate <= high)
  const isSame = isInside || a === b || Math.abs(a - b) <= noiseShare * Math.min(a, b)
  const isUnexplained = model.system === undefined && after.verdict === 'overloaded' && after.overload === undefined
  return isSame && !isUnexplained && loads(before) === loads(after)
}

function overloadsOf(model: Model, { point, window }: SequentialTest, objective: Objective): Overload[] {
  const all = model.overloads?.(resolvedPoint(model, point!.parameters), window.horizon) ?? []
  return all.filter(({ part }) => objective.dependsOn(part))
}

/** Fraction of rejected calls above which a part is reported. */
const minRejectedShare = 0.01

/** The bottlenecks of a setting, a sentence each: parts predicted or seen to be overloaded, else those that reject. */
function bottleneckTexts(model: Model, test: SequentialTest, objective: Objective): string[] {
  const known = overloadsOf(model, test, objective)
  if (known.length > 0) return known.map((one) => describeOverload(one, test.point!.parameters))
  const { responses = {}, remarks = [] } = test.runs[0] ?? {}
  const seen = remarks.filter(
    ({ kind, subject }) => (kind === 'censored' || kind === 'overloaded') && objective.dependsOn(subject),
  )
  if (seen.length > 0) return seen.map(({ text }) => text)
  return Object.keys(model.system?.parts ?? {}).flatMap((part) => {
    const refused = responses[`${part}.refused`] ?? 0
    return refused > minRejectedShare && objective.dependsOn(part)
      ? [`${part} rejects ${roundedPercent(refused)} of its calls.`]
      : []
  })
}
