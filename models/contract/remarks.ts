import type { Censored, Leak, Simulation, Stuck } from '../../engine/index.ts'
import { getOrInsert } from './maps.ts'

/** What a reader of a run's responses must know of how it ended. */
export interface Remark {
  /**
   * `leak`: servers that ended processes took along; `stuck`: servers in use though nothing is left to happen;
   * `censored`: a statistic of waits misses so many that still last that its mean is too low; `overloaded`: a part refuses many, or is full at times;
   * `law` and `unstable`: see
   * `brokenLaws`; `short`: see `shortRun`.
   */
  readonly kind: 'leak' | 'stuck' | 'censored' | 'overloaded' | 'law' | 'unstable' | 'short'
  /** Name of the resource, of the statistic or of the law. */
  readonly subject: string
  /** One sentence with figures. */
  readonly text: string
  /** Present where it is about a part of a system that is overloaded: those that are full by themselves, for which it waits or refuses jobs. */
  readonly causes?: readonly string[]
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
export function remarksOn(sim: Simulation, ofWaits?: (censored: readonly Censored[]) => readonly Remark[]): Remark[] {
  const report = sim.inspect()
  return [
    ...byResource(report.leaks).map(leak),
    ...byResource(report.stuck).map(stuck),
    ...(ofWaits?.(report.censored) ?? report.censored.filter(waitsMatter).map(stillWaits)),
  ]
}

/** Who holds servers of each resource, in the order of the report. */
function byResource<T extends Stuck>(all: readonly T[]): T[][] {
  const groups = new Map<string, T[]>()
  for (const each of all) getOrInsert(groups, each.resource, () => []).push(each)
  return [...groups.values()]
}

function leak(holders: readonly Leak[]): Remark {
  const { resource, process, since } = holders[0]!
  const text = `${units(holders)} of "${resource}" never released by processes that have ended, first by "${process}", which had them since t=${since} s. Hold leases with using.`
  return { kind: 'leak', subject: resource, text }
}

function stuck(holders: readonly Stuck[]): Remark {
  const { resource, process } = holders[0]!
  const text = `${units(holders)} of "${resource}" in use although nothing is left to happen, first by "${process}".`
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

export function stillWaits({ statistic, waiting, observed, longest }: Censored): Remark {
  const waits = waiting === 1 ? '1 wait that goes' : `${waiting} waits that go`
  const text = `${statistic} misses ${waits} on at the end of the run, against ${observed} observed; the longest has lasted ${Number(longest.toPrecision(4))} s. Its mean is too low: the queue is not stable, or the run too short.`
  return { kind: 'censored', subject: statistic, text }
}
