/**
 * Diagnoses why a system meets or misses its objective. `measured.ts` gives the mean metrics of the runs by part; if
 * some runs miss the objective, only these count.
 * If all runs meet it, the reason names the busiest part (`whyItHolds`). Otherwise it names a saturated part
 * (`whyFull`) or, without one, the first finding of `without-overload.ts` that applies. `llm.ts` covers LLM servers
 * and quotas, and `network.ts` the network. `causes.ts` adds what raised the load or lowered the capacity: retries,
 * faults, cache misses. The rules are heuristics with fixed thresholds. They use no confidence intervals.
 * `trials.ts` then makes further runs: without the faults, and with the changes that `remedies.ts` proposes.
 * `meanwhile explain --until` and the explorer both show the diagnosis.
 * @module
 */
import { list } from '../../../analysis/words.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import { isCodeKind } from '../../../models/framework/model/description.ts'
import { hasServices } from '../../../models/framework/model/has-services.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { isBuiltIn } from '../../../models/parts/kinds.ts'
import { bottlenecks, fullUtilisation } from '../../../models/framework/systems/capacity/bottleneck.ts'
import { downstreamTimesOf, timesAt } from '../../../models/framework/systems/capacity/flow.ts'
import { describeHotCopy } from '../../../models/framework/systems/capacity/tell-overload.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import { counted, figure, perCent, quantity } from '../../../analysis/chart/amounts.ts'
import { clientsOf } from './load.ts'
import { Measured, type PartNames } from './measured.ts'
import { fullLink, slowNetwork } from './network.ts'
import type { Objective } from '../search/objective.ts'
import { whyWithoutOverload } from './without-overload.ts'
import { callBars, copyBars, handles, isHot, limitName, type Reason, slotsInWords } from './reason.ts'
import { faultOf, faultSentences, lessCapacity, moreCalls, retriesBefore, tooLate, waitedFor, when } from './causes.ts'
import { isLlm, whyLlmHolds, whyLlmIsFull, whyQuotaHolds } from './llm.ts'
import { keyOf, settingOf } from '../../../models/parts/setting-of.ts'

/** What the runs of a setting show. */
export interface Diagnosis extends Reason {
  readonly objective: Objective
  readonly runs: readonly RunRecord[]
  /** The runs that miss the objective; if there are any, the reason is about them. */
  readonly missed: readonly RunRecord[]
  readonly seen: Measured
  /** What `tryFaults` has found, a sentence each. */
  readonly trials?: readonly string[]
}

/**
 * Why a system meets its objective, or misses it.
 * @param runs of one setting, at least one; none has failed with an error
 */
export function diagnose(model: Model, runs: readonly RunRecord[], objective: Objective, names?: PartNames): Diagnosis {
  const missed = missing(objective, runs)
  const seen = new Measured(model, missed.length > 0 ? missed : runs, names)
  const parts = partsConcerned(seen, objective)
  if (missed.length === 0) return { ...withFailures(seen, parts), objective, runs, missed, seen }
  // A part may be called "network".
  const hasNetwork = model.network !== undefined
  const ofNetwork = hasNetwork ? slowNetwork(seen, objective) : undefined
  const reason =
    unmeasured(seen, objective) ??
    lastingOverload(seen, parts) ??
    (hasNetwork ? fullLink(seen) : undefined) ??
    whyFull(seen, parts) ??
    ofNetwork ??
    slowCallee(seen, objective) ??
    beyondReach(seen, objective) ??
    whyWithoutOverload(seen, parts)
  // Means over a run cannot tell which of several faults does the harm, so all are named.
  const unnamed = faultSentences(seen, parts).filter((fault) => !reason.sentences.join().includes(fault))
  // Calls on the network hold the slots of their callers.
  const besides = reason === ofNetwork ? [] : [ofNetwork?.headline ?? []].flat()
  return { ...reason, sentences: [...reason.sentences, ...besides, ...unnamed], objective, runs, missed, seen }
}

/** The runs that miss an objective, each by itself. */
function missing(objective: Objective, runs: readonly RunRecord[]): RunRecord[] {
  return runs.filter(
    (run) => objective.backlogOf(run) !== undefined || objective.excessOf(objective.meansOf([run])) > 0,
  )
}

/** Applies where a metric has no value although requests succeed, as a time to recover has without a fault. */
function unmeasured(seen: Measured, objective: Objective): Reason | undefined {
  const names = objective.expression.names.filter((name) =>
    seen.runs.every(({ responses }) => Number.isNaN(responses[name] ?? NaN)),
  )
  const fails = clientsOf(seen).some((one) => seen.responses[`${one}.success`] === 0)
  if (names.length === 0 || fails || seen.runs.some((run) => objective.backlogOf(run))) return undefined
  return { isUnmeasured: true, headline: `These runs have no value of ${list(names)}.`, sentences: [], bars: [] }
}

/**
 * Applies where a latency is missed, and is mostly the service time of one part behind another: four times all other
 * work and waits. For a percentile, a call counts in full if more requests make it than lie beyond that percentile.
 */
function slowCallee(seen: Measured, objective: Objective): Reason | undefined {
  if (activeFaults(seen.p).faults.length > 0) return undefined
  const found = objective.metrics.flatMap(({ name, quantile }) => {
    const [, clients = ''] = /^([^.]+)\.(?:mean|p[\d.]+)Latency$/.exec(name) ?? []
    if (!clientsOf(seen).includes(clients) || !(seen.metric(clients, 'success') > 0.995)) return []
    const latency = seen.responses[name]!
    const excessAt = (value: number): number => objective.excessOf({ ...seen.responses, [name]: value })
    return calleesOf(seen, clients).flatMap((part) =>
      [...seen.node(part).operations.keys()].flatMap((operation) => {
        const { work: time = 0 } = timesAt(seen.node(part), operation)
        const share = Math.min(1, seen.metric(operation, 'calls') / seen.metric(clients, 'throughput'))
        const adds = quantile === undefined ? share * time : share > 1 - quantile ? time : 0
        const wait = seen.metric(part, 'meanWait') + seen.metric(part, 'cpuWait')
        const rest = Math.max(wait, Math.abs(seen.metric(clients, 'meanLatency') - share * time))
        // The 99th percentile of an exponential time is 4.6 times its mean.
        const alone = quantile === undefined ? adds : Math.min(latency - 5 * rest, 5 * adds)
        return adds > 4 * rest && excessAt(alone) > Math.max(0, excessAt(0)) ? { part, time, share, adds } : []
      }),
    )
  })
  const [slowest] = found.toSorted((a, b) => b.adds - a.adds)
  if (slowest === undefined) return undefined
  const { part, time, share } = slowest
  return {
    part,
    isServiceTime: true,
    headline: `Calls to ${seen.name(part)} take too long.`,
    sentences: [
      `${perCent(share)} of the requests wait for it, and a call takes ${quantity(time, 's')} on average without any queueing.`,
    ],
    bars: [],
  }
}

/** The stations and services behind others that only these clients reach, and always wait for. */
function calleesOf(seen: Measured, clients: string): string[] {
  const isServer = (part: string): boolean => ['station', 'service'].includes(seen.kindOf(part))
  const isAwaited = (part: string): boolean =>
    seen.node(part).flow.patience !== 0 &&
    seen.callersOf(part).every(({ calls }) => calls.every((call) => call.to !== part || !call.optional))
  const shared = clientsOf(seen).flatMap((one) => (one === clients ? [] : seen.downstream(one)))
  return seen
    .downstream(clients, isAwaited)
    .filter((part) => isServer(part) && !shared.includes(part) && seen.upstream(part).some(isServer))
}

/** Applies where the clients would miss the objective even if no request waited or failed. */
function beyondReach(seen: Measured, objective: Objective): Reason | undefined {
  const times = downstreamTimesOf(seen.graph)
  const hasLoadFault = activeFaults(seen.p).faults.some(({ kind }) => kind === 'load')
  const best: Record<string, number> = {}
  const sentences = new Set<string>()
  for (const name of objective.expression.names) {
    const [part = '', key = ''] = name.split('.')
    if (!clientsOf(seen).includes(part)) return undefined
    if (seen.model.metrics[name]?.kind === 'success') best[name] = 1
    else if (
      key === 'throughput' &&
      seen.kindOf(part) === 'open-clients' &&
      typeof seen.runs[0]!.parameters[keyOf(part, 'open-clients.rate')] === 'number' &&
      !hasLoadFault
    ) {
      best[name] = seen.callingRate(part)
      sentences.add(`Only ${figure(best[name])} requests per second come from ${seen.name(part)}.`)
    } else if (key === 'meanLatency') {
      best[name] = Math.min(times.get(part)!, seen.metric(part, key))
      sentences.add(`A request from ${seen.name(part)} needs at least ${quantity(times.get(part)!, 's')} on average.`)
    } else return undefined
  }
  if (objective.excessOf(best) <= 0) return undefined
  return {
    headline: 'It would miss the objective even without waits and failures.',
    sentences: [...sentences],
    bars: [],
  }
}

/** An objective may allow requests to fail, and then "it holds" is not the whole truth. */
function withFailures(seen: Measured, parts: readonly string[]): Reason {
  const clients = clientsOf(seen)
  const failing = clients.filter((one) => parts.includes(one) && (seen.responses[`${one}.success`] ?? 1) < 0.98)
  if (failing.length === 0) return whyItHolds(seen, parts, 'It holds')
  const shares = failing.map(
    (one) =>
      `${perCent(1 - seen.metric(one, 'success'))} of the requests${clients.length > 1 ? ` from ${seen.name(one)}` : ''}`,
  )
  const reason = whyItHolds(seen, parts, 'It meets the objective')
  return {
    ...reason,
    sentences: [...reason.sentences, `${reason.statesRejections ? 'In all,' : 'Yet'} ${list(shares)} fail.`],
  }
}

/** The parts that an objective is about and those that they call, callers first; for a part in the middle, its callers too. */
function partsConcerned(seen: Measured, { expression }: Objective): string[] {
  const clients = clientsOf(seen)
  const named = expression.names.map((name) => name.split('.')[0]!).filter((part) => seen.graph.has(part))
  const starts = clients.filter((one) => seen.downstream(one).some((part) => named.includes(part)))
  const all = new Set((starts.length > 0 ? starts : clients).flatMap((one) => seen.downstream(one)))
  return [...all].toSorted((a, b) => seen.upstream(a).length - seen.upstream(b).length)
}

/**
 * The busiest part of a system that meets its objective, and how far it is from full.
 * @param parts callers first
 * @param holds the opening words of the headline
 */
function whyItHolds(seen: Measured, parts: readonly string[], holds: string): Reason {
  const part = seen.busiestOf(parts)
  const ofQuota = whyQuotaHolds(seen, parts, part === undefined ? 0 : seen.highestUtilisation(part), holds)
  if (ofQuota !== undefined) return ofQuota
  if (parts.every((one) => !(seen.slots(one) < Infinity))) {
    const hasOwn = parts.map((one) => seen.kindOf(one)).some((kind) => !isBuiltIn(kind) && !isCodeKind(kind))
    const rest = hasOwn
      ? 'the limits of your own parts are not known'
      : 'no part has a limit on its servers, threads or CPU'
    return { headline: `${holds}, but ${rest}.`, sentences: [], bars: [] }
  }
  if (part === undefined || seen.highestUtilisation(part) < 0.005)
    return { headline: `${holds}, and no part is near full.`, sentences: [moreCalls(seen, parts.at(-1)!)], bars: [] }
  const busy = seen.metric(part, 'utilisation')
  if (seen.highestUtilisation(part) > 0.5 && isHot(seen, part))
    return {
      part,
      headline: `${holds}. The busiest copy of ${seen.name(part)} is ${perCent(seen.highestUtilisation(part))} busy.`,
      sentences: [`The average of the ${counted(seen.copies(part), 'copies')} is ${perCent(busy)}.`],
      bars: copyBars(seen, part),
    }
  if (isLlm(seen, part)) return whyLlmHolds(seen, part, holds)
  const arriving = seen.arrivalRate(part)
  const capacity = seen.capacity(part)
  const rejected = seen.rejectedShare(part)
  if (busy >= fullUtilisation)
    return {
      part,
      coveredParts: [part],
      statesRejections: rejected > 0.005,
      headline: `${holds}, though ${seen.name(part)} is full.`,
      sentences: [
        `${figure(arriving)} calls per second arrive and its ${handles(seen, part, capacity)}${rejected > 0.005 ? `, so ${perCent(rejected)} are rejected` : ''}.`,
      ],
      bars: callBars(arriving, 'Calls it handles', capacity),
    }
  // The time per call of a part that fails, or whose size changes, says little about what it could handle.
  const { scaling, flow } = seen.node(part)
  const isKnown =
    capacity > arriving && seen.metric(part, 'failed') < 0.005 && (scaling ?? flow.growsFrom) === undefined
  const times = `${figure(capacity / arriving, capacity < 1.1 * arriving ? 3 : 2)} times as many as arrive`
  const its = capacity === seen.nominalCapacity(part) ? 'Its' : 'At the present time per call, its'
  return (
    catchesUp(seen, part) ?? {
      part,
      statesRejections: rejected > 0.005,
      headline: `${holds}. The busiest part, ${seen.name(part)}, is ${perCent(busy)} busy.`,
      sentences: [
        isKnown ? `${its} ${handles(seen, part, capacity, true)} calls per second, ${times}.` : undefined,
        rejected > 0.005 ? `At times it is full, and it rejects ${perCent(rejected)} of its calls.` : undefined,
        moreCalls(seen, part),
      ],
      bars: isKnown
        ? callBars(arriving, 'Calls it can handle', capacity)
        : [
            { label: 'Busy', value: busy, text: perCent(busy) },
            { label: 'Full', value: 1, text: perCent(1) },
          ],
    }
  )
}

/**
 * Explains why a part has recovered from an overload during the warm-up: even with all attempts of the one retry before
 * it, the load is below its capacity. Undefined in any other case.
 */
function catchesUp(seen: Measured, part: string): Reason | undefined {
  const wasOverloaded = seen.overloads.some(
    (one) => one.part === part && (one.until ?? Infinity) <= seen.runs[0]!.warmUp,
  )
  const retries = seen.upstream(part).filter((one) => seen.kindOf(one) === 'retry')
  const [retry] = retries
  if (!wasOverloaded || retry === undefined || retries.length > 1) return undefined
  const attempts = Number(settingOf(seen.p, retry, 'retry.attempts'))
  const requests = seen.arrivalRate(part)
  const capacity = seen.capacity(part)
  const worst = requests * attempts
  if (attempts < 2 || requests !== seen.arrivalRate(retry) || !(worst < capacity)) return undefined
  const [first, second] = callBars(worst, 'Calls it handles', capacity)
  return {
    part,
    headline: `${seen.subject(part)} catches up.`,
    sentences: [
      `Even when every call times out, only ${figure(requests)} requests × ${attempts} attempts = ${figure(worst)} calls per second arrive.`,
      `Its ${handles(seen, part, capacity)}, so the queue empties.`,
    ],
    bars: first && second ? [{ ...first, label: 'Calls at worst' }, second] : [],
  }
}

/**
 * The overload that `meanwhile run` reports of a service, or where copies are down for good. Means would mislead here:
 * dead copies count as idle, and calls that share an overloaded CPU are counted only when they end.
 */
function lastingOverload(seen: Measured, parts: readonly string[]): Reason | undefined {
  const overload = seen.overloads
    .filter((one) => parts.includes(one.part) && !(one.until || one.lasts || one.isHidden || one.isClosed))
    .findLast(({ part, down }) => down || seen.limitOf(part))
  if (overload === undefined) return undefined
  const { part, down, comes, does } = overload
  const limit = seen.limitOf(part)
  return {
    part,
    isFull: true,
    ...(when(overload) === '' ? { coveredParts: [part] } : { coversPeak: true }),
    headline: `${seen.subject(part)} is overloaded${when(overload)}.`,
    sentences: [
      `Without retries, ${figure(comes)} calls per second arrive, and it can handle ${overload.isBestCase ? 'at most ' : ''}${figure(does)}${down ? ` with ${counted(down, 'copies')} down` : ''}.`,
      overload.hot && describeHotCopy(overload.hot),
      moreCalls(seen, part),
      limit && `Each copy is bound by its ${limitName(seen, limit)}.`,
    ],
    bars: callBars(comes, 'Calls it can handle', does),
  }
}

/** Utilisation from which a part is the bottleneck of a system that misses its objective. */
const nearlyFull = 0.9

/**
 * Why a system with a full part misses its objective; undefined if none is full.
 * @param parts callers first
 */
function whyFull(seen: Measured, parts: readonly string[]): Reason | undefined {
  const limited = parts.filter((one) => seen.slots(one) < Infinity && !seen.shedsOptionalCalls(one))
  // One that is full only towards the end of the run has a lower mean.
  const full = limited.filter((one) => seen.highestUtilisation(one) >= (seen.hasBacklog(one) ? 0.5 : nearlyFull))
  // Calls pile up at the first full part. What keeps it full follows from the same rule as in `run` and `plan`.
  const front = full.find((one) => seen.hasBacklog(one)) ?? full[0]
  if (front === undefined) return undefined
  const limiting = bottlenecks(seen.graph, seen, seen.overloads)(front)
  const part = limited.findLast((one) => limiting.includes(one)) ?? front
  if (isHot(seen, part)) return hotCopy(seen, part)
  if (isLlm(seen, part)) return whyLlmIsFull(seen, part)
  const arriving = seen.arrivalRate(front)
  const isBehind = seen.hasBacklog(front) && seen.metric(front, 'utilisation') < fullUtilisation
  const handled = isBehind ? seen.throughput(front) : seen.capacity(front)
  const isAbove = arriving > 1.01 * handled
  const label = isAbove ? 'Calls it handles' : 'Calls it can handle'
  const isCounted = !seen.hasUncountedCalls(front) || (isAbove && !hasServices(seen.model))
  const bars = isCounted ? callBars(arriving, label, handled, part === front ? undefined : seen.name(front)) : []
  const reason = {
    part,
    isFull: true,
    headline: `${seen.subject(part)} is the bottleneck.`,
    bars,
    coveredParts: [part, front],
  }
  const more = moreCalls(seen, part)
  const end = outcome(seen, front, isAbove)
  if (part !== front) {
    const busy = `It is ${perCent(seen.metric(part, 'utilisation'))} busy and holds up the ${slotsInWords(seen, front)} of ${seen.name(front)}`
    const left =
      isAbove && isCounted
        ? `, which finish${slotsInWords(seen, front).startsWith('single') ? 'es' : ''} ${figure(handled)} of ${figure(arriving)} calls per second`
        : ''
    return { ...reason, sentences: [`${busy}${left}${end}.`, faultOf(seen, part), more] }
  }
  const slow = waitedFor(seen, part)
  const causes = [faultOf(seen, slow ?? part), more, lessCapacity(seen, part)]
  const capacity = handles(seen, part, handled, !isAbove)
  const against = more?.includes(` ${figure(arriving)} `)
    ? `${retriesBefore(seen, part).length > 0 ? 'Its' : `${seen.subject(part)}’s`} ${capacity}`
    : `${figure(arriving)} calls per second arrive and its ${capacity}`
  const load = isCounted
    ? against
    : `Calls pile up, and ${seen.name(part)} finishes ${figure(seen.throughput(part))} per second`
  return {
    ...reason,
    ...(slow !== undefined && { headline: `${seen.subject(part)} is full of calls that wait for ${seen.name(slow)}.` }),
    sentences: [...causes, `${load}${end}.`, causes.some(Boolean) ? undefined : tooLate(seen, part)],
  }
}

/** What becomes of the calls to a full part, as the end of a sentence. */
function outcome(seen: Measured, part: string, isAbove: boolean): string {
  const rejected = seen.rejectedShare(part)
  const wait = seen.metric(part, 'meanWait')
  if (rejected > 0.005) return `, so ${perCent(rejected)} are rejected`
  if (isAbove && seen.hasBacklog(part)) return ', so the queue keeps growing'
  return wait > 0 ? `, so calls wait ${quantity(wait, 's')} on average` : ''
}

function hotCopy(seen: Measured, part: string): Reason {
  const router = seen.upstream(part).find((one) => settingOf(seen.p, one, 'balancer.policy') === 'hash')
  const rejected = seen.rejectedShare(part)
  return {
    part,
    isFull: true,
    coveredParts: [part],
    headline: `The busiest copy of ${seen.name(part)} is the bottleneck.`,
    sentences: [
      `It is ${perCent(seen.highestUtilisation(part))} busy, while the average of the ${counted(seen.copies(part), 'copies')} is ${perCent(seen.metric(part, 'utilisation'))}.`,
      faultOf(seen, part),
      router && `${seen.subject(router)} sends all calls for a key to the same copy.`,
      rejected > 0.005 ? `${perCent(rejected)} of all calls are rejected.` : undefined,
    ],
    bars: copyBars(seen, part),
  }
}
