import { type Law, math } from '../../../../engine/index.ts'
import { isGuarded } from '../system/exactness.ts'
import type { Check } from '../system/guards.ts'
import { cycleOf } from '../system/iterate.ts'
import {
  heldBy,
  type Inflow,
  isParallel,
  type Network,
  type Queue,
  rateOf,
  total,
  type Visit,
  visitsOf,
} from '../system/network.ts'
import { callersOf, settle } from '../system/rates.ts'
import { timeOfAll, waitingShare } from '../system/responses.ts'
import { serviceOf } from '../system/waits.ts'
import { scvOf } from '../times/time.ts'

/**
 * The rule for the stated errors: the relative error that each cause adds. The numbers minimise an interval score over the first 450
 * random systems of `bench/statistics/formulas` with the seed `fit`; those that the fit made small are raised, since few systems bear on them.
 * `inStep` and `closedCopies` are set from single systems.
 */
export const weights = {
  // Weights for the error of a mean wait. `doubtOf` has the condition under which each applies.
  always: 0.025,
  service: 0.03,
  arrivals: 0.08,
  irregular: 0.4,
  constant: 0.23,
  inTurn: 0.17,
  compared: 0.2,
  misled: 0.5,
  holding: 0.26,
  heldCopies: 0.05,
  closedCopies: 0.3,
  limited: 0.06,
  shared: 0.17,
  mixed: 0.39,
  parallel: 0.5,
  inStep: 0.45,
  repeated: 0.035,
  rarity: 0.2,
  saturated: 0.12,
  /** The error of a rare wait, in service times. */
  floor: 0.06,
  /** The part of the error of the calls that counts again in the wait for a held server. */
  held: 0.2,
  /** The weight for the error of what a join adds to the slowest branch. */
  fork: 0.18,
  // Weights for the error of what waits add to a percentile.
  tail: 0.26,
  repeatedTail: 0.14,
  meanInTail: 0.6,
} as const

/** A network that is solved, and what is known of how well. */
export interface Solved {
  readonly network: Network
  /** The visits with the arrivals of a product-form network if no guard acts, and whatever the guards do. */
  readonly smooth: ReadonlySet<Visit>
  readonly certain: ReadonlySet<Visit>
  /** For the queues whose waits are exact if their rates and service times are, and no guard acts. */
  readonly theorems: ReadonlyMap<Queue, string>
  readonly checks: ReadonlyMap<Visit, Check>
  /** The relative change in the last round of the iteration. */
  readonly change: number
}

/** The stated errors of a visit. Only what is exact has an error of 0. */
export interface Errors {
  /** Relative error of its arrival rate. */
  rate: number
  /** Error of its mean times, s. */
  wait: number
  served: number
  response: number
  /** Error of the fraction of its jobs that its queue rejects, and that fail anywhere. */
  lost: number
  failure: number
  /** Error of the fraction of jobs on which its guard acts. */
  guard: number
  /** The fraction of its jobs that may never end, because a capacity at it or behind it is approximate. */
  stall: number
}

/**
 * The stated error of each visit (the jobs of one kind of request at one part): how far its values by formula may be
 * from the true ones. The error of each approximation is carried along the calls as the means are.
 */
export function errorsOf(solved: Solved): ReadonlyMap<Visit, Errors> {
  const { network, checks } = solved
  const errors = new Map(
    network.visits.map((visit): [Visit, Errors] => {
      const check = checks.get(visit)
      const guard = check === undefined ? 0 : 1e-6 + 3 * math.pow(check.probability, 0.8)
      return [visit, { rate: 0, wait: 0, served: 0, response: 0, lost: 0, failure: 0, guard, stall: 0 }]
    }),
  )
  const calleesFirst = network.visits.toReversed()
  const callers = callersOf(network)
  const ofClients = new Map<string, number>()
  const rates = (): void =>
    settle(network, network.visits, (visit) =>
      setRateError(visit, errors, callers.get(visit)!, ofClients, solved.certain.has(visit)),
    )
  // Twice, since losses make rates uncertain, and rates make waits and losses uncertain.
  for (let pass = 0; pass < 2; pass++) {
    rates()
    settle(network, calleesFirst, (visit) => setTimeErrors(visit, errors, solved))
  }
  // The rate of closed-loop clients follows from their latency: its error does not add to that of the waits again.
  for (const limit of network.limits)
    if (limit.queue === undefined)
      ofClients.set(
        limit.name,
        total(limit.visits, (visit) => visit.request.share * errors.get(visit)!.response) / cycleOf(limit),
      )
  rates()
  return errors
}

/** The error of the fraction of jobs that miss a cache. Its formula leaves out the reads that come while their key is fetched. */
export function errorOfPasses({
  role: { passes = 1, passesError, size = Infinity },
  rate,
  request,
  called,
}: Visit): number {
  const fetching = (rate / request.share) * passes * called.ok.mean
  return passesError === undefined ? 0 : passesError + ((1 - passes) * fetching) / size
}

function setRateError(
  visit: Visit,
  errors: ReadonlyMap<Visit, Errors>,
  callers: readonly (readonly [Visit, number])[],
  ofClients: ReadonlyMap<string, number>,
  isSmooth: boolean,
): number {
  const absolute = total(callers, ([caller, place]) => {
    const { calls, role, inflow } = caller
    const { rate, lost, guard } = errors.get(caller)!
    const { count, times } = calls[place]!
    const earlier = role.choice === undefined ? calls.slice(0, times > 1 ? place + 1 : place) : []
    const ended = total(earlier, (call) => call.share * call.times * errors.get(call.to)!.failure)
    const passes = role.passesError === undefined ? 0 : errorOfPasses(caller) / role.passes!
    const admitted = 1 - (inflow?.lost ?? 0)
    return caller.rate * count * (admitted * (rate + (isSmooth ? 0 : guard) + ended + passes) + lost)
  })
  return (errors.get(visit)!.rate = ofClients.get(visit.part.name) ?? (absolute > 0 ? absolute / visit.rate : 0))
}

function setTimeErrors(visit: Visit, errors: ReadonlyMap<Visit, Errors>, solved: Solved): number {
  const { calls, role, called, inflow } = visit
  const visitErrors = errors.get(visit)!
  const each = calls.map(({ to, count, copies }) => (count / copies) * errors.get(to)!.response)
  visitErrors.served = isParallel(visit) ? errorOfFork(visit, each) : total(each, (error) => error)
  visitErrors.served += errorOfPasses(visit) * timeOfAll(called).mean
  // A job that fails earlier or later than expected takes another time.
  const failure = total(calls, ({ to, count, optional }) => (optional ? 0 : count * errors.get(to)!.failure))
  visitErrors.served += total(calls, ({ to, count }) => count * errors.get(to)!.failure) * called.ok.mean
  const check = solved.checks.get(visit)
  if (check !== undefined) {
    const { timeout = Infinity, pause = 0 } = role.guard!
    const longest = (timeout < Infinity ? timeout : 0) + called.failed.mean + pause
    visitErrors.served += visitErrors.guard * visit.response.ok.mean + 2 * check.probability * longest
  }
  visitErrors.stall = total(calls, ({ to }) => errors.get(to)!.stall)
  if (inflow !== undefined) setQueueErrors(visit, errors, solved)
  const isWaitedFor = role.isAsynchronous !== true
  visitErrors.failure = isWaitedFor ? Math.min(1, failure + visitErrors.guard + visitErrors.lost) : 0
  visitErrors.stall = Math.min(visitErrors.stall, 0.01)
  visitErrors.response = isWaitedFor ? visitErrors.wait + visitErrors.served : 0
  return visitErrors.response + visitErrors.failure + visitErrors.stall
}

/** The numerical order statistic, and the dependence between the waits of the branches. @param each the errors of the branches, s */
function errorOfFork({ calls, called }: Visit, each: readonly number[]): number {
  const { mean } = called.ok
  const ofWaits = calls.reduce((most, { to }) => Math.max(most, waitingShare(to)), 0)
  const means = calls.map(({ to, count, copies }) => (count / copies) * to.response.ok.mean)
  const slowest = means.reduce((most, one) => Math.max(most, one), 0)
  if (slowest === 0) return 0
  const largest = each.reduce((most, one) => Math.max(most, one), 0)
  // Short times are resolved less finely than long ones.
  return (
    (mean < slowest ? 0.04 : 0.005) * mean +
    weights.fork * ofWaits * Math.abs(mean - slowest) +
    (largest * mean) / slowest
  )
}

function setQueueErrors(
  visit: Visit,
  errors: ReadonlyMap<Visit, Errors>,
  { smooth, certain, theorems, change }: Solved,
): void {
  const { queue, limit, lost, waitProbability } = visit.inflow!
  const visitErrors = errors.get(visit)!
  const visits = visitsOf(queue)
  const work = total(visits, (one) => one.rate * heldBy(one).mean)
  if (work === 0) return
  const service = work / rateOf(visits)
  const ofLoad =
    total(
      visits,
      (one) => one.rate * (errors.get(one)!.rate * heldBy(one).mean + (queue.holds ? errors.get(one)!.served : 0)),
    ) / work
  if (queue.isOverloaded) {
    visitErrors.lost = (1 - lost) * (0.002 + (queue.limit === undefined ? ofLoad : 0.05))
    return
  }
  const isSmooth = visits.every((one) => smooth.has(one))
  const ofTheorem = visits.every((one) => certain.has(one) && !isGuarded(one)) ? 0 : 0.001
  const doubt = theorems.has(queue) ? ofTheorem : doubtOf(visit.inflow!, isSmooth) + 4 * change
  // How much faster than the load the wait grows. The waits within a limit are part of its rates already.
  const isBounded = limit !== undefined || queue.room < Infinity
  const steepness =
    (Math.sqrt(queue.servers) + 1 / Math.max(1 - queue.load, isBounded ? 0.2 : 1e-3)) *
    (queue.limit === undefined ? 1 : weights.held)
  const floor = weights.floor * service * Math.sqrt(Math.sqrt(waitProbability + 1e-12) / queue.servers)
  // The waits of closed-loop clients change no more than their whole cycle does.
  const most = limit !== undefined && limit.queue === undefined ? cycleOf(limit) / visit.wait.mean : Infinity
  const relative = doubt + ofLoad * Math.min(steepness, most)
  visitErrors.wait = relative * visit.wait.mean + Math.min(relative, 1) * floor
  if (relative === 0) return
  // Rare losses are known less well than frequent ones.
  if (queue.room < Infinity) visitErrors.lost = relative * (lost * (1 - lost) * (1 - math.ln(lost + 1e-9) / 2) + 1e-3)
  const mayBeOverloaded = queue.load * (1 + (queue.limit === undefined ? 2 * ofLoad : 0.15)) >= 1
  if (!isBounded && mayBeOverloaded) visitErrors.stall += 0.01
}

/**
 * The relative error of the mean wait of an inflow that no theorem covers: a term for each way in which its queue departs from one.
 * @param isSmooth whether the arrivals are those of a product-form network
 */
function doubtOf(inflow: Inflow, isSmooth: boolean): number {
  const { queue, limit, visits, waitProbability } = inflow
  const { spread = 1, copies, inflows } = queue
  const all = visitsOf(queue)
  const meanOf = (value: (visit: Visit) => number): number =>
    total(all, (visit) => visit.rate * value(visit)) / rateOf(all)
  const service = serviceOf(all)
  const scv = scvOf(service)
  const unlike = Math.min(2, Math.abs(math.ln(Math.max(scv, 0.1))))
  const excess = meanOf((visit) => visit.excess)
  const isLimited = inflows.some((one) => one.limit !== undefined)
  const isCompared = copies > 1 && spread !== 1 && spread !== 'round-robin'
  const mixed =
    meanOf((visit) => Math.abs(heldBy(visit).mean / service.mean - 1)) +
    Math.abs(serviceOf(visits).mean / service.mean - 1)
  // Copies that hold their servers count as independent, though closed-loop clients cannot fill all at once.
  const isFromCopies = (limit?.queue?.copies ?? 1) > 1
  const when = (holds: boolean, value: number): number => (holds ? value : 0)
  const doubt =
    weights.always +
    when(queue.servers > 1 || queue.room < Infinity, weights.service * unlike) +
    when(
      !isSmooth,
      weights.arrivals + weights.irregular * (isLimited ? 2 : 1) * Math.min(2, Math.abs(excess) / (1.1 + excess + scv)),
    ) +
    when(!isSmooth || spread !== 1, weights.constant * Math.max(0, 1 - 2 * scv)) +
    when(copies > 1 && spread === 'round-robin', weights.inTurn) +
    when(isCompared, weights.compared) +
    when(queue.isMisled, weights.misled) +
    when(isFromCopies && all.some(({ request }) => request.values['number'] !== undefined), weights.closedCopies) +
    when(queue.limit !== undefined, weights.holding + when(copies > 1, weights.heldCopies)) +
    when(
      isLimited,
      weights.limited * unlike + when(inflows.length > 1, weights.shared) + weights.mixed * Math.min(2, mixed),
    ) +
    when(limit !== undefined, weights.parallel * (1 - total(visits, ({ serialRate }) => serialRate) / rateOf(visits))) +
    weights.inStep * unlike * memoryOf(inflow, service.mean) +
    weights.repeated *
      Math.min(
        3,
        meanOf(({ repeats }) => repeats),
      )
  // The approximations are relatively worse for waits that are rare.
  const rarity = 1 + weights.rarity * Math.min(12, -math.ln(Math.max(waitProbability, 1e-9)))
  // At a saturated queue the wait of closed-loop clients follows from their number.
  const saturation = limit !== undefined && limit.queue === undefined ? math.pow(Math.min(1, queue.load), 16) : 0
  return doubt * rarity * (1 - (1 - weights.saturated) * saturation)
}

/** How far the clients come back in the order in which they left, from 0 to 1: their think time is long, and varies less than their stay. */
function memoryOf({ visits, wait }: Inflow, service: number): number {
  const stay = wait.mean + service
  return (
    total(visits, ({ rate, request: { values } }) => {
      const think = values['number'] === undefined ? undefined : (values['think'] as Law)
      if (think === undefined || think.mean === 0) return 0
      const deviation = Math.sqrt(think.variance)
      return (
        (rate * Math.max(0, 1 - deviation / think.mean) * stay * think.mean) / (stay + deviation) / (stay + think.mean)
      )
    }) / rateOf(visits)
  )
}
