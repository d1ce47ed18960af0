// Sentences for a diagnosis, on what raises the load of a part or lowers its capacity: retries, faults, cache misses.
// `seen` holds the mean metrics of the runs. A part "before" another calls it, directly or not; one "behind" is called.

import { largest } from '../../../models/framework/values/extremes.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import { pickedCount } from '../../../models/framework/parameters/faults/language.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import { struckBy } from '../../../models/framework/systems/capacity/copies-down.ts'
import type { Overload } from '../../../models/framework/model/load.ts'
import { counted, figure, perCent, quantity } from '../../../analysis/chart/amounts.ts'
import type { Measured } from './measured.ts'
import type { Reason } from './reason.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { settingOf } from '../../../models/parts/setting-of.ts'

/** Shares and excesses below this are not worth a sentence. */
const notable = 0.05

/** The retries before a part that repeat a notable share of their calls. */
export const retriesBefore = (seen: Measured, part: string): string[] =>
  seen.upstream(part).filter((one) => seen.kindOf(one) === 'retry' && seen.metric(one, 'tries') > 1 + notable)

/** Why more calls come to a part than clients send, or than they would without a fault; undefined if they do not. */
export function moreCalls(seen: Measured, part: string): string | undefined {
  const before = seen.upstream(part)
  const ofKind = (kind: string, metric: string): string | undefined =>
    before.find((one) => seen.kindOf(one) === kind && seen.metric(one, metric) > notable)
  const retries = retriesBefore(seen, part)
  if (retries.length > 0) return multiplied(seen, retries)
  const service = before.find((one) => seen.metric(one, 'client.tries') > 1 + notable)
  if (service !== undefined)
    return `${seen.subject(service)} makes ${figure(seen.metric(service, 'client.tries'))} attempts per call.`
  const fallback = ofKind('fallback', 'fellBack')
  const [first, ...alternatives] = fallback === undefined ? [] : seen.node(fallback).calls
  if (fallback !== undefined && alternatives.some(({ to }) => seen.downstream(to).includes(part))) {
    return `${perCent(seen.metric(fallback, 'fellBack'))} of the calls to ${seen.name(first!.to)} fail and fall back.`
  }
  const cache = before.find((one) => seen.kindOf(one) === 'cache' && seen.metric(one, 'calls') > 0)
  if (cache !== undefined)
    return `${seen.subject(cache)} answers ${perCent(seen.metric(cache, 'hits'))} of the reads itself and passes on ${figure(seen.metric(cache, 'fetches'))} per second.`
  const queue = [part, ...before].find((one) => seen.kindOf(one) === 'queue' && failingBehind(seen, one) > notable)
  if (queue === undefined) return undefined
  return `${perCent(failingBehind(seen, queue))} of the deliveries fail.`
}

/** The share of failed calls at the last station downstream of a queue. */
function failingBehind(seen: Measured, queue: string): number {
  const last = seen.downstream(queue).findLast((one) => seen.kindOf(one) === 'station')
  return last === undefined ? 0 : seen.metric(last, 'failed')
}

/** The sentence on retry amplification: requests times the attempts of each layer of retries. */
function multiplied(seen: Measured, retries: readonly string[]): string {
  // Only retries that call each other multiply.
  const innermost = retries.find(
    (one) => !seen.downstream(one).some((other) => other !== one && retries.includes(other)),
  )
  const chain = retries
    .filter((one) => seen.downstream(one).includes(innermost ?? one))
    .toSorted((a, b) => seen.downstream(b).length - seen.downstream(a).length)
  const requests = toDigits(seen.arrivalRate(chain[0]!), 3)
  const tries = chain.map((one) => toDigits(seen.metric(one, 'tries'), 3))
  const calls = tries.reduce((all, each) => all * each, requests)
  const sum = `${counted(requests, 'requests')} × ${tries.join(' × ')} attempts = ${figure(calls)} calls per second`
  return `Retries multiply the load: ${sum}.`
}

/** When a fault ends, s; Infinity if it lasts or repeats. */
export const endOf = (fault: PartFault, intensity: number): number =>
  typeof fault.for === 'number' && !('every' in fault) ? (fault.at ?? 0) + intensity * fault.for : Infinity

/** The faults that strike a part while the runs measure, each with the number of copies, unless it strikes the whole part. */
function faultsAt(seen: Measured, part: string): { fault: PartFault; end: number; copies: number | undefined }[] {
  const { faults, intensity } = activeFaults(seen.p)
  const { warmUp, horizon } = seen.runs[0]!
  return faults.flatMap((fault) => {
    const struck = struckBy(fault, seen.node(part), seen.copies(part))
    const end = endOf(fault, intensity)
    if (struck.length === 0 || (fault.at ?? 0) >= horizon || end <= warmUp) return []
    const named = struck.includes(part) ? undefined : struck.length
    return {
      fault,
      end,
      copies: fault.pick === undefined ? named : pickedCount(fault.pick, named ?? seen.copies(part)),
    }
  })
}

/** What faults do to some parts while the runs measure, a sentence each; undefined if none strikes them. */
export function faultOf(seen: Measured, ...parts: readonly string[]): string | undefined {
  return faultSentences(seen, parts).join(' ') || undefined
}

/** A sentence for each fault of some parts. */
export function faultSentences(seen: Measured, parts: readonly string[]): string[] {
  const { warmUp, horizon } = seen.runs[0]!
  const sentences = parts.flatMap((part) =>
    faultsAt(seen, part).flatMap(({ fault, end, copies }) => {
      const { at = 0, for: length = Infinity } = fault
      const some = copies === undefined ? seen.name(part) : `${counted(copies, 'copies')} of ${seen.name(part)}`
      const does = inWords(fault)?.replace('…', () =>
        fault.zones && fault.parts.length > 1 ? `copies in zone ${fault.zones.join(' and ')}` : some,
      )
      if (fault.kind === 'rollout') return `A rollout that starts at ${quantity(at, 's')} ${does}.`
      const isOnce = !('every' in fault) && typeof length === 'number'
      const span = when({ ...(at > warmUp && { from: at }), ...(end < horizon && { from: at, until: end }) })
      return does === undefined ? [] : `A fault ${does}${isOnce ? span : ' at times'}.`
    }),
  )
  return [...new Set(sentences)]
}

/** The services of which some copies, but not all, go down and stay in use for a while. */
export const withDeadCopies = (seen: Measured): string[] =>
  [...seen.graph.keys()].filter(
    (part) =>
      Number(seen.node(part).flow.notReadyAfter) > 0 &&
      faultsAt(seen, part).some(
        ({ fault, copies = Infinity }) => /crash|partition|pause/.test(fault.kind) && copies < seen.copies(part),
      ),
  )

/** The least-loaded balancer that keeps calling a copy of a part that fails at once, if there is one. */
export function misledBalancer(seen: Measured, part: string): string | undefined {
  const failsAtOnce = faultsAt(seen, part).some(
    ({ fault, copies = Infinity }) =>
      copies < seen.copies(part) &&
      (fault.kind === 'crash' ? !fault.silent : fault.kind === 'fail' && !fault.after && (fault.share ?? 1) === 1),
  )
  const isChecked = [...seen.graph.values()].some(({ given }) => given['watches'] === part)
  if (!failsAtOnce || isChecked) return undefined
  return seen
    .callersOf(part)
    .find(({ name, flow }) => settingOf(seen.p, name, 'balancer.policy') === 'least-loaded' && !flow.failsOver)?.name
}

/** What a fault does, with `…` in place of its target; undefined for a drop in load or a speed-up. */
function inWords(fault: PartFault): string | undefined {
  if (fault.kind === 'slow') return fault.by > 1 ? `makes … ${figure(fault.by)} times slower` : undefined
  if (fault.kind === 'fail')
    return (fault.share ?? 1) < 1 ? `fails ${perCent(fault.share!)} of the calls to …` : 'makes … fail'
  if (fault.kind === 'load') return fault.by > 1 ? `multiplies the load from … by ${figure(fault.by)}` : undefined
  return {
    crash: 'takes … down',
    rollout: 'replaces the copies of …',
    churn: 'takes … down again and again',
    partition: 'cuts … off',
    pause: 'pauses …',
    loss: 'loses calls to …',
    delay: 'delays calls to …',
  }[fault.kind]
}

/** Why a part has less capacity than its setting suggests; undefined if it has not, or the runs do not show why. */
export function lessCapacity(seen: Measured, part: string): string | undefined {
  const { scaling, flow, kind } = seen.node(part)
  if (scaling !== undefined) {
    const scaler = scaling.mean.split('.')[0]!
    return `${seen.subject(scaler)} runs ${counted(toDigits(seen.copies(part), 2), 'copies')} on average.`
  }
  const most = seen.copies(part) * Number(seen.p[`${part}.${kind.places}`])
  if (flow.growsFrom !== undefined && seen.slots(part) < most)
    return `It may have ${counted(most, 'servers')}, but adds one only when its queue is full.`
  const isCrowded =
    Number(settingOf(seen.p, part, 'station.crowding')) > 0 && seen.capacity(part) < 0.8 * seen.nominalCapacity(part)
  if (!isCrowded) return undefined
  const inside = figure(seen.metric(part, 'queueLength'), 2)
  return `Each call inside slows it down, and ${inside} are waiting; when empty it handles ${quantity(seen.nominalCapacity(part), '1/s')}.`
}

/** A sentence saying that most of a part's work is wasted; undefined if it is not. */
export function tooLate(seen: Measured, part: string): string | undefined {
  const retry = seen
    .upstream(part)
    .find((one) => seen.kindOf(one) === 'retry' && seen.metric(one, 'wasted') > 0.5 * seen.throughput(part))
  return retry && `${figure(seen.metric(retry, 'wasted'), 2)} answers per second come after the caller has timed out.`
}

/** The class of requests that makes most of the load of a part; undefined if none does. */
export function heavyClass(seen: Measured, part: string): string | undefined {
  const { classes } = seen.node(part)
  const shareOf = (name: string, metric: string): number =>
    seen.metric(part, `${name}.${metric}`) / seen.metric(part, metric)
  const slow = classes.find((name) => shareOf(name, 'utilisation') > 0.5 && shareOf(name, 'calls') < 0.25)
  if (slow === undefined) {
    const most = classes.length < 2 ? undefined : classes.find((name) => shareOf(name, 'calls') > 0.75)
    return most && `${perCent(shareOf(most, 'calls'))} of its calls are of the class “${most}”.`
  }
  const tries = largest([0, ...seen.upstream(part).map((one) => seen.metric(one, `${slow}.tries`))])
  const repeated = tries > 1 + notable ? `, with ${figure(tries, 2)} attempts per request` : ''
  return `The class “${slow}” makes ${perCent(shareOf(slow, 'calls'))} of its calls and ${perCent(shareOf(slow, 'utilisation'))} of its work${repeated}.`
}

/** The part for which a station's servers wait most of their time; undefined if they mostly work. */
export function waitedFor(seen: Measured, part: string): string | undefined {
  const waiting = 1 - seen.metric(part, 'working') / seen.metric(part, 'utilisation')
  if (seen.kindOf(part) !== 'station' || !(waiting > 0.5)) return undefined
  const stations = seen.awaited(part).filter((one) => one !== part && seen.kindOf(one) === 'station')
  // By Little's law, the calls inside each that work there or wait there.
  const inside = (one: string): number =>
    seen.metric(one, 'queueLength') +
    (seen.slots(one) < Infinity ? seen.metric(one, 'working') : 1) * seen.metric(one, 'poolSize')
  return stations.toSorted((a, b) => inside(b) - inside(a))[0]
}

/**
 * The overloads that follow from a setting alone, a sentence each.
 * @param reason the overloads that it covers are left out
 */
export function overloadsInWords(seen: Measured, { coveredParts = [], coversPeak, part: peaking }: Reason): string[] {
  const retries = [...seen.graph.keys()].some(
    (part) => seen.kindOf(part) === 'retry' && settingOf(seen.p, part, 'retry.attempts') !== 1,
  )
  return seen.overloads
    .filter((one) => (when(one) === '' ? !coveredParts.includes(one.part) : !(coversPeak && one.part === peaking)))
    .map((overload) => {
      const { part, comes, does, isHidden, isClosed } = overload
      const state = isClosed ? 'saturated' : 'overloaded'
      const is = isHidden ? `would be the next to be ${state}` : `is ${state}`
      const arrive = isClosed || isHidden ? 'would arrive' : 'arrive'
      const calls = retries ? 'first attempts' : 'calls'
      return `${seen.subject(part)} ${is}${when(overload)}: ${figure(comes)} ${calls} per second ${arrive}, and it handles ${overload.isBestCase ? 'at most ' : ''}${figure(does)}.`
    })
}

/** ` from 10 s to 20 s`; empty for an overload that lasts. */
export function when({ from, until, lasts }: Pick<Overload, 'from' | 'until' | 'lasts'>): string {
  const begins = from === undefined ? '' : ` from ${quantity(from, 's')}${until === undefined ? ' on' : ''}`
  const ends = until === undefined ? '' : `${from === undefined ? ' until' : ' to'} ${quantity(until, 's')}`
  return `${begins}${ends}${lasts === undefined ? '' : ' during peaks'}`
}
