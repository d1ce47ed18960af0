import type { Censored, Law } from '../../../../engine/index.ts'
import { isCodeKind } from '../../model/description.ts'
import { largest, smallest } from '../../values/extremes.ts'
import { type Remark, stillWaits, waitsMatter } from '../../metrics/remarks.ts'
import { ownValues } from '../parts/system-parts.ts'
import { roundedQuantity } from '../../values/quantity.ts'
import { imbalanceOf, overloadedBy, type RunFindings, saturatedUtilisation } from './bottleneck.ts'
import { type SufficientSize, sufficientSizeFromRun, burstsAt, waitsForItself } from './measured-size.ts'
import { describeSufficientSizes } from './tell-overload.ts'
import { roundedPercent, toDigits } from '../../values/numbers.ts'
import { usesOwnPolicy } from '../../model/policy/policy.ts'
import { poolOf } from '../calls/seen.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import { copiesDownForGood } from './copies-down.ts'
import { nodesInOrder } from './flow.ts'
import { settingOf } from './uneven-load.ts'

const mergeCensored = (a: Censored, b: Censored): Censored => ({
  statistic: a.statistic,
  waiting: a.waiting + b.waiting,
  observed: a.observed + b.observed,
  longest: Math.max(a.longest, b.longest),
})

/** The part that a statistic belongs to, by the prefix of its name; empty if there is none. */
function partOf({ statistic }: Censored, graph: RunFindings['graph']): string {
  let dot = statistic.indexOf('.')
  while (dot >= 0 && !graph.has(statistic.slice(0, dot))) dot = statistic.indexOf('.', dot + 1)
  return statistic.slice(0, Math.max(0, dot))
}

/** The advice if a user's balancing policy saturates a copy of a part while others have capacity to spare. */
function describeImbalance(part: string, { graph, p, responses }: RunFindings): string | undefined {
  const busiest = responses[`${part}.busiest`] ?? 0
  const mean = responses[`${part}.utilisation`] ?? 1
  if (!(busiest >= saturatedUtilisation && mean < fullUtilisation)) return undefined
  // Copies that are added late, or are down, lower the mean without any imbalance.
  const node = graph.get(part)!
  const crashes = activeFaults(p).faults.some(
    ({ kind, parts }) => kind === 'crash' && parts.some((name) => poolOf(name) === part),
  )
  if (crashes || node.scaling !== undefined || copiesDownForGood(node, p) > 0) return undefined
  const balancer = [...graph.values()].find(
    (one) =>
      one.calls.some(({ to }) => to === part) && usesOwnPolicy({ 'policy.file': settingOf(one, 'policy.file', p) }),
  )
  if (balancer === undefined) return undefined
  return `The policy of ${balancer.name} loads ${part} unevenly: the busiest copy has a utilisation of ${roundedPercent(busiest)}, and the mean of all is ${roundedPercent(mean)}. Spread the calls more evenly before you add capacity.`
}

/** Warnings about jobs still waiting at the end of a run: one per part, with its bottleneck and a sufficient size. */
export function backlogWarnings(findings: RunFindings): Remark[] {
  const { graph, p, censored, predicted, bottlenecksOf } = findings
  const names = [...graph.keys()]
  const byPart = new Map(names.map((name): [string, Censored[]] => [name, []]))
  const others: Censored[] = []
  for (const one of censored) (byPart.get(partOf(one, graph)) ?? others).push(one)
  const none = { waiting: 0, observed: 0, longest: 0 }
  // In a closed loop the queue length is steady, so the means are not biased.
  const isClosed = (part: string): boolean => predicted.some((one) => one.part === part && one.isClosed === true)
  const waits = names.flatMap((name) => {
    // Sum over all copies.
    const all = byPart.get(name)!.reduce(mergeCensored, { statistic: name, ...none })
    if (!waitsMatter(all)) return []
    const causes = bottlenecksOf(name)
    return all.waiting < all.observed && causes.every(isClosed) ? [] : [{ name, all, causes }]
  })
  // With workPerCall, a request to a box waits once for each of its turns.
  const jobsServed = (name: string, { observed }: Censored): number => {
    const worksPerCall = (key: string): boolean =>
      key.startsWith(`${name}.`) && /(?<!\.env)\.workPerCall$/.test(key) && (p[key] as Law).mean > 0
    if (!isCodeKind(graph.get(name)!.kind.name) || !Object.keys(p).some(worksPerCall)) return observed
    const of = (metric: string): number => findings.responses[`${name}.${metric}`] ?? 0
    return of('calls') * (1 - of('failed')) * (findings.measured ?? NaN)
  }
  const sufficientSizes = (part: string): readonly SufficientSize[] => {
    const overload = predicted.find((one) => one.part === part)
    if (describeImbalance(part, findings) !== undefined) return overload === undefined ? [] : [overload]
    // A run may show a hot copy that the prediction does not know of.
    if (overload !== undefined && (overload.hot !== undefined || imbalanceOf(part, graph, findings) === 1))
      return [overload]
    const caused = waits.filter(({ causes }) => causes.includes(part))
    // The pools, threads or consumers of a caller may be the limit, which more of a part that is not full would not lift.
    const isFull = (findings.responses[`${part}.utilisation`] ?? 1) >= fullUtilisation
    const hasLimit = (name: string): boolean =>
      graph.get(name)!.flow.limits !== undefined || graph.get(name)!.kind.name === 'queue'
    if (!isFull && caused.every(({ name }) => name !== part && hasLimit(name))) return []
    // Scale up by the unserved jobs, at the part where their fraction is largest.
    // A waiting request holds back the rest of its session.
    const requests = largest([...graph.values()].map(({ flow }) => flow.session?.requests ?? 1))
    const served = smallest(
      caused.map(({ name, all }) => jobsServed(name, all) / (jobsServed(name, all) + requests * all.waiting)),
    )
    return sufficientSizeFromRun(part, findings, served)
  }
  const ofParts = waits.map(({ name, all, causes }): Remark => {
    const hidden = predicted.filter(({ part, isHidden = false }) => isHidden && !causes.includes(part))
    const enough = [...causes.flatMap(sufficientSizes), ...hidden]
    const sentences = [...causes.map((part) => describeImbalance(part, findings)), describeSufficientSizes(enough, p)]
    const advice = sentences.map((one) => (one ? ` ${one}` : '')).join('')
    const oldest = `, the oldest for ${toDigits(all.longest, 3)} s`
    const text = `${overloadedBy(name, causes)}: ${all.waiting} jobs are still waiting at the end of the run${oldest}.${advice} Mean times leave these jobs out and are too low.`
    // A message queue that fills up will reject its producers.
    const { isLimited, patience } = graph.get(name)!.flow
    return { kind: 'censored', subject: name, text, causes, ...(isLimited && patience === 0 && { spares: [] }) }
  })
  return [...ofParts, ...others.filter(waitsMatter).map(stillWaits)]
}

/** Warnings about parts that have been full in a run, although their jobs can need a second slot. */
export function deadlockWarnings({ graph, responses }: RunFindings): Remark[] {
  const hasBeenFull = (part: string): boolean =>
    ['meanWait', 'queueLength'].some((metric) => (responses[`${part}.${metric}`] ?? 0) > 0)
  return [...graph.keys()]
    .filter((part) => hasBeenFull(part) && waitsForItself(part, graph))
    .map((part) => ({
      kind: 'risk',
      subject: `${part}: deadlock`,
      text: `${part} can deadlock: it has been full, and a job that holds one of its slots may wait for another. Give the inner calls a pool of their own, or fewer callers than slots.`,
    }))
}

/** Warnings about parts that have kept up in a run, but would not with all attempts of the retries before them. */
export function stormWarnings({ graph, responses, censored }: RunFindings): Remark[] {
  if (![...graph.values()].some(({ flow }) => (flow.attempts ?? 1) > 1) || censored.some(waitsMatter)) return []
  // The least factor by which the calls of each part grow. It is 0 behind anything that bounds or sheds them.
  const growths = new Map<string, number>()
  return nodesInOrder(graph).flatMap(({ name, flow, to }): Remark[] => {
    const sheds = flow.isLimited === true || Math.min(flow.room ?? Infinity, flow.queueLimit ?? Infinity) < Infinity
    const growth = sheds ? 0 : (growths.get(name) ?? (flow.begins === undefined ? 0 : 1))
    const passesAll = growth > 0 && (flow.places ?? Infinity) === Infinity && flow.patience !== 0
    const passed = passesAll ? (growth * (flow.attempts ?? 1)) / (responses[`${name}.tries`] || 1) : 0
    for (const edge of to)
      growths.set(edge.to, Math.min(edge.call.async ? 0 : passed, growths.get(edge.to) ?? Infinity))
    const load = responses[`${name}.utilisation`] ?? 0
    if (!(load < saturatedUtilisation && load * growth > 1)) return []
    const text = `${name} can collapse: once a burst makes calls time out, all attempts together exceed its capacity for good. Limit the retries with a budget, or limit its queue.`
    return [{ kind: 'risk', subject: `${name}.utilisation`, text }]
  })
}

/** Fraction of rejected jobs, and of failed client requests, above which a warning is given. */
const notableFraction = 0.05
/** Utilisation above which a part rejects jobs because it is too small, and not because of bursts. */
const fullUtilisation = 0.9

/** Warnings about full parts that reject enough jobs for clients to notice, if only the run shows it. */
export function rejectionWarnings(findings: RunFindings): Remark[] {
  const { graph, p, responses, bottlenecksOf } = findings
  const parts = [...graph.values()]
  const fails = (name: string): boolean =>
    ['success', 'taskSuccess'].some((metric) => (responses[`${name}.${metric}`] ?? 1) < 1 - notableFraction)
  if (!parts.some(({ name, kind }) => kind.isCalled === false && fails(name))) return []
  const predicted = new Set(findings.predicted.flatMap(({ part, sheds }) => (sheds ? [] : part)))
  return parts.flatMap((node): Remark[] => {
    const {
      name,
      kind,
      flow: { places: slots, isLimited = false, sheds = false },
    } = node
    const arrivalRate = responses[`${name}.calls`] ?? 0
    const refused = rejectionRate(name, findings) / arrivalRate
    const of = (metric: string): number => responses[`${name}.${metric}`] ?? NaN
    const message = refused > notableFraction ? kind.tellRejections?.(name, ownValues(node, p), of) : undefined
    if (message !== undefined) return [{ kind: 'overloaded', subject: name, text: message, causes: [name] }]
    if (slots === undefined || !isLimited || !(refused > notableFraction)) return []
    // It has a warning of a deadlock, which says what helps.
    if (waitsForItself(name, graph)) return []
    const causes = bottlenecksOf(name)
    if (causes.some((part) => predicted.has(part) || !((responses[`${part}.utilisation`] ?? 0) >= fullUtilisation)))
      return []
    const rejects = `it rejects ${roundedPercent(refused)} of ${toDigits(arrivalRate, 3)}/s.`
    // Whoever studies load shedding has chosen the capacity.
    if (sheds) return [{ kind: 'overloaded', subject: name, text: `${name} sheds load: ${rejects}`, causes }]
    const enough = causes.flatMap((part) => sufficientSizeFromRun(part, findings, 1 - refused))
    const text = `${overloadedBy(name, causes)}: ${rejects} ${describeSufficientSizes(enough, p)}`
    return [{ kind: 'overloaded', subject: name, text, causes }]
  })
}

/** Lower bound on the jobs that a part rejects itself, 1/s: its failures may include those of downstream parts. */
function rejectionRate(name: string, { graph, responses }: RunFindings): number {
  const rateOf = (part: string, metric: 'refused' | 'failed'): number | undefined => {
    const share = responses[`${part}.${metric}`]
    return share == null ? undefined : share * (responses[`${part}.calls`] ?? 0)
  }
  const failedDownstream = (part: string, path: readonly string[] = []): number =>
    graph.get(part)!.calls.reduce((sum, { to }) => sum + (path.includes(to) ? 0 : failedBy(to, [...path, to])), 0)
  const failedBy = (part: string, path: readonly string[]): number => {
    const { isLimited = false, passes = 1 } = graph.get(part)!.flow
    const refused = rateOf(part, 'refused') ?? (isLimited || passes < 1 ? Infinity : 0)
    return rateOf(part, 'failed') ?? refused + failedDownstream(part, path)
  }
  return rateOf(name, 'refused') ?? (rateOf(name, 'failed') ?? 0) - failedDownstream(name)
}

/** Share of the latency of clients below which the waits at a part are not worth more capacity. */
const notableWaitShare = 0.1

/** Warnings about parts whose capacity is enough on average but not during bursts, if only the run shows it. */
export function burstWarnings(findings: RunFindings): Remark[] {
  const parts = [...findings.graph.keys()]
  const of = (part: string, metric: string): number => findings.responses[`${part}.${metric}`] ?? 0
  // By Little's law, the share of the latency is that of the requests in flight.
  const inFlight = parts.reduce((sum, part) => sum + of(part, 'throughput') * of(part, 'meanLatency'), 0)
  return parts.flatMap((part): Remark[] => {
    const bursts = burstsAt(part, findings)
    if (bursts === undefined || findings.predicted.some((one) => one.part === part)) return []
    if (bursts.wait * of(part, 'calls') < notableWaitShare * inFlight) return []
    const [waited, held] = [bursts.wait, bursts.holdingTime].map((time) => roundedQuantity(time, 's'))
    const enough = describeSufficientSizes(sufficientSizeFromRun(part, findings, 1), findings.p)
    const text = `${part} is saturated during bursts: jobs wait ${waited} on average, for ${held} of service. ${enough}`
    return [{ kind: 'overloaded', subject: part, text, causes: [part] }]
  })
}
