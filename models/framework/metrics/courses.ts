/**
 * The course of each metric over the measured time of a run. `analysis/settling.ts` tests it for a drift.
 *
 * To read the responses of a model may change its trajectory, and takes long. So the totals of the engine's
 * statistics are noted after each batch of time, and a response is matched by its value with the statistic that it was
 * read from: a mean, the observations of a percentile, or a ratio of two counts.
 *
 * The backlogs have courses too: the requests that are open, and the jobs in queues, whose callers may have given up.
 * They show a run that has not settled even where a time-out or a full queue hides it from the metrics.
 */
import { Counter, mostLevels, Quantiles, type Simulation, Tally, TimeWeighted } from '../../../engine/index.ts'
import type { Metrics } from './metric.ts'
import { getOrInsert } from '../values/maps.ts'
import { queueName } from './growing-queues.ts'
import { type Backlog, openRequestsIn } from './run-end.ts'
import { declaredName } from './levels.ts'
import { toDigits } from '../values/numbers.ts'

/** How a metric changed within a run. */
export type Course = readonly [
  /** For a percentile, the four quarters hold the means of its observations. */
  firstQuarter: number,
  secondQuarter: number,
  thirdQuarter: number,
  lastQuarter: number,
  /** The correlation of successive batch means; 0 where it is not to be tested. */
  correlation: number,
]

/** The name of the course of a model's backlog. In a system, the name of each part follows it. */
export const backlogMark = '*'

/** Equal parts of the measured time: enough for a correlation, and a multiple of four. */
export const batches = 16

type Statistic = Tally | Quantiles | TimeWeighted | Counter

/** Totals at the start and after each batch. A mean is a difference of `over` by that of `under`. */
interface Totals {
  readonly over: number[]
  readonly under: number[]
}

interface Followed extends Totals {
  readonly statistic: Statistic
}

interface FollowedBacklog {
  readonly requests: Backlog[]
  readonly queues: Backlog[]
  /** At the start and after each batch. */
  readonly integrals: (readonly [ofRequests: number, ofQueues: number])[]
  readonly times: number[]
}

/** Follows the statistics of a run from the end of its warm-up. */
export class Courses {
  readonly #sim: Simulation
  readonly #metrics: Metrics
  readonly #from: number
  #followed: Followed[] | undefined
  readonly #backlogs = new Map<string, FollowedBacklog>()
  #noted = 0

  /** @param byPart whether each part has a backlog of its own */
  constructor(sim: Simulation, metrics: Metrics, byPart: boolean) {
    this.#sim = sim
    this.#metrics = metrics
    this.#from = sim.now
    const ofPart = (backlog: Backlog): FollowedBacklog => {
      const name = backlogMark + (byPart ? backlog.name.split('.')[0] : '')
      return getOrInsert(this.#backlogs, name, () => ({ requests: [], queues: [], integrals: [], times: [] }))
    }
    for (const backlog of openRequestsIn(sim)) ofPart(backlog).requests.push(backlog)
    for (const backlog of queuesIn(sim, !byPart)) ofPart(backlog).queues.push(backlog)
    this.#noteBacklogs()
    // Such a model chooses its own measured time.
    sim.onWarmUpEnd(() => {
      this.#followed = []
      this.#backlogs.clear()
    })
  }

  /** To be called at the end of each batch. */
  note(): void {
    const elapsed = this.#sim.now - this.#from
    for (const { statistic, over, under } of (this.#followed ??= this.#busiest())) {
      const isLevel = statistic instanceof TimeWeighted
      over.push(isLevel ? statistic.integral : statistic instanceof Counter ? 0 : statistic.sum)
      under.push(isLevel ? elapsed : statistic.count)
    }
    this.#noteBacklogs()
    this.#noted++
  }

  /** Whether the run has lasted into its last batch. */
  get isComplete(): boolean {
    return this.#noted === batches
  }

  #noteBacklogs(): void {
    const sum = (all: readonly Backlog[]): number => all.reduce((total, one) => total + one.integral(), 0)
    for (const { requests, queues, integrals, times } of this.#backlogs.values()) {
      integrals.push([sum(requests), sum(queues)])
      times.push(this.#sim.now)
    }
  }

  /** The statistics to follow. If there are very many, those with the most observations sum up the model. */
  #busiest(): Followed[] {
    const most =
      100 + Object.values(this.#metrics).reduce((sum, { by }) => sum + (by === undefined ? 4 : mostLevels), 0)
    const all = this.#sim.monitors.filter(
      (one) =>
        one instanceof Tally || one instanceof TimeWeighted || one instanceof Counter || one instanceof Quantiles,
    )
    const sizes = all.length <= most ? [] : all.map((one) => (one instanceof TimeWeighted ? one.max : one.count))
    const least = new Float64Array(sizes).sort().at(-most)
    const chosen =
      least === undefined
        ? all
        : [...all.filter((_, i) => sizes[i]! > least), ...all.filter((_, i) => sizes[i] === least)].slice(0, most)
    return chosen.map((statistic) => ({ statistic, over: [0], under: [0] }))
  }

  /**
   * The courses of the metrics that vary and have a match.
   * @param given the responses, as the model has returned them
   */
  of(given: Readonly<Record<string, unknown>>): Record<string, Course> {
    const means = new Map<unknown, Totals>()
    const counts = new Map<number, number[]>()
    const followed = this.#followed ?? []
    for (const one of followed) {
      const { statistic, under } = one
      if (!(statistic instanceof Counter)) means.set(statistic instanceof Quantiles ? statistic : statistic.mean, one)
      if ('sum' in statistic) means.set(statistic.sum / statistic.count, one)
      if (!(statistic instanceof TimeWeighted) && under[batches]! > 0) counts.set(under[batches]!, under)
    }
    const courses: Record<string, Course> = {}
    for (const name of Object.keys({ ...this.#metrics, ...given })) {
      const { unit, kind } = this.#metrics[declaredName(name)]!
      const value = given[name]
      // The rounding error of a difference of two instants grows with the clock.
      const isRounding =
        unit === 's' &&
        Math.abs(Number(value instanceof Quantiles ? value.sum / value.count : value)) < 1e-14 * this.#sim.now
      if (!value || isRounding || kind === 'utilisation') continue
      const ofCounts = unit === '1' ? shareAmong : ratioAmong
      const totals = means.get(value) ?? (unit.endsWith('/s') ? undefined : ofCounts(counts, Number(value)))
      const course = totals && courseOf(totals, unit !== '1' && means.has(value))
      if (course !== undefined) courses[name] = course
    }
    for (const [name, backlog] of this.#backlogs) {
      const course = courseOf(totalsOf(backlog), true)
      if (course !== undefined) courses[name] = course
    }
    return courses
  }
}

/** A request in a queue is also open, unless its caller has given up. So in each batch the larger of the two counts. */
function totalsOf({ integrals, times }: FollowedBacklog): Totals {
  const over = [0]
  for (const [i, [requests, queues]] of integrals.slice(1).entries()) {
    const [requestsBefore, queuesBefore] = integrals[i]!
    over.push(over[i]! + Math.max(requests - requestsBefore, queues - queuesBefore))
  }
  return { over, under: times }
}

/**
 * Two counts a and b, if a share is a / b, 1 - a / b or b / (a + b).
 * @param counts by their last value
 */
function shareAmong(counts: ReadonlyMap<number, number[]>, share: number): Totals | undefined {
  if (!(share > 0 && share < 1)) return undefined
  const find = (count: number): number[] | undefined =>
    Math.abs(count - Math.round(count)) < 1e-7 ? counts.get(Math.round(count)) : undefined
  for (const [total, b] of counts) {
    const part = find(share * total)
    const rest = find((1 - share) * total)
    const others = find(total / share - total)
    if (part !== undefined) return { over: part, under: b }
    if (rest !== undefined) return { over: b.map((count, i) => count - rest[i]!), under: b }
    if (others !== undefined) return { over: b, under: b.map((count, i) => count + others[i]!) }
  }
  return undefined
}

/**
 * Two counts a and b, if a value is exactly a / b. A whole number is more likely a total.
 * @param counts by their last value
 */
function ratioAmong(counts: ReadonlyMap<number, number[]>, ratio: number): Totals | undefined {
  if (Number.isInteger(ratio)) return undefined
  for (const [total, under] of counts) {
    const part = Math.round(ratio * total)
    if (part / total === ratio && counts.has(part)) return { over: counts.get(part)!, under }
  }
  return undefined
}

/**
 * The queues of a run.
 * @param withServers whether the jobs in service count too
 */
function queuesIn({ monitors }: Simulation, withServers: boolean): Backlog[] {
  return monitors
    .filter((one) => one instanceof TimeWeighted)
    .filter(({ name }) => queueName.test(name) || (withServers && name.endsWith('.busy')))
    .map((level) => ({ name: level.name, integral: () => level.integral }))
}

/** @source von Neumann, Distribution of the ratio of the mean square successive difference to the variance, Ann. Math. Statist. 12 (1941) */
function courseOf({ over, under }: Totals, correlates: boolean): Course | undefined {
  const mean = (from: number, to: number): number =>
    under[to]! > under[from]! ? (over[to]! - over[from]!) / (under[to]! - under[from]!) : NaN
  const quarters = [0, 1, 2, 3].map((i) => toDigits(mean((i * batches) / 4, ((i + 1) * batches) / 4), 5))
  if (quarters.some(Number.isNaN) || quarters.every((one) => one === quarters[0])) return undefined
  const values = correlates ? over.slice(1).map((_, i) => mean(i, i + 1)) : []
  const level = values.reduce((sum, value) => sum + value, 0) / batches
  let steps = 0
  let squares = 0
  for (const [i, value] of values.entries()) {
    const step = value - (values[i - 1] ?? value)
    steps += step * step
    squares += (value - level) * (value - level)
  }
  const correlation = Math.round(100 - (50 * steps) / squares) / 100 || 0
  return [quarters[0]!, quarters[1]!, quarters[2]!, quarters[3]!, correlation]
}
