import { largest } from '../../../../analysis/extremes.ts'
import type { Period } from './periods.ts'

/** The periods that make up each load. */
export interface LoadGroups {
  readonly groups: readonly (readonly Period[])[]
  /** Whether they are the plateaus of a stepped test, rather than parts of a ramp or of production traffic. */
  readonly isStepped: boolean
}

const mostSteps = 24
const groupsOfVaryingLoad = 8
/** s */
const shortestPlateau = 2
const longestSettling = 30
const longestTest = 4 * 3600

export function lengthOf(periods: readonly Period[]): number {
  return periods.reduce((sum, { from, to }) => sum + to - from, 0)
}

/** The mean level over time. */
export function levelOf(periods: readonly Period[]): number {
  return periods.reduce((sum, { from, to, level }) => sum + (to - from) * level, 0) / lengthOf(periods)
}

/**
 * Finds the plateaus of a stepped test, or else groups periods of similar load.
 * @param tolerance share by which the levels of one plateau may differ
 */
export function loadGroups(all: readonly Period[], tolerance: number): LoadGroups {
  const periods = all.filter(({ level }) => level > 0)
  if (periods.length === 0) return { groups: [], isStepped: false }
  const usual = quantileOverTime(periods, 0.5, ({ from, to }) => to - from)
  const plateaus = periods.filter(({ from, to }) => to - from >= Math.max(shortestPlateau, usual / 4))
  const steps = alike(plateaus, tolerance)
  const rest = lengthOf(periods) - lengthOf(plateaus)
  const highest = largest(plateaus.map(({ level }) => level))
  const isStepped =
    plateaus.length > 0 &&
    plateaus.length <= 2 * mostSteps &&
    steps.length <= (lengthOf(periods) < longestTest ? mostSteps : groupsOfVaryingLoad) &&
    !areSloped(plateaus) &&
    rest <= 0.4 * lengthOf(periods) &&
    // A long ramp to a single plateau, or a peak, says more than the plateaus alone.
    (steps.length > 1 || rest < longestSettling) &&
    lengthOf(periods.filter(({ level }) => level > 1.2 * highest)) < longestSettling
  return { groups: isStepped ? steps.map((step) => step.map(settled)) : inBands(periods), isStepped }
}

/** Whether periods are pieces of a ramp: each then drifts by half the step to the next, and a plateau not at all. */
function areSloped(periods: readonly Period[]): boolean {
  let [along, squares] = [0, 0]
  for (const [i, { level, drift = 0 }] of periods.slice(1).entries()) {
    const step = level - periods[i]!.level
    along += (step * (drift + (periods[i]!.drift ?? 0))) / 2
    squares += step * step
  }
  return along > squares / 4
}

/** Without its first tenth, in which the queues still show the load before it. */
function settled({ from, to, level }: Period): Period {
  return { from: from + Math.min((to - from) / 10, longestSettling), to, level }
}

function alike(periods: readonly Period[], tolerance: number): Period[][] {
  const groups: Period[][] = []
  for (const period of periods.toSorted((a, b) => a.level - b.level)) {
    if (period.level <= (1 + tolerance) * (groups.at(-1)?.[0]!.level ?? 0)) groups.at(-1)!.push(period)
    else groups.push([period])
  }
  return groups.map((group) => group.sort((a, b) => a.from - b.from))
}

/** Bands of equal width from the lowest level to the highest; rare peaks have a band of their own. */
function inBands(periods: readonly Period[]): Period[][] {
  const [low, high] = [0, 0.99].map((share) => quantileOverTime(periods, share, ({ level }) => level)) as [
    number,
    number,
  ]
  const width = Math.max((high - low) / (groupsOfVaryingLoad - 0.5), high / 20)
  const bandOf = ({ level }: Period): number => Math.min(groupsOfVaryingLoad, Math.floor((level - low) / width))
  const bands = Array.from({ length: groupsOfVaryingLoad + 1 }, (_, band) =>
    periods.filter((one) => bandOf(one) === band),
  )
  return bands.filter((band) => band.length > 0)
}

/** The value that periods stay below for a share of the time. */
function quantileOverTime(periods: readonly Period[], share: number, valueOf: (period: Period) => number): number {
  const sorted = periods.toSorted((a, b) => valueOf(a) - valueOf(b))
  let left = share * lengthOf(periods)
  return valueOf(sorted.find(({ from, to }) => (left -= to - from) <= 0) ?? sorted.at(-1)!)
}

/** Cuts periods into batches of equal length. */
export function batchesOf(periods: readonly Period[], count: number): Period[][] {
  const size = lengthOf(periods) / count
  const batches = Array.from({ length: count }, (): Period[] => [])
  let before = 0
  for (const { from, to, level } of periods) {
    const cut = (i: number): number => Math.min(to, Math.max(from, from + i * size - before))
    for (const [i, batch] of batches.entries()) {
      const end = i === count - 1 ? to : cut(i + 1)
      if (end > cut(i)) batch.push({ from: cut(i), to: end, level })
    }
    before += to - from
  }
  return batches
}

/** Where a load stands in a file, for messages. */
export function placeOf(path: string, periods: readonly Period[]): string {
  const [from, to] = [periods[0]!.from, periods.at(-1)!.to].map(Math.round)
  const isWhole = periods.every((period, i) => i === 0 || period.from === periods[i - 1]!.to)
  return `${path}, ${isWhole ? '' : `${periods.length} periods from `}${from} s to ${to} s`
}
