import type { ClassShare } from '../../contract/parameters/class-mix.ts'
import { smallest } from '../../contract/values/extremes.ts'
import { getOrInsert } from '../../contract/values/maps.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import type { Flow, MeanTokens, Values } from '../../contract/model/load.ts'
import { copiesOf, ownValues, type SystemPart, valuesByClass } from '../parts/system-parts.ts'

/** A part with its flow for requests of no class, and the mean number of calls that it makes to each other part. */
export interface CallingPart extends SystemPart {
  readonly flow: Flow
  readonly to: readonly { readonly to: string; readonly calls: number }[]
}

/** Relative rates of the requests of each class; the name is empty for those without one. */
type Mix = ReadonlyMap<string, number>

/**
 * The mix of classes that arrives at each part, by the traffic equations.
 * @param callersFirst the parts in topological order
 * @returns nothing where the mix changes over time or depends on the response times
 */
export function classMixes(callersFirst: readonly CallingPart[], p: Values): ReadonlyMap<string, Mix> {
  const sources = callersFirst.filter(({ name }) => p[`${name}.class`] !== undefined)
  const isSteady =
    sources.every(({ flow }) => flow.pattern?.isPoisson === true) &&
    activeFaults(p).faults.every(({ kind }) => kind !== 'load')
  const mixes = new Map<string, Map<string, number>>()
  if (sources.length > 1 && !isSteady) return mixes
  for (const { name, flow } of sources) {
    const classes = p[`${name}.class`] as readonly ClassShare[]
    const rate = (flow.begins ?? 1) * copiesOf(name, p)
    mixes.set(name, new Map(classes.length === 0 ? [['', rate]] : classes.map((one) => [one.name, rate * one.share])))
  }
  for (const { name, to: called, flow } of callersFirst)
    for (const { to, calls } of called)
      for (const [one, rate] of mixes.get(name) ?? []) {
        const mix = getOrInsert(mixes, to, () => new Map<string, number>())
        mix.set(one, (mix.get(one) ?? 0) + rate * calls * (flow.passes ?? 1))
      }
  return mixes
}

/** The flow through a part whose parameters differ by class: with the mean work of the mix or, if that is unknown, the least of any class. */
export function flowOfClasses(node: CallingPart, mix: Mix | undefined, p: Values, asked?: MeanTokens): Flow {
  const { kind, given, flow } = node
  if (given.byClass === undefined || kind.flow === undefined) return flow
  const own = ownValues(node, p)
  const classes = Object.entries(valuesByClass(node, p))
  const flows = new Map(classes.map(([name, values]) => [name, kind.flow!({ ...own, ...values }, asked)]))
  const all = [flow, ...flows.values()]
  // If one class is shed instead of queued, the load on the slots is unknown.
  const shed = flow.places === undefined ? undefined : all.find(({ places }) => places === undefined)
  if (shed !== undefined) return shed
  const rates = [...(mix ?? [])]
  const total = rates.reduce((sum, [, rate]) => sum + rate, 0)
  const work = rates.reduce((sum, [name, rate]) => sum + rate * ((flows.get(name) ?? flow).work ?? 0), 0)
  return {
    ...flow,
    work: total > 0 ? work / total : smallest(all.map((one) => one.work ?? 0)),
    patience: smallest(all.map(({ patience = Infinity }) => patience)),
    isLimited: all.some(({ isLimited }) => isLimited === true),
  }
}
