import type { Schedule } from '../../../../engine/index.ts'
import { meanTime } from '../../values/durations.ts'
import { largest, smallest } from '../../values/extremes.ts'
import type { ArrivalPattern } from '../../parameters/arrivals/arrival-kinds.ts'
import type { PartFault } from '../../parameters/faults/part-faults.ts'
import { avoidedOutages, detectionTime, type Outage, struckBy } from './copies-down.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import type { FlowGraph } from './flow.ts'
import type { Values } from '../../model/load.ts'
import { copiesOf, type SystemPart } from '../parts/system-parts.ts'

/** A period of constant load, s. */
export interface Phase {
  readonly from: number
  readonly until: number
}

/** Something that changes the request rate or the service times of one part. */
interface Influence {
  /** When it changes, s, from 0 on. */
  readonly changes: readonly number[]
  /** The factor on the rate or the service time at a time; for a random influence, its peak. */
  at(time: number): number
  /** Its period, s; Infinity if it does not repeat. */
  readonly period: number
  /** Present if its times are random: the mean duration of a peak, s. */
  readonly peakDuration?: number
}

/** A long run can have any number of changes; only the first so many are examined. */
const maxChanges = 10_000

export type LoadOverTime = ReturnType<typeof loadOverTime>

/**
 * How request rates, service times and the parts in service change during a run, through arrival patterns and faults.
 * @param horizon end of the run, s; Infinity where that is not known
 */
export function loadOverTime(graph: FlowGraph, p: Values, horizon: number) {
  const onClients = new Map<string, readonly Influence[]>()
  const onWork = new Map<string, readonly Influence[]>()
  for (const [name, node] of graph) {
    const { pattern, clients } = node.flow
    const ofArrivals = pattern === undefined ? [] : [ofPattern(pattern)]
    if ((pattern ?? clients) !== undefined) onClients.set(name, [...ofArrivals, ...ofFaults('load', node, p)])
    const slowdowns = ofFaults('slow', node, p)
    if (slowdowns.length > 0) onWork.set(name, slowdowns)
  }
  const populations = [...graph.values()].flatMap(({ flow }) => flow.clients?.numbers ?? [])
  const { intensity } = activeFaults(p)
  // An outage lasts while its factor is not 1.
  const outages = avoidedOutages(graph, p).flatMap((outage) => {
    const late = detectionTime(outage, graph)
    const lasts = meanTime(outage.for ?? Infinity) * (outage.every === undefined ? intensity : 1)
    return late > 0 && late >= lasts ? [] : { outage, when: ofFault(outage, 2, intensity, late) }
  })
  const all = [
    ...onClients.values(),
    ...onWork.values(),
    populations.map(ofPopulation),
    outages.map(({ when }) => when),
  ].flat()
  const end = Math.min(horizon, cycleEnd(all))
  const times = all.flatMap((one) => changesBefore(one, end))
  const from = [...new Set([0, ...times])].toSorted((a, b) => a - b).slice(0, maxChanges)
  return {
    /** The phases from time 0 on; one cycle if the load repeats for ever. */
    stretches: from.map((time, i): Phase => ({ from: time, until: from[i + 1] ?? end })),
    /** Whether the first phase follows the last again. */
    repeats: end < horizon,
    /** Whether the number of some closed-loop clients changes. */
    hasChangingPopulation: populations.length > 0,
    /** Mean duration of the shortest random peak, s; Infinity if no peak comes at random. */
    peakDuration: smallest(all.map(({ peakDuration = Infinity }) => peakDuration)),
    /**
     * The request rate at a time, relative to its mean.
     * @param atPeak whether random influences are at their peak or their mean
     */
    paceOf: (part: string, time: number, atPeak: boolean): number => product(onClients.get(part), time, atPeak),
    outagesAt: (time: number, atPeak: boolean): Outage[] =>
      outages.flatMap(({ outage, when }) => (product([when], time, atPeak) === 1 ? [] : outage)),
    /** The factor on the service time of each part at a time; parts with a factor of 1 are left out. */
    slowdownsAt(time: number, atPeak: boolean): ReadonlyMap<string, number> {
      const each = [...onWork].map(([part, influences]) => [part, product(influences, time, atPeak)] as const)
      return new Map(each.filter(([, slowness]) => slowness !== 1))
    },
  }
}

const product = (influences: readonly Influence[] = [], time: number, atPeak: boolean): number =>
  influences.reduce((all, one) => (atPeak || one.peakDuration === undefined ? all * one.at(time) : all), 1)

/** The end of the first cycle, after which the load repeats, s; Infinity if nothing is periodic. */
function cycleEnd(all: readonly Influence[]): number {
  const periodic = all.filter(({ period }) => period < Infinity)
  const once = all.flatMap(({ period, changes }) => (period === Infinity ? changes : []))
  const begins = largest([0, ...once.filter((time) => time < Infinity), ...periodic.map(({ changes }) => changes[0]!)])
  return periodic.length === 0 ? Infinity : begins + largest(periodic.map(({ period }) => period))
}

function ofPattern({ rates, rate: mean, isDrawn, end }: ArrivalPattern): Influence {
  // All requests of a batch arrive at time 0, so it has no rate that a part could fail to keep up with.
  if (end === 0) return { changes: [], period: Infinity, at: () => 0 }
  const { changes, period } = rates
  if (!isDrawn) return { changes: changes.map(([time]) => time), period, at: (time) => rates.at(time) / mean }
  const highest = largest(changes.map(([, rate]) => rate))
  const i = changes.findIndex(([, rate]) => rate === highest)
  const peakDuration = (changes[i + 1]?.[0] ?? period) - changes[i]![0]
  return { changes: [], period: Infinity, at: () => highest / mean, peakDuration }
}

/** A ramp changes once for each client. Keeps at most 500 evenly spaced changes, and every turning point. */
function ofPopulation({ changes, period }: Schedule): Influence {
  const step = Math.ceil(changes.length / 500)
  const turns = (i: number): boolean =>
    !((changes[i]![1] - (changes[i - 1]?.[1] ?? NaN)) * ((changes[i + 1]?.[1] ?? NaN) - changes[i]![1]) > 0)
  return { changes: changes.flatMap(([time], i) => (i % step === 0 || turns(i) ? [time] : [])), period, at: () => 1 }
}

/**
 * The load or slowdown faults of a part. A fault on some copies is averaged over all; one that picks its targets at
 * random is ignored.
 */
function ofFaults(kind: 'load' | 'slow', part: SystemPart, p: Values): Influence[] {
  const { name } = part
  const { faults, intensity } = activeFaults(p)
  return faults.flatMap((fault): Influence[] => {
    if (fault.kind !== kind) return []
    const affected = struckBy(fault, part, copiesOf(name, p))
    if (affected.length === 0 || fault.pick !== undefined) return []
    const by = affected.includes(name) ? fault.by : 1 + ((fault.by - 1) * affected.length) / copiesOf(name, p)
    return [ofFault(fault, by, intensity)]
  })
}

/**
 * A factor that applies while a fault lasts.
 * @param late for how long it does not yet, s
 */
function ofFault(fault: Exclude<PartFault, { kind: 'churn' }>, by: number, intensity: number, late = 0): Influence {
  const { at = 0, for: length = Infinity, every } = fault
  if (every === undefined) {
    const end = at + meanTime(length) * intensity
    return { changes: [at + late, end], period: Infinity, at: (time) => (at + late <= time && time < end ? by : 1) }
  }
  const pause = meanTime(every) / intensity + late
  const duration = meanTime(length) - late
  if (typeof every !== 'number')
    return { changes: [], period: Infinity, at: () => Math.max(1, by), peakDuration: duration }
  const isOn = (time: number): boolean => time >= at && (time - at) % (pause + duration) >= pause
  return { changes: [at, at + pause], period: pause + duration, at: (time) => (isOn(time) ? by : 1) }
}

function changesBefore({ changes, period }: Influence, end: number): number[] {
  const found: number[] = []
  for (let start = 0; start < end && found.length < maxChanges; start += period)
    for (const time of changes) if (start + time < end) found.push(start + time)
  return found
}
