import {
  type Censored,
  type Leak,
  type Simulation,
  type Stuck,
  math,
  type Monitor,
  Tally,
} from '../../../engine/index.ts'
import { getOrInsert } from '../values/maps.ts'
import { largest } from '../values/extremes.ts'

/** A warning about a run that affects how its responses should be read. */
export interface Remark {
  /**
   * `leak`: servers never released by processes that ended; `stuck`: servers in use though no events remain;
   * `censored`: unfinished waits bias a mean downwards; `overloaded`: a part rejects many jobs, or saturates in bursts;
   * `law` and `unstable`: see `brokenLaws`; `short`: see `shortRun`; `code`: requests fail in the user's code as if by a mistake;
   * `unrecovered`: the run ended before a part had recovered from its faults, so that this metric is only a lower bound;
   * `ineffective`: a part could never do what it is set to do; `hanging`: requests have got no answer, and count as failed;
   * `mistake`: a line of the user's model, part or policy cannot do what it seems to, such as a wait without `yield*`.
   */
  readonly kind:
    | 'leak'
    | 'stuck'
    | 'censored'
    | 'overloaded'
    | 'law'
    | 'unstable'
    | 'short'
    | 'code'
    | 'unrecovered'
    | 'ineffective'
    | 'hanging'
    | 'mistake'
  /** Name of the resource, of the statistic or of the law. */
  readonly subject: string
  /** One sentence with figures. */
  readonly text: string
  /** For an overloaded part of a system: the bottlenecks that make it queue or reject jobs. */
  readonly causes?: readonly string[]
  /** Of an overloaded link: the traffic that it is offered, over its bandwidth. */
  readonly load?: number
  /** Of a backlog: the sources of requests that do not wait for it. Of a short run: the parts that nothing slow is linked with. */
  readonly spares?: readonly string[]
  /** Set by `shortRun` if the run is too short but unbiased: the number of replications that compensates for that. */
  readonly replications?: number
  /** Set by `shortRun`: a run that would be long enough, if any is. */
  readonly enough?: { readonly warmUp: number; readonly horizon: number }
}

/** What became of the requests of a source in a run. */
export interface Account {
  readonly source: string
  readonly success: number
  /** Requests that have been open for so long that they count as failed. */
  readonly hung: number
  /** Further ones that may hang, or be slow. */
  readonly overdue: number
  /** The longest time that a request has been open, whether or not it has ended, s. */
  readonly longest: number
}

/**
 * Waits that still last at the end of a run matter beyond this fraction of those observed. Some last at the end of every
 * run: of a stable queue a handful beside thousands, which says nothing; of an unstable one a large part.
 */
export const censoredFraction = 0.05

/**
 * Remarks on a run that has ended, at most one for each resource and statistic.
 * @param ofWaits what a model says of waits that still last, if it knows more than the name of each queue
 */
export function remarksOn(
  sim: Simulation,
  ofWaits?: (censored: readonly Censored[]) => readonly Remark[],
  accounts: readonly Account[] = [],
): Remark[] {
  const report = sim.inspect()
  const found = ofWaits?.(report.censored) ?? thoseThatMatter(report.censored, sim.monitors).map(stillWaits)
  const waits = found.map((remark) => withSpared(remark, report.censored, accounts))
  const isInDoubt = (source: string): boolean =>
    waits.some(({ kind, spares = [] }) => kind === 'censored' && !spares.includes(source))
  return [
    ...byResource(report.leaks).map(leak),
    ...byResource(report.stuck).map(stuck),
    ...waits,
    ...accounts.filter(({ hung }) => hung > 0).map(hanging),
    ...accounts.filter(({ source, overdue }) => overdue > 0 && !isInDoubt(source)).map((one) => mayHang(one, accounts)),
  ]
}

/** With less success than this, clients may escape a backlog only by giving up on it. */
const leastSuccess = 0.95

/** Names the sources that do not wait for a backlog: no request of theirs has been open for a quarter as long as its oldest job. */
function withSpared(remark: Remark, censored: readonly Censored[], accounts: readonly Account[]): Remark {
  if (remark.kind !== 'censored' || remark.spares !== undefined || accounts.length === 0) return remark
  const own = censored.filter(({ statistic }) => `${statistic}.`.startsWith(`${remark.subject}.`))
  const oldest = largest([0, ...own.map(({ longest }) => longest)])
  const spares = accounts.flatMap(({ source, success, longest }) =>
    success >= leastSuccess && 4 * longest < oldest ? source : [],
  )
  return spares.length === 0 ? remark : { ...remark, spares }
}

function mayHang({ source, overdue }: Account, all: readonly Account[]): Remark {
  const text = `${overdue} requests of ${source} have long had no answer at the end of the run. Success and latency leave them out: a longer run would show whether they hang.`
  const spares = all.map((one) => one.source).filter((other) => other !== source)
  return { kind: 'censored', subject: source, text, ...(spares.length > 0 && { spares }) }
}

function hanging({ source, hung, longest }: Account): Remark {
  const text = `Requests of ${source} hang, and count as failed: ${hung} at the end of the run, the oldest for about ${Number(longest.toPrecision(2))} s. A time-out would end them; if they are only slow, run for longer.`
  return { kind: 'hanging', subject: source, text }
}

/** The waiting times of a resource. */
export const isOfWaits = (monitor: Monitor): monitor is Tally =>
  monitor instanceof Tally && /\.(w|getW|putW)ait$/.test(monitor.name)

/**
 * The queues whose unfinished waits matter. The length of a stable queue has a geometric tail, so the longest of many grows with the
 * logarithm of their number. Beyond ten queues, one has to be longer than that, unless it is stuck or all together matter.
 */
function thoseThatMatter(censored: readonly Censored[], monitors: readonly Monitor[]): Censored[] {
  const found = censored.filter(waitsMatter)
  const queues = found.length === 0 ? [] : monitors.filter(isOfWaits)
  const all = censored.reduce((sum, { waiting }) => sum + waiting, 0)
  if (queues.length <= 10 || all > censoredFraction * queues.reduce((sum, { count }) => sum + count, 0)) return found
  const byChance = (1 + all / queues.length) * (5 + math.ln(queues.length))
  return found.filter(({ waiting, observed }) => waiting > Math.min(byChance, observed))
}

/** Who holds servers of each resource, in the order of the report. */
function byResource<T extends Stuck>(all: readonly T[]): T[][] {
  const groups = new Map<string, T[]>()
  for (const each of all) getOrInsert(groups, each.resource, () => []).push(each)
  return [...groups.values()]
}

function leak(holders: readonly Leak[]): Remark {
  const { resource, process, since } = holders[0]!
  const text = `${units(holders)} of "${resource}" never released by processes that have ended; the first is "${process}", which acquired at t=${since} s. Declare leases with "using".`
  return { kind: 'leak', subject: resource, text }
}

function stuck(holders: readonly Stuck[]): Remark {
  const { resource, process } = holders[0]!
  const text = `${units(holders)} of "${resource}" still in use although no events remain; the first holder is "${process}".`
  return { kind: 'stuck', subject: resource, text }
}

function units(holders: readonly Stuck[]): string {
  const all = holders.reduce((sum, each) => sum + each.units, 0)
  return all === 1 ? '1 unit' : `${all} units`
}

/** Whether so many still wait that the mean is too low. */
export function waitsMatter({ waiting, observed }: Censored): boolean {
  return waiting > censoredFraction * observed
}

/** The warning that a mean is too low because it leaves out waits that had not ended. */
export function stillWaits({ statistic, waiting, observed, longest }: Censored): Remark {
  const waits = waiting === 1 ? '1 wait' : `${waiting} waits`
  const text = `${statistic} leaves out ${waits} still in progress at the end of the run (${observed} completed); the longest has lasted ${Number(longest.toPrecision(4))} s. Its mean is too low: the queue is unstable, or the run is too short.`
  return { kind: 'censored', subject: statistic, text }
}
