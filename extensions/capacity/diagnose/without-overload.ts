import { counted, figure, perCent, quantity } from '../../../analysis/chart/amounts.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import { faultOf, heavyClass, lessCapacity, misledBalancer, moreCalls, when, withDeadCopies } from './causes.ts'
import { clientsOf, requestsInside } from './load.ts'
import type { Measured } from './measured.ts'
import { isLlm, whyLlmIsFull, whyLlmIsSlow, whyOverQuota } from './llm.ts'
import { callBars, type Reason } from './reason.ts'
import { settingOf } from '../../../models/parts/setting-of.ts'

/** Failures, rejections and time-outs below this share explain nothing. */
const few = 0.005

/** The headline where the runs show no more than this. */
export const nothingFull = 'No part is full.'

/** A rule of the diagnosis: its explanation of a missed objective, or undefined if the rule does not apply. */
type Finding = (seen: Measured, parts: readonly string[]) => Reason | undefined

/** The part with the highest value of something, if that is above a bound. */
function most(parts: readonly string[], of: (part: string) => number, above: number): string | undefined {
  return parts.filter((part) => of(part) > above).toSorted((a, b) => of(b) - of(a))[0]
}

/** Applies where a queue is left at the end of the runs, and arrivals exceed the throughput by more than 5 %. */
const backlog: Finding = (seen, parts) => {
  const part = parts.find((one) => seen.hasBacklog(one) && seen.arrivalRate(one) > 1.05 * seen.throughput(one))
  if (part === undefined) return undefined
  const isInOrder = seen.node(part).flow.isPartitioned === true
  return {
    part,
    headline: `Calls pile up at ${seen.name(part)}, though it is only ${perCent(seen.metric(part, 'utilisation'))} busy.`,
    sentences: [
      faultOf(seen, ...seen.downstream(part)),
      moreCalls(seen, part),
      isInOrder ? 'Each partition delivers in order, so a message that is retried holds up all behind it.' : undefined,
    ],
    bars: callBars(seen.arrivalRate(part), 'Calls it handles', seen.throughput(part)),
  }
}

const rejections: Finding = (seen, parts) => {
  const part = most(parts, (one) => (seen.shedsOptionalCalls(one) ? 0 : seen.rejectedShare(one)), few)
  if (part === undefined) return undefined
  const arriving = seen.arrivalRate(part)
  return {
    part,
    isFull: !['balancer', 'circuit-breaker'].includes(seen.kindOf(part)),
    headline: `${seen.subject(part)} rejects ${perCent(seen.rejectedShare(part))} of its calls.`,
    sentences: [
      faultOf(seen, ...seen.downstream(part)),
      whyRejected(seen, part),
      heavyClass(seen, part) ?? moreCalls(seen, part),
    ],
    bars: callBars(arriving, 'Calls it accepts', arriving * (1 - seen.rejectedShare(part))),
  }
}

function whyRejected(seen: Measured, part: string): string | undefined {
  const kind = seen.kindOf(part)
  if (kind === 'circuit-breaker') return `It is open ${perCent(seen.metric(part, 'open'))} of the time.`
  if (settingOf(seen.p, part, 'rate-limiter.policy') === 'quota') return whyOverQuota(seen, part)
  if (kind === 'rate-limiter') {
    const limit = seen.metric(part, 'meanLimit')
    const passed = `${figure(seen.arrivalRate(part) * (1 - seen.rejectedShare(part)))} of ${figure(seen.arrivalRate(part))} calls per second`
    return limit > 0
      ? `It admits ${counted(Math.round(limit), 'calls')} at a time, which is ${passed}.`
      : `It admits ${passed}.`
  }
  if (kind !== 'balancer')
    return `It is ${perCent(seen.metric(part, 'utilisation'))} busy on average, but at times more calls arrive than it has room for. ${lessCapacity(seen, part) ?? ''}`.trim()
  const all = seen.node(part).calls.reduce((sum, { to }) => sum + seen.copies(to), 0)
  const check = [...seen.graph.values()].find(
    ({ name, given }) => given['tells'] === part && seen.metric(name, 'avoided') > 0,
  )
  const out = (value: number): string => `${figure(value, 2)} of its ${counted(all, 'servers')}`
  if (check !== undefined)
    return `${perCent(seen.metric(check.name, 'failed'))} of the health checks fail, which keeps ${out(seen.metric(check.name, 'avoided'))} out of rotation on average.`
  const ejected = seen.metric(part, 'ejected')
  return ejected > 0
    ? `On average ${out(ejected)} are ejected after failures; it rejects calls while none is left.`
    : undefined
}

const failures: Finding = (seen, parts) => {
  const failing = parts.filter((one) => seen.metric(one, 'failed') > few && seen.kindOf(one) !== 'fallback')
  const part =
    failing.findLast((one) => faultOf(seen, one) !== undefined) ??
    failing.findLast((one) => seen.kindOf(one) !== 'fan-out')
  if (part === undefined) return undefined
  const dead = withDeadCopies(seen).filter((one) => failing.includes(one))
  // Where a zone is lost, no single service is to blame.
  if (dead.length > 1 && dead.includes(part)) {
    const longest = largest(dead.map((one) => seen.node(one).flow.notReadyAfter!))
    const used = `Callers keep using a dead copy${longest < Infinity ? ` for up to ${quantity(longest, 's')}` : ''}.`
    return {
      part,
      headline: `Calls go to dead copies of ${dead.length} services.`,
      sentences: [faultOf(seen, ...dead), used],
      bars: [],
    }
  }
  const arriving = seen.arrivalRate(part)
  const failed = seen.metric(part, 'failed')
  const timedOut = seen.metric(part, 'client.timedOut')
  const misled = misledBalancer(seen, part)
  const retry = seen
    .upstream(part)
    .find(
      (one) =>
        seen.metric(one, 'gaveUp') > few &&
        (misled || seen.metric(one, 'tries') < 1 + failed) &&
        Number(settingOf(seen.p, one, 'retry.attempts')) > 1,
    )
  return {
    part,
    headline: `${perCent(failed)} of the calls to ${seen.name(part)} fail.`,
    sentences: [
      faultOf(seen, part),
      timedOut > few ? `${perCent(timedOut)} of its own calls time out.` : undefined,
      misled && `A copy that fails at once looks idle, so ${seen.name(misled)} prefers it.`,
      retry === undefined
        ? moreCalls(seen, part)
        : misled && settingOf(seen.p, retry, 'retry.nextServer') === 'any'
          ? `Further attempts may go to the same copy, and ${seen.name(retry)} gives up on ${perCent(seen.metric(retry, 'gaveUp'))} of its requests.`
          : `${seen.subject(retry)} does not repeat them all: it makes ${figure(seen.metric(retry, 'tries'))} attempts per request, and gives up on ${perCent(seen.metric(retry, 'gaveUp'))}.`,
    ],
    bars: callBars(arriving, 'Calls that succeed', arriving * (1 - failed)),
  }
}

/** An LLM server slows down long before it is full. */
const slowLlm: Finding = (seen, parts) => {
  const part = seen.busiestOf(parts)
  if (part === undefined || !isLlm(seen, part)) return undefined
  const isQueueing = seen.metric(part, 'queueLength') >= seen.copies(part)
  return (isQueueing ? whyLlmIsFull : whyLlmIsSlow)(seen, part)
}

/** Applies where a CPU limit causes more than a quarter of the latency. */
const throttling: Finding = (seen, parts) => {
  const inside = requestsInside(seen)
  const part = most(parts, (one) => seen.metric(one, 'throttledWait') * seen.metric(one, 'calls'), 0.25 * inside)
  if (part === undefined) return undefined
  const cost = `It uses up its quota in ${perCent(seen.metric(part, 'throttled'))} of its active periods, which adds ${quantity(seen.metric(part, 'throttledWait'), 's')} to a call on average.`
  const sentences = [cost, faultOf(seen, part), moreCalls(seen, part)]
  return { part, isFull: true, headline: `The CPU limit throttles ${seen.name(part)}.`, sentences, bars: [] }
}

/** Applies where the mean wait at a part exceeds a quarter of its service time. */
const waits: Finding = (seen, parts) => {
  const time = (one: string): number =>
    seen.slots(one) < Infinity
      ? seen.slots(one) / seen.capacity(one)
      : seen.metric(one, 'meanTime') - seen.metric(one, 'meanWait')
  const waiting = parts.filter((one) => seen.metric(one, 'meanWait') > 0.25 * time(one))
  const front = most(waiting, (one) => seen.metric(one, 'queueLength'), 0)
  if (front === undefined) return undefined
  // A part that holds its slots during calls may only pass on the waits of one behind it.
  const behind = seen.awaited(front).filter((one) => waiting.includes(one))
  const part = most(behind, (one) => seen.metric(one, 'working'), 0) ?? front
  const wait = `wait ${quantity(seen.metric(front, 'meanWait'), 's')} on average${part === front ? '' : ` at ${seen.name(front)}`}`
  const { warmUp } = seen.runs[0]!
  const peak = seen.overloads.find(
    (one) => one.part === part && !one.isClosed && when(one) !== '' && (one.until ?? Infinity) > warmUp,
  )
  if (peak !== undefined)
    return {
      part,
      isFull: true,
      coversPeak: true,
      headline: `${seen.subject(part)} is overloaded${when(peak)}.`,
      sentences: [
        `Up to ${figure(peak.comes)} calls per second then arrive, and it handles ${peak.isBestCase ? 'at most ' : ''}${figure(peak.does)}.`,
        `Over the run, calls ${wait}.`,
      ],
      bars: callBars(peak.comes, `Calls it handles${peak.isBestCase ? ' at most' : ''}`, peak.does),
    }
  const busy = seen.metric(part, 'utilisation')
  const scaled = seen.downstream(part).find((one) => seen.node(one).scaling !== undefined)
  return {
    part,
    isFull: busy >= 0.1,
    headline: `Calls wait ${seen.kindOf(part) === 'queue' ? 'in' : 'for'} ${seen.name(part)}.`,
    sentences: [
      busy < 0.1
        ? `They ${wait}, though it is idle most of the time.`
        : `They ${wait}, and ${part === front ? 'it' : seen.name(part)} is ${perCent(busy)} busy.`,
      faultOf(seen, part),
      heavyClass(seen, part) ?? moreCalls(seen, part),
      scaled && starting(seen, scaled),
    ],
    bars: busy < 0.1 ? [] : callBars(seen.arrivalRate(part), 'Calls it can handle', seen.capacity(part)),
  }
}

function starting(seen: Measured, part: string): string | undefined {
  const scaler = seen.node(part).scaling!.mean.split('.')[0]!
  const starts = 3600 * seen.metric(scaler, 'starts')
  return starts > 0
    ? `${seen.subject(scaler)} starts ${figure(starts, 2)} copies of ${seen.name(part)} an hour.`
    : undefined
}

const timeOuts: Finding = (seen, parts) => {
  const part = most(parts, (one) => seen.metric(one, 'timedOut'), few)
  if (part === undefined) return undefined
  const timeout = Number(settingOf(seen.p, part, 'retry.timeout'))
  const fanOut = seen
    .downstream(part)
    .find(
      (one) =>
        seen.kindOf(one) === 'fan-out' &&
        !(
          Number(settingOf(seen.p, one, 'fan-out.needs')) > 0 &&
          Number(settingOf(seen.p, one, 'fan-out.needs')) < Infinity
        ),
    )
  const width = fanOut === undefined ? 0 : seen.node(fanOut).to.reduce((sum, { calls }) => sum + calls, 0)
  const attempts = seen.arrivalRate(part) * (seen.metric(part, 'tries') || 1)
  return {
    headline: `${perCent(seen.metric(part, 'timedOut'))} of the calls time out${timeout < Infinity ? ` after ${quantity(timeout, 's')}` : ''}.`,
    sentences: [
      faultOf(seen, ...seen.downstream(part)),
      width > 1 ? `Each waits for the slowest of ${counted(width, 'calls')}.` : undefined,
      busiestInWords(seen, parts),
    ],
    bars: callBars(attempts, 'Answered in time', attempts * (1 - seen.metric(part, 'timedOut'))),
  }
}

function busiestInWords(seen: Measured, parts: readonly string[]): string | undefined {
  const part = seen.busiestOf(parts)
  if (part === undefined) return undefined
  return seen.highestUtilisation(part) < 0.01
    ? 'All parts are nearly idle.'
    : `The busiest part, ${seen.name(part)}, is ${perCent(seen.highestUtilisation(part))} busy.`
}

/**
 * Why a system misses its objective although no part is full on average.
 * @param parts callers first
 */
export function whyWithoutOverload(seen: Measured, parts: readonly string[]): Reason {
  // Failures that a retry or a failover hides from the clients are the last suspect.
  const areHidden = clientsOf(seen).every((one) => seen.metric(one, 'success') > 1 - few)
  const delays = [slowLlm, throttling, waits, timeOuts]
  for (const finding of [backlog, rejections, ...(areHidden ? [...delays, failures] : [failures, ...delays])]) {
    const reason = finding(seen, parts)
    if (reason !== undefined) return reason
  }
  const cache = parts.find((one) => seen.kindOf(one) === 'cache')
  const shares =
    cache !== undefined &&
    (settingOf(seen.p, cache, 'cache.sharesFetch') === true || settingOf(seen.p, cache, 'cache.leases') === true)
  return {
    headline: nothingFull,
    sentences: [
      faultOf(seen, ...parts),
      moreCalls(seen, parts.at(-1)!),
      cache !== undefined && !shares
        ? 'Every miss fetches for itself, even while its key is being fetched.'
        : busiestInWords(seen, parts),
    ],
    bars:
      cache === undefined
        ? []
        : callBars(seen.arrivalRate(cache), 'Reads it passes on', seen.metric(cache, 'fetches'), seen.name(cache)).map(
            (bar) => ({
              ...bar,
              isTooMuch: false,
            }),
          ),
  }
}
