import type { Expression } from '../design/expression.ts'
import { measuringPercentiles } from '../study/planned.ts'
import { ampleSizes, findEnough, fullParts, type Question, type Tried, tryOut } from './enough.ts'
import { limitsOf } from './limits.ts'
import { type Margin, marginOf } from './margin.ts'
import { readObjective } from '../study/read-objective.ts'
import { costOf, placesOf, type Size, sizesOf, waysTo } from './places.ts'
import type { PlanAnswer, Sizes, Window } from './plan-answer.ts'
import { compareRetries, type RetryOutcome } from './retries.ts'
import { rateOf, type Scenario, scenarioOf, type ScenarioOptions } from './scenario.ts'
import { drawStory } from './story.ts'
import { meansOf, NoSeries, type TrialOptions, Trials } from './trials.ts'

/** What a plan is asked for. */
export interface PlanOptions extends TrialOptions, ScenarioOptions {
  /** A condition on the metrics of the system, which is to hold over the time of the load. */
  readonly until: string
  /** What one more of a size costs, by parameter; default: the places that it adds. */
  readonly prices?: Sizes
  /** Whether the chart of success over time is drawn. */
  readonly draws?: boolean
  /** Called at the start of each step. */
  readonly onStep?: ((step: string) => void) | undefined
}

/** What breaks first, and what would be enough. */
export interface Plan extends Pick<PlanAnswer, 'limits' | 'full' | 'runs'> {
  readonly scenario: Scenario
  readonly objective: Expression
  readonly sizes: readonly Size[]
  /** The system as it is. */
  readonly now: Tried
  /** If the current system misses the objective: the result with enough capacity to avoid all queueing. */
  readonly ample?: Tried
  /** Share of its calls that each part still refuses then, by its name. */
  readonly refuses?: Readonly<Record<string, number>>
  /** Whether such sizes are enough without the faults of the study that are no load. */
  readonly failsByFaults?: boolean
  /** The most expensive sizes tried that are larger than the current ones and still not enough. */
  readonly tooFew?: Tried | undefined
  /** Sizes that are enough, the cheapest first; empty where none are. */
  readonly enough: readonly Tried[]
  /** Of the cheapest. */
  readonly margin?: Margin
  /** What comes after the load with the sizes that there are; empty where it does not end. */
  readonly retries: readonly RetryOutcome[]
  /** How long the load lasted in the runs that tell that, s. */
  readonly retriesUnder: number
  /** SVG of success over time; present when it was asked for. */
  readonly chart?: string
  /** Why it could not be drawn. */
  readonly noChart?: string
}

/** Requests per comparison run, from the start of the load: 100 of them lie above the 99.9th percentile. */
const requestsToCompare = 100_000
const requestsToRetry = 60_000

/**
 * Says what of a system is full first under a load, and which sizes and retries are enough for it.
 * @param file path of a study with a system, or name of a bundled one
 * @throws when the study, the load or the objective cannot be used
 */
export async function plan(file: string, options: PlanOptions): Promise<Plan> {
  const scenario = await scenarioOf(file, options)
  const { study, load, kinds, values } = scenario
  const objective = readObjective(options.until, study.model)
  const sizes = sizesOf(scenario, options.prices)
  const trials = new Trials(measuringPercentiles(study, objective.names), options)
  const rate = rateOf(study, kinds, values)
  const lasts = load.until - load.at
  const inTimeOf = (requests: number): number =>
    rate === undefined ? lasts : Math.min(lasts, requests / (rate * load.by))
  const whole: Window = { warmUp: load.at, horizon: load.until }
  const short: Window = { warmUp: load.at, horizon: load.at + inTimeOf(requestsToCompare) }
  const question: Question = { scenario, sizes, objective, trials, short, whole, tried: [] }
  const limits = limitsOf(scenario, values)
  const answer = await answerTo(question, options)
  const retriesUnder = inTimeOf(requestsToRetry)
  const isAfter = load.ends && !answer.now.verdict.holds
  if (isAfter) options.onStep?.('Simulating recovery after the load')
  const retries = isAfter ? await compareRetries(scenario, trials, retriesUnder) : []
  const found = { scenario, objective, sizes, limits, ...answer, retries, retriesUnder }
  if (options.draws !== true) return { ...found, runs: trials.runs }
  options.onStep?.('Simulating the time series for the chart')
  try {
    const chart = await drawStory(found, trials)
    return { ...found, chart, runs: trials.runs }
  } catch (problem) {
    // An overloaded system may run out of memory before the load ends: the answer is valid without a chart.
    if (!(problem instanceof NoSeries)) throw problem
    return { ...found, noChart: problem.message, runs: trials.runs }
  }
}

type Answer = Pick<Plan, 'now' | 'full' | 'ample' | 'refuses' | 'failsByFaults' | 'tooFew' | 'enough' | 'margin'>

/** Which sizes are enough, and for how much load. */
async function answerTo(question: Question, { onStep = () => {} }: PlanOptions): Promise<Answer> {
  const { short, whole } = question
  onStep('Simulating the current sizes')
  let now = await tryOut(question, {}, short)
  if (now.verdict.holds) now = await tryOut(question, {}, whole)
  if (now.verdict.holds) {
    onStep('Finding the highest sustainable load')
    return { now, full: [], enough: [now], margin: await marginOf(question, now) }
  }
  const full = await fullParts(question, {}, now.window)
  onStep('Checking whether any size is enough')
  const ample = await tryOut(question, ampleSizes(question), short)
  if (!ample.verdict.holds) {
    const refuses = await refusals(question, ample)
    return { now, full, ample, refuses, failsByFaults: await holdsWithoutFaults(question, ample), enough: [] }
  }
  onStep('Searching for sufficient sizes')
  const cheapest = await findEnough(question)
  if (cheapest === undefined) return { now, full, ample, enough: [] }
  const enough = [cheapest, ...(await otherWays(question, cheapest))]
  onStep('Measuring their headroom')
  const margin = await marginOf(question, cheapest)
  const tooFew = question.tried
    .filter(({ cost, verdict }) => !verdict.holds && cost > 0 && cost < cheapest.cost)
    .toSorted((a, b) => b.cost - a.cost)[0]
  return { now, full, ample, tooFew, enough, margin }
}

/** What parts refuse whatever their sizes are: what a rate limiter does not let pass, for one. */
async function refusals({ scenario, trials }: Question, { sizes, window }: Tried): Promise<Record<string, number>> {
  const means = meansOf(await trials.run({ ...scenario.values, ...sizes }, window))
  return Object.fromEntries(
    Object.entries(means).flatMap(([metric, share]) =>
      metric.endsWith('.refused') && share > 0 ? [[metric.replace(/\.refused$/, ''), share]] : [],
    ),
  )
}

/** Whether sizes are enough under the load alone, where the study has other faults too. */
async function holdsWithoutFaults(question: Question, { sizes, window }: Tried): Promise<boolean> {
  const { scenario, trials, objective } = question
  const loads = scenario.load.faults.filter(({ kind }) => kind === 'load')
  if (loads.length === scenario.load.faults.length) return false
  const faults = scenario.study.model.parameters['faults']!.parse(loads.length === 0 ? 'none' : loads)
  return (await trials.judge(objective, { ...scenario.values, ...sizes, faults }, window)).holds
}

/** The same places by other sizes, such as copies in place of servers in each. */
async function otherWays(question: Question, { sizes: chosen }: Tried): Promise<Tried[]> {
  const { scenario, sizes, whole } = question
  const { values } = scenario
  const found: Tried[] = []
  for (const parameter of Object.keys(chosen)) {
    const part = sizes.find((size) => size.parameter === parameter)?.part
    if (part === undefined) continue
    const { [parameter]: _, ...others } = chosen
    const places = placesOf(sizes, { ...values, ...chosen }, part)
    for (const way of waysTo(sizes, values, part, places)) {
      if (Object.hasOwn(way, parameter)) continue
      const tried = await tryOut(question, { ...others, ...way }, whole)
      if (tried.verdict.holds) found.push(tried)
    }
  }
  return found.toSorted((a, b) => costOf(sizes, values, a.sizes) - costOf(sizes, values, b.sizes))
}
