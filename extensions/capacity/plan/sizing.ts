/**
 * The cheapest sizes that meet an objective under the planned load. It is the search of `best --minimise`, over sizes from their present
 * values up, with the added capacity or its price as the cost. A size is a parameter that sets the capacity of a part:
 * its servers, connections or copies. Ample sizes are so large that nothing queues: if they fail, the search is
 * skipped, unless the study derives other parameters from them.
 */
import { bottlenecks } from '../../../models/framework/systems/capacity/bottleneck.ts'
import { flowGraph } from '../../../models/framework/systems/capacity/flow.ts'
import { mostCpu } from '../../../models/framework/systems/capacity/overload.ts'
import { sizeText } from '../../../models/framework/systems/capacity/tell-overload.ts'
import { partsOf } from '../../../models/framework/systems/parts/system-parts.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { type Axis, defaultRange } from '../search/space.ts'
import { parametersOrReason, questionAlongAxes } from '../search/question.ts'
import { cpuAxis, isCpuLimit } from '../search/services.ts'
import { Search } from '../search/search.ts'
import { type Criterion, SequentialTest, type Steps } from '../search/sequential-test.ts'
import type { Trial } from '../search/evidence.ts'
import { costOf, costText, slotsOf, type SizeParameter, singleSizeChanges, withUpperBounds } from './size-parameters.ts'
import type { PartLimit, Sizes } from './plan-answer.ts'
import { faultsValue, type Scenario } from './scenario.ts'

/** What the search for sizes is given. */
export interface SizingQuestion {
  readonly scenario: Scenario
  readonly criterion: Criterion
  /** The size parameters of the parts that the objective depends on. */
  readonly sizes: readonly SizeParameter[]
  readonly limits: readonly PartLimit[]
}

/** A set of sizes and its test. */
export interface Candidate {
  /** The sizes that differ from the present sizes; empty: the system as it is. */
  readonly sizes: Sizes
  /** By price, or in added slots. */
  readonly cost: number
  readonly test: SequentialTest
}

export interface Sizing {
  /** The system as it is. */
  readonly now: Candidate
  /** Bottlenecks that keep it from meeting the objective. */
  readonly full: readonly string[]
  /** If it misses the objective: the result with enough capacity to avoid all queueing. */
  readonly ample?: Candidate
  /** The fraction of calls that each part rejects even then, by part. */
  readonly refuses?: Readonly<Record<string, number>>
  /** Whether the ample sizes seem enough once the faults other than the load are removed. */
  readonly failsByFaults?: boolean
  /** The most expensive sizes that cost less than the answer and are shown to miss the objective. */
  readonly tooFew?: Candidate | undefined
  /** Sizes that are shown to be enough, the cheapest first. */
  readonly enough: readonly Candidate[]
  /** Sizes that might be enough and cost less, but are undecided. */
  readonly undecided: readonly Candidate[]
  /** The parameters that were searched, if any. */
  readonly searched?: readonly string[]
  /** Present if the search ended at its limit: nothing is ruled out from this cost on. */
  readonly stoppedAt?: number | undefined
}

/** The share of the probability of error for each test outside the search. */
const sideTestShare = 0.1
/** Factor on a part's capacity, or on the planned load, that leaves the part idle. */
const ampleFactor = 16
/** Number of parts whose sizes are searched, unless more are overloaded or these are not enough. */
const partsSearched = 4

/**
 * Tests the current sizes, then ample ones, and then searches between them.
 * @param onStep receives a description of each step, for the user
 */
export function* findSizes(question: SizingQuestion, onStep: (step: string) => void): Steps<Sizing> {
  const { criterion, sizes } = question
  onStep('Simulating the current sizes')
  const current = candidateOf(question, {})
  yield* current.test.sample(3)
  const full = bottleneckParts(question, current.test)
  const all = [...new Set(sizes.map(({ part }) => part))]
  let parts = likeliestParts(question, current.test, full)
  if (parts.length < all.length && !(yield* seemsEnough(question, current))) {
    if (!(yield* seemsEnough(question, candidateOf(question, ampleSizes(question, parts))))) parts = all
  }
  const searched = sizes.filter(({ part, isDerived }) => parts.includes(part) && !isDerived)
  const ceilings = raisedCeilings(question)
  const search = searched.length === 0 ? undefined : searchOf(question, searched, ceilings)
  // One test decides the current sizes, whether or not a search follows.
  const first = Object.keys(ceilings).length === 0 ? search?.evidence.at(searched.map(() => 0)) : undefined
  const now = first === undefined ? current : { ...current, test: first }
  yield* decideOrThrow(now.test)
  if (now.test.verdict === 'meets') return { now, full: [], enough: [now], undecided: [] }
  yield* now.test.sample(3)
  onStep('Checking whether any size is enough')
  let ample = candidateOf(question, { ...ceilings, ...ampleSizes(question, all) })
  // More copies may help where more CPU does not: a fault then takes a smaller share of them. On a network they add links.
  if (
    sizes.some(({ isCpuBound, addsHosts }) => isCpuBound === true || addsHosts === true) &&
    !(yield* seemsEnough(question, ample))
  )
    ample = candidateOf(question, { ...ceilings, ...ampleSizes(question, all, true) })
  const open = (some: readonly Candidate[]): Candidate[] => some.filter(({ test }) => test.verdict === 'undecided')
  const isUpperBound = search === undefined || changesOnlySizes(question, ample)
  if (isUpperBound && (search === undefined || !(yield* seemsEnough(question, ample)))) yield* decideOrThrow(ample.test)
  yield* ample.test.complete()
  if (isUpperBound && ample.test.fails) {
    const failsByFaults = yield* holdsWithoutFaults(question, ample)
    return { now, full, ample, refuses: rejectedShares(ample.test), failsByFaults, enough: [], undecided: [] }
  }
  if (search === undefined || ample.test.verdict === 'undecided')
    return { now, full, ample, enough: [], undecided: open([now, ample]) }
  onStep('Searching for sufficient sizes')
  yield* search.run()
  const failed = search.leftOpen.find(({ verdict }) => verdict === 'error')
  if (failed !== undefined) throw new Error(failed.reason)
  const ofTrial = (test: Trial): Candidate => ({ ...changeTo(question, test), test })
  const { answer, stoppedAt } = search
  const fewer = answer === undefined ? [] : yield* fewerCopies(question, ofTrial(answer))
  const cheapest = fewer.findLast(({ test }) => test.isConfirmed) ?? (answer && ofTrial(answer))
  const enough = cheapest === undefined ? [] : [cheapest, ...(yield* equivalentSizes(question, cheapest))]
  // The search gives free sizes a tiny price, which orders those of equal cost.
  const cheaper = search.trials
    .filter(({ cost }) => cost > 0 && cost < (answer?.cost ?? 0))
    .sort((a, b) => b.cost - a.cost)
  const [tooFew] = [...cheaper.map(ofTrial), ...fewer]
    .filter(({ test, cost }) => test.fails && test.runs.length > 0 && cost <= cheapest!.cost)
    .sort((a, b) => b.cost - a.cost)
  if (tooFew !== undefined) yield* tooFew.test.complete()
  yield* now.test.complete()
  const byCost = (a: Candidate, b: Candidate): number => a.cost - b.cost || addedCopies(b) - addedCopies(a)
  return {
    now,
    full: criterion.objective.excessOf(now.test.means()) > 0 ? full : [],
    ample,
    tooFew,
    enough: enough.sort(byCost),
    undecided: [...search.leftOpen.map(ofTrial), ...open(fewer)].sort(byCost),
    searched: searched.map(({ parameter, step = 1 }) =>
      step === 1 ? parameter : `${parameter} in steps of ${sizeText(parameter, step)}${step > 1 ? ' (then of 1)' : ''}`,
    ),
    stoppedAt,
  }
}

/** Tests the numbers of copies that the last step over all zones has skipped, one part after another. */
function* fewerCopies(question: SizingQuestion, { sizes }: Candidate): Steps<Candidate[]> {
  const { values } = question.scenario.setting
  const isChosen = (name: string): boolean =>
    question.sizes.some(({ parameter, atMost, isDerived }) => name === atMost || (name === parameter && !isDerived))
  const chosen = Object.fromEntries(Object.entries(sizes).filter(([name]) => isChosen(name)))
  const tried: Candidate[] = []
  for (const { parameter, step = 1 } of question.sizes.filter((size) => size.parameter in chosen)) {
    const below = Math.max(Number(values[parameter]), chosen[parameter]! - step)
    for (let copies = below + 1; copies < chosen[parameter]!; copies++) {
      const candidate = candidateOf(question, { ...chosen, [parameter]: copies })
      yield* decideOrThrow(candidate.test)
      tried.push(candidate)
      if (candidate.test.isConfirmed) chosen[parameter] = copies
    }
  }
  return tried
}

/** Whether no other parameter changes with the sizes. If one is derived from them, more may be worse. */
function changesOnlySizes({ scenario: { setting } }: SizingQuestion, { sizes, test }: Candidate): boolean {
  return Object.entries(test.point?.parameters ?? {}).every(
    ([name, value]) => name in sizes || value === setting.values[name],
  )
}

/** At equal cost, more copies are easier to get than larger ones. */
const addedCopies = ({ sizes }: Candidate): number =>
  Object.keys(sizes).filter((name) => name.endsWith('.copies')).length

function* decideOrThrow(test: SequentialTest): Steps {
  yield* test.decide()
  if (test.verdict === 'error') throw new Error(test.reason)
}

function* seemsEnough({ criterion }: SizingQuestion, { test }: Candidate): Steps<boolean> {
  yield* test.run(3)
  return test.canRun && !test.fails && criterion.objective.excessOf(test.means()) <= 0
}

/**
 * A candidate with the chosen sizes, not yet simulated.
 * @param others changes of other parameters
 */
function candidateOf(question: SizingQuestion, chosen: Sizes, others = {}): Candidate {
  const { setting } = question.scenario
  const changes = { ...withUpperBounds(question.sizes, setting.values, chosen), ...others }
  const test = new SequentialTest(
    question.criterion,
    parametersOrReason(() => setting.at(changes).values),
    sideTestShare,
  )
  return { ...changeTo(question, test), test }
}

/** The whole numbers and CPU limits in which a setting differs from the present one, those that the study derives included. */
function changeTo(
  { scenario: { setting }, sizes }: SizingQuestion,
  { point }: SequentialTest,
): Omit<Candidate, 'test'> {
  const changed = Object.entries(point?.parameters ?? {}).filter(
    (entry): entry is [string, number] =>
      entry[1] !== setting.values[entry[0]] &&
      (setting.model.parameters[entry[0]]!.kind === 'integer' || isCpuLimit(setting.model, entry[0])),
  )
  const larger = Object.fromEntries(changed)
  return { sizes: larger, cost: costOf(sizes, setting.values, larger) }
}

function searchOf(
  { scenario, criterion, sizes }: SizingQuestion,
  searched: readonly SizeParameter[],
  ceilings: Sizes,
): Search {
  const setting = scenario.setting.at(ceilings)
  const { values } = setting
  const axes = searched.map(({ parameter, step = 1 }): Axis => {
    const now = Number(values[parameter])
    const range = defaultRange.times * now * Math.max(1, scenario.load.by)
    if (isCpuLimit(setting.model, parameter)) return cpuAxis(parameter, now, step, range)
    const count = Math.max(defaultRange.least, Math.ceil(range / step))
    const valueAt = (level: number): number => Math.max(now, step * (Math.floor(now / step) + level))
    return {
      names: [parameter],
      count,
      most: count << defaultRange.doublings,
      isSorted: true,
      isGiven: false,
      isEven: true,
      at: (level) => withUpperBounds(sizes, values, { [parameter]: valueAt(level) }),
      between: (_, from, to) => ({ low: valueAt(from), high: valueAt(to) }),
    }
  })
  // A size with a price of 0 gets a tiny one, so that the search takes no more of it than is needed.
  const priced = searched.map((size) => ({ ...size, price: size.price || 1e-6 }))
  // So does a minimum of copies, which is free while the maximum sets the cost.
  const minima = searched.flatMap(({ parameter, atMost }) =>
    atMost ? `1e-6 * (${parameter} - ${values[parameter]})` : [],
  )
  const cost = [costText(priced, scenario.setting.values, ceilings), ...minima].join(' + ')
  const question = questionAlongAxes(setting, criterion, cost, axes)
  return new Search(question, question.spaces[0]!)
}

/** Raises the maximum copies of each overloaded part that has an autoscaler to the number that it needs. */
function raisedCeilings({ scenario: { setting, load }, sizes }: SizingQuestion): Sizes {
  const { model, values } = setting
  const overloads = model.overloads!(resolvedPoint(model, values), load.until)
  const scaled = overloads.filter(({ places }) => sizes.some(({ atMost }) => atMost === places))
  return Object.fromEntries(scaled.map(({ places, enough }) => [places, enough]))
}

/** The parts that most likely need more: those that are full or overloaded, and then the busiest. */
function likeliestParts(
  { scenario, sizes, limits }: SizingQuestion,
  now: SequentialTest,
  full: readonly string[],
): string[] {
  const responses = meansOf(now)
  const loadOf = (part: string): number => {
    const { fullAt = Infinity } = limits.find((limit) => limit.part === part) ?? {}
    return Math.max(full.includes(part) ? 1 : 0, scenario.load.by / fullAt, responses[`${part}.utilisation`] ?? 0)
  }
  const parts = [...new Set(sizes.map(({ part }) => part))].sort((a, b) => loadOf(b) - loadOf(a))
  return parts.filter((part, i) => i < partsSearched || loadOf(part) >= 1)
}

/** Sizes at which nothing queues at some parts: no size of theirs meets an objective that these miss. */
function ampleSizes(
  { scenario: { setting, load }, sizes, limits }: SizingQuestion,
  parts: readonly string[],
  addsCopies = false,
): Sizes {
  const entries = parts.flatMap((part) => {
    // A part's first size: its slots, or its copies if it has no other.
    const [{ parameter }, copies] = sizes.filter((size) => size.part === part && !size.isCap) as [
      SizeParameter,
      SizeParameter?,
    ]
    const { fullAt = 1 } = limits.find((limit) => limit.part === part) ?? {}
    const factor = (ampleFactor * Math.max(1, load.by)) / Math.min(1, fullAt)
    const raised = (name: string) => [name, Math.ceil(Number(setting.values[name]) * factor)] as const
    const caps = sizes.filter((size) => size.part === part && size.isCap).map((size) => raised(size.parameter))
    const hosts = addsCopies && copies?.addsHosts === true ? [raised(copies.parameter)] : []
    if (!isCpuLimit(setting.model, parameter)) return [raised(parameter), ...hosts, ...caps]
    // A CPU limit throttles long work even in an idle copy.
    const cpu = [parameter, Math.max(mostCpu, Number(setting.values[parameter]))] as const
    return copies !== undefined && (addsCopies || !copies.isCpuBound) ? [cpu, raised(copies.parameter), ...caps] : [cpu]
  })
  return Object.fromEntries(entries)
}

/** The bottlenecks in the runs of a test, among the parts that can be enlarged. */
function bottleneckParts(
  { scenario: { setting, kinds, clients }, sizes }: SizingQuestion,
  test: SequentialTest,
): string[] {
  const { model, values } = setting
  const p = resolvedPoint(model, values)
  const limiting = bottlenecks(flowGraph(partsOf(model.system!, kinds), p), { p, responses: meansOf(test) })
  return [...new Set(clients.flatMap((name) => limiting(name)))].filter((part) =>
    sizes.some((size) => size.part === part),
  )
}

/** The fraction of calls that each part rejects. A rate limiter, for example, does so at any size. */
function rejectedShares(test: SequentialTest): Record<string, number> {
  return Object.fromEntries(
    Object.entries(meansOf(test)).flatMap(([metric, share]) =>
      metric.endsWith('.refused') && share > 0 ? [[metric.replace(/\.refused$/, ''), share]] : [],
    ),
  )
}

/** Whether sizes seem enough under the load alone, where the study has other faults too. */
function* holdsWithoutFaults(question: SizingQuestion, { sizes }: Candidate): Steps<boolean> {
  const { setting, load } = question.scenario
  const loads = load.faults.filter(({ kind }) => kind === 'load')
  const others = {
    ...(loads.length < load.faults.length && { faults: faultsValue(setting, loads) }),
    ...((setting.values['network.faults'] ?? 'none') !== 'none' && { 'network.faults': 'none' }),
  }
  return Object.keys(others).length > 0 && (yield* seemsEnough(question, candidateOf(question, sizes, others)))
}

/** The same slots by other sizes, such as copies in place of servers in each. */
function* equivalentSizes(question: SizingQuestion, { sizes: chosen }: Candidate): Steps<Candidate[]> {
  const sizes = question.sizes.filter(({ isCap }) => !isCap)
  const { values } = question.scenario.setting
  const found: Candidate[] = []
  for (const part of new Set(sizes.filter(({ parameter }) => parameter in chosen).map((size) => size.part))) {
    const isOwn = (name: string): boolean => sizes.some((size) => size.part === part && size.parameter === name)
    const others = Object.fromEntries(Object.entries(chosen).filter(([name]) => !isOwn(name)))
    for (const way of singleSizeChanges(sizes, values, part, slotsOf(sizes, { ...values, ...chosen }, part))) {
      if (Object.entries(way).every(([name, value]) => chosen[name] === value)) continue
      const other = candidateOf(question, { ...others, ...way })
      if (yield* seemsEnough(question, other)) yield* other.test.decide()
      if (other.test.isConfirmed) found.push(other)
    }
  }
  return found
}

/** The mean of each metric over the runs of a test, where any has a value. */
function meansOf({ runs }: SequentialTest): Record<string, number> {
  const seen = runs.map((run) => run.soFar?.responses ?? run.responses)
  return Object.fromEntries(
    Object.keys(seen[0] ?? {}).map((name) => {
      const values = seen.map((responses) => responses[name] ?? NaN).filter(Number.isFinite)
      return [name, values.length === 0 ? 0 : average(values)]
    }),
  )
}
