// Reads the load of parts and wires (calls between parts) from a recording, which holds the time series of one run.

import { fullUtilisation } from '../../../../models/framework/systems/capacity/bottleneck.ts'
import type {
  FaultRecording,
  Recording,
  Series,
  TaskRecording,
  WireRecording,
} from '../../workers/recording/recording.ts'
import { duration, exactPerCent, figure } from '../words/amounts.ts'
import type { Box } from './boxes.ts'

/** A moment of a run, s; `average` for the mean after the warm-up. */
export type Time = number | 'average'

/** One copy of a part at some time. */
export interface CopyLoad {
  /** From 1. */
  readonly number: number
  /** From 0 to 1; undefined without a limited number of servers. */
  readonly utilisation: number | undefined
  /** Calls that arrive, 1/s. */
  readonly calls: number
  /** Calls that fail, 1/s. */
  readonly failed: number
}

/** The index of the interval that holds a time. */
export function intervalAt({ ends }: Recording, time: number): number {
  const index = ends.findIndex((end) => time < end)
  return index < 0 ? ends.length - 1 : index
}

/** What reads the series of a recording at a time. */
function readerAt(recording: Recording, time: Time): (series: Series) => number {
  if (time !== 'average') {
    const index = intervalAt(recording, time)
    return (series) => series[index]!
  }
  const { ends, warmUp } = recording
  const weights = ends.map((end, i) => (end <= warmUp ? 0 : (end - (ends[i - 1] ?? 0)) / (ends.at(-1)! - warmUp)))
  return (series) => series.reduce((sum, value, i) => sum + value * weights[i]!, 0)
}

/** The load of each copy of a part that exists at a time. */
export function copiesAt(recording: Recording, part: string, time: Time): CopyLoad[] {
  const read = readerAt(recording, time)
  return (recording.parts[part] ?? [])
    .filter(({ present }) => read(present) > 0)
    .map(({ number, servers, busy, calls, failed }) => ({
      number,
      utilisation: read(servers) > 0 ? Math.min(1, read(busy) / read(servers)) : undefined,
      calls: read(calls),
      failed: read(failed),
    }))
}

const kinds = ['calls', 'repeated', 'answers', 'failures', 'late'] as const

/** Each in 1/s: see `WireRecording`. */
export type Flow = Readonly<Record<(typeof kinds)[number], number>>

/**
 * A rate is smoothed over at most `longest` intervals. Smoothing stops at an interval whose count differs from the mean
 * by more than `byChance` standard deviations of a Poisson count.
 */
const longest = 8
const byChance = 2.5

const flowOf = (rateOf: (kind: keyof Flow) => number): Flow =>
  Object.fromEntries(kinds.map((kind) => [kind, rateOf(kind)])) as Flow

/**
 * The rates on a wire. At a moment they include the intervals before it for as long as these differ only by chance: a steady
 * load reads steady, and a change shows at once.
 */
export function flowAt(recording: Recording, wire: WireRecording, time: Time): Flow {
  if (time === 'average') return flowOf((kind) => readerAt(recording, time)(wire[kind]))
  const { ends } = recording
  const lengthOf = (i: number): number => ends[i]! - (ends[i - 1] ?? 0)
  const last = intervalAt(recording, time)
  let flow = flowOf((kind) => wire[kind][last]!)
  let span = lengthOf(last)
  for (let i = last - 1; i >= 0 && i > last - longest; i--) {
    const mean = flow
    const before = span
    const length = lengthOf(i)
    const differs = (kind: keyof Flow): boolean => {
      const seen = wire[kind][i]! * length
      const expected = mean[kind] * length
      return Math.abs(seen - expected) > byChance * Math.sqrt((seen + expected) / 2)
    }
    if (kinds.some(differs)) break
    span += length
    flow = flowOf((kind) => (mean[kind] * before + wire[kind][i]! * length) / (before + length))
  }
  return flow
}

/** One copy, or all copies of a part together. */
export interface Load {
  /** Whether it has crashed; on average, for all of the time. */
  readonly isDown: boolean
  /** 0 without a limit. Copies that are down do not count while others are up. */
  readonly servers: number
  readonly busy: number
  /** Servers that are busy with a request whose caller has gone. */
  readonly wasted: number
  /** See `CopyRecording.batch`. */
  readonly batch: number
  readonly queue: number
  /** 1/s */
  readonly ended: number
  readonly failed: number
}

export interface PartLoad extends Load {
  /** The copies that exist, zone by zone. */
  readonly copies: readonly (Load & { readonly number: number; readonly zone: string })[]
  /** See `Recording.levels`. */
  readonly level: number
  /** For agents: the tasks in progress, and the tasks that have ended so far. */
  readonly tasks: Readonly<Record<keyof TaskRecording, number>> | undefined
}

/** What a system does at some time. */
export interface Loads {
  readonly parts: ReadonlyMap<string, PartLoad>
  /** By `wireKey`. */
  readonly wires: ReadonlyMap<string, Flow>
}

export const wireKey = (from: string, to: string): string => `${from} ${to}`

export const utilisationOf = ({ busy, servers }: Load): number => (servers > 0 ? Math.min(1, busy / servers) : 0)

export { fullUtilisation }

export const isFull = (load: Load): boolean => utilisationOf(load) >= fullUtilisation

/**
 * Reads a recording at a time.
 * @param isOld whether it is of an earlier setting: parts whose number of copies has changed since are left out
 */
export function loadsAt(recording: Recording, time: Time, boxes: readonly Box[], isOld: boolean): Loads {
  const read = readerAt(recording, time)
  const parts = new Map<string, PartLoad>()
  const crashes = faultsAt(recording, time).filter(
    (one) => /crash|churn/.test(one.kind) && (time !== 'average' || !isPassing(one, recording)),
  )
  for (const { name, copies: given, isScaled } of boxes) {
    const recorded = Object.hasOwn(recording.parts, name) ? recording.parts[name]! : undefined
    if (recorded === undefined || (isOld && !isScaled && recorded.length !== given)) continue
    const all = recorded.map(({ number, zone = '', present, servers, busy, wasted, batch, queue, ended, failed }) => ({
      number,
      zone,
      isDown: crashes.some(({ part, copies }) => part === name && copies.includes(number)),
      present: read(present),
      servers: read(servers),
      busy: read(busy),
      wasted: read(wasted),
      batch: read(batch),
      queue: read(queue),
      ended: read(ended),
      failed: read(failed),
    }))
    const sum = (key: Exclude<keyof Load, 'isDown'> | 'present', some = all): number =>
      some.reduce((total, copy) => total + copy[key], 0)
    // If copies come and go, show their average number, and choose the copies that live longest.
    const copies = all
      .toSorted((a, b) => b.present - a.present)
      .slice(0, Math.round(sum('present')))
      .toSorted((a, b) => a.zone.localeCompare(b.zone) || a.number - b.number)
    const level = Object.hasOwn(recording.levels, name) ? read(recording.levels[name]!) : 0
    const isDown = copies.length > 0 && copies.every((copy) => copy.isDown)
    const up = all.filter((copy) => isDown || !copy.isDown)
    const servers = sum('servers', up)
    const busy = sum('busy', up)
    const wasted = sum('wasted', up)
    const queue = sum('queue')
    const batch = sum('batch')
    const ended = sum('ended')
    const failed = sum('failed')
    const tasks = Object.hasOwn(recording.tasks, name) ? tasksAt(recording, recording.tasks[name]!, time) : undefined
    parts.set(name, { isDown, copies, level, tasks, servers, busy, wasted, batch, queue, ended, failed })
  }
  const wires = recording.wires.map((wire) => [wireKey(wire.from, wire.to), flowAt(recording, wire, time)] as const)
  return { parts, wires: new Map(wires) }
}

/** On average, those that have ended are all after the warm-up. */
function tasksAt(recording: Recording, { working, finished, failed }: TaskRecording, time: Time): PartLoad['tasks'] {
  const read = readerAt(recording, time)
  const before = recording.ends.indexOf(recording.warmUp)
  const ended = (counts: Series): number => (time === 'average' ? counts.at(-1)! - (counts[before] ?? 0) : read(counts))
  return { working: read(working), finished: ended(finished), failed: ended(failed) }
}

/** The faults that last at a time; on average, those after the warm-up. */
export function faultsAt({ faults, warmUp, ends }: Recording, time: Time): FaultRecording[] {
  if (time === 'average') return faults.filter(({ until }) => until > warmUp)
  return faults.filter(({ from, until }) => from <= time && (time < until || until >= ends.at(-1)!))
}

/** Whether a fault lasts for only a part of the time after the warm-up. */
export const isPassing = ({ from, until }: FaultRecording, { warmUp, ends }: Recording): boolean =>
  from > warmUp || until < ends.at(-1)!

/** `10× slower`. */
function faultInWords({ kind, size }: FaultRecording): string {
  switch (kind) {
    case 'slow':
      return size < 1 ? `${figure(1 / size)}× faster` : `${figure(size)}× slower`
    case 'load':
      return `${figure(size)}× the load`
    case 'loss':
      return `${exactPerCent(size)} lost`
    case 'fail':
      return size < 1 ? `${exactPerCent(size)} fail` : 'failing'
    case 'delay':
      return `${duration(size)} delay`
    case 'rollout':
      return kind
    case 'pause':
      return 'paused'
    case 'partition':
      return 'cut off'
    default:
      return 'down'
  }
}

/**
 * The faults of one part as its badge: `copy 3 failing`.
 * @param copies how many it has
 */
export function badgeOf(faults: readonly FaultRecording[], copies: number): string {
  const struck = new Map<string, Set<number>>()
  for (const fault of faults) {
    const words = faultInWords(fault)
    const numbers = struck.get(words) ?? new Set()
    for (const number of fault.copies) numbers.add(number)
    struck.set(words, numbers)
  }
  const said = Array.from(struck, ([words, numbers]) => {
    if (numbers.size >= copies || words === 'rollout') return words
    return `${numbers.size === 1 ? `copy ${[...numbers][0]}` : `${numbers.size} copies`}: ${words}`
  })
  return said.join(', ')
}
