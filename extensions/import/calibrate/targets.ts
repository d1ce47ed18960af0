import { largest } from '../../../models/framework/values/extremes.ts'
import { list } from '../../../analysis/words.ts'
import { metricNamed } from '../../../models/framework/metrics/percentiles.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { MeasuredLoad } from '../../../experiments/inputs/measurements/measured-load.ts'
import { ofOnlyServer } from '../../../experiments/inputs/measurements/tables/column-roles.ts'
import type { Subject } from './subject.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** A measured value that the simulation is to reproduce. */
export interface Target {
  /** Its name in the model. */
  readonly metric: string
  readonly unit: string
  readonly value: number
  readonly standardError: number | undefined
  /** Whether it is a share of successes, as the model or the measurement says. */
  readonly isSuccess: boolean
  /**
   * Whether it only says that the system kept up: a throughput equal to the offered rate, or no failures. Any setting that keeps up
   * reproduces it, so it tells nothing of the noise, and would flatter the error.
   */
  readonly isTrivial: boolean
}

/** A measured load, as the calibration uses it. */
export interface Load {
  /** A rate or a number of clients. */
  readonly level: number
  readonly place: string
  readonly targets: readonly Target[]
  /** About how many requests were sent per second, how long one took (s), and how many were measured. */
  readonly rate: number
  readonly latency: number
  readonly requests: number | undefined
  /** Whether the system fell behind an open-loop load. */
  readonly isOverloaded: boolean
}

const mostLoads = 24
/** Requests in flight at once. More usually means milliseconds that were read as seconds. */
const mostInFlight = 50_000
/** A system with less than this share of the offered rate as its throughput is overloaded. */
const keepsUp = 0.9

/** @throws when no measured value is a metric of the model */
export function loadsOf(measured: readonly MeasuredLoad[], subject: Subject): { loads: Load[]; notes: string[] } {
  const all = measured.flatMap((one) => loadOf(one, subject) ?? []).toSorted((a, b) => a.level - b.level)
  const names = [...new Set(measured.flatMap(({ metrics }) => Object.keys(metrics)))]
  const [operation] = Object.keys(subject.study.model.operations ?? {})
  const ofProtocol =
    operation === undefined
      ? ''
      : ` For a protocol, name the columns after an operation, as in ${operation}.meanLatency.`
  if (all.length === 0)
    throw new Error(
      `The measurements have no load with a metric of the model: they have ${list(names) || 'no metrics'}. Expected a rate or a number of clients, with throughput, meanLatency or percentiles such as p99Latency.${ofProtocol}`,
    )
  const foreign = names.filter((name) => metricOf(name, subject) === undefined)
  const overloaded = measured.filter((one) => isOverloaded(one, subject)).map(({ place }) => place)
  const count = Math.min(all.length, mostLoads)
  const loads = Array.from({ length: count }, (_, i) => all[Math.round((i * (all.length - 1)) / (count - 1 || 1))]!)
  const notes = [
    foreign.length > 0 && `The model has no metric for ${list(foreign)}: left out.`,
    overloaded.length > 0 &&
      `The system was overloaded at ${overloaded.length > 3 ? `${overloaded.length} loads` : list(overloaded)}. Latencies then depend on the length of the test, so they are left out.`,
    count < all.length && `Of ${all.length} loads, ${count} are used, evenly from the lowest to the highest.`,
  ]
  return { loads, notes: notes.filter((note) => note !== false) }
}

function loadOf(measured: MeasuredLoad, subject: Subject): Load | undefined {
  const { metrics, place, duration } = measured
  const level = subject.isClosed ? Math.round(measured.clients!) : (measured.rate ?? completionRate(measured))
  const overloaded = isOverloaded(measured, subject)
  const targets = Object.entries(metrics).flatMap(([name, { value, standardError }]): Target[] => {
    const metric = metricOf(name, subject)
    if (metric === undefined) return []
    const { unit, kind, quantile = 0, mayCountFailures } = metricNamed(subject.study.model.metrics, metric)!
    if (mayCountFailures)
      throw new Error(
        `${place}: the measured ${name} leaves out failed requests. Remove "failures" to calibrate the study.`,
      )
    // Percentiles beyond the 99th need more requests than most tests and these simulations have.
    if (quantile > 0.99 || !(value > 0 || (unit === '1' && value === 0)) || (overloaded && unit === 's')) return []
    const isSuccess = kind === 'success' || name === 'success'
    const isTrivial = isSuccess ? value > 0.99 : name === 'throughput' && !subject.isClosed && !overloaded
    return [{ metric, unit, value, standardError, isSuccess, isTrivial }]
  })
  if (!level || targets.every(({ isTrivial }) => isTrivial)) return undefined
  const times = targets.filter(({ unit }) => unit === 's')
  const means = times.filter(({ metric }) => /mean/.test(metric)).map(({ value }) => value)
  const latency = means.length > 0 ? largest(means) : (times[0]?.value ?? 0)
  const rate = subject.isClosed ? completionRate(measured) || level / (latency + thinkOf(subject) || 1) : level
  if (rate * latency > mostInFlight)
    throw new Error(
      `${place}: ${roundedQuantity(rate, '1/s')} with a latency of ${roundedQuantity(latency, 's')} are ${Math.round(rate * latency)} requests in flight; expected at most ${mostInFlight}. Is the unit of the latency right?`,
    )
  const requests = measured.requests ?? (duration === undefined ? undefined : duration * rate)
  return { level: toDigits(level, 6), place, targets, rate, latency, requests, isOverloaded: overloaded }
}

/** The latencies at the lowest and the highest load that have one; empty if none has. */
export function latencyRange(loads: readonly Load[]): number[] {
  const latencies = loads.map(({ latency }) => latency).filter((latency) => latency > 0)
  return latencies.length === 0 ? [] : [latencies[0]!, latencies.at(-1)!]
}

/** Whether the highest load came near the capacity: it overloaded the system, or at least doubled the latency. */
export function showsCapacity(loads: readonly Load[]): boolean {
  const [first = Infinity, last = 0] = latencyRange(loads)
  const lowest = loads[0]!
  const highest = loads.at(-1)!
  return highest.isOverloaded || (highest.level > lowest.level && last >= 2 * first)
}

/** Requests per second that ended, successful or not. */
const completionRate = ({ metrics: { throughput, success } }: MeasuredLoad): number | undefined =>
  throughput && throughput.value / (success?.value || 1)

function isOverloaded(measured: MeasuredLoad, { isClosed }: Subject): boolean {
  return !isClosed && (completionRate(measured) ?? Infinity) < keepsUp * (measured.rate ?? 0)
}

/** The mean think time of the clients in a study, s; 0 if they have none. */
export function thinkOf({ study: { model, points }, prefix }: Pick<Subject, 'study' | 'prefix'>): number {
  const think = model.parameters[`${prefix}think`]?.resolve(points[0]![`${prefix}think`]!)
  return (think as { mean?: number } | undefined)?.mean ?? 0
}

/** Models call the latency of a request by the name that their field has for it. */
function metricOf(name: string, { study: { model }, prefix }: Subject): string | undefined {
  const others = prefix === '' ? ['Response', 'TimeInSystem'].map((word) => name.replace(/Latency$/, word)) : []
  const ofServer = ofOnlyServer(name, Object.keys(model.metrics)) ?? name
  return [prefix + name, ofServer, ...others].find((one) => metricNamed(model.metrics, one) !== undefined)
}
