import type { Study } from '../../../../experiments/study/study.ts'
import { pathOf } from '../../../../experiments/study/factors/stated-values.ts'
import { replicationOf } from '../../../../experiments/study/design/plan.ts'
import { resolvedPoint } from '../../../../models/framework/model/resolve.ts'
import { type ArrivalPattern, isPattern } from '../../../../models/framework/parameters/arrivals/arrival-kinds.ts'
import { loadsIn } from '../../../../models/framework/parameters/widened.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

/** Arrivals in one run. So many take a browser about a minute. */
const mostArrivals = 1e8

/** The page plans and summarises all replications on its own thread. */
const mostReplications = 1e4

/** By the unit of a parameter. A page runs several replications at once, within a few gigabytes. */
const most: Readonly<Record<string, number>> = { leechers: 1e4, peers: 3e5, nodes: 3e5, clients: 1e6, copies: 1e5 }

/** The rates of a model without parts that bring work. */
const offered = /^(?:rate|(?:arrival|call|join|lookup|message|publish|query|read|request|update|write)Rate)$/

const written = (count: number): string => count.toLocaleString('en-GB', { maximumSignificantDigits: 6 })

/** By the mean rate, or those of the peak alone if they are more. */
function arrivalsOf(pattern: ArrivalPattern, horizon: number): number {
  const { rate, from, to } = pattern.peak(horizon)
  return Math.max(pattern.rate * Math.min(horizon, pattern.end), rate * (Math.min(horizon, to) - from))
}

/** @throws {StudyError} at the parameter that makes the runs of a setting too large for a page */
export function refuseTooLarge(study: Study): void {
  const { model, points, source } = study
  const p = resolvedPoint(model, points[0]!)
  const horizon = Math.min(replicationOf(study, 0).horizon, model.laws?.endsAt?.(p) ?? Infinity)
  const patterns = new Map(loadsIn(p))
  const refuse = (name: string, limit: string, path = pathOf(study, name)): never => {
    throw source.error(path, `The explorer takes at most ${limit}. For more, use meanwhile run.`)
  }
  if (study.rules.replications.min > mostReplications)
    refuse('replications', `${written(mostReplications)} replications`, ['run', 'replications'])
  for (const [name, { unit }] of Object.entries(model.parameters)) {
    const value = Number(p[name])
    if (value > (most[unit] ?? Infinity) && value < Infinity) refuse(name, `${written(most[unit]!)} ${unit}`)
    const [part] = name.split('.')
    const isLoad = model.system ? name === `${part}.rate` && `${part}.unfinished` in model.metrics : offered.test(name)
    if (!isLoad || unit !== '1/s' || horizon === Infinity) continue
    const pattern = patterns.get(name)
    const arrivals = isPattern(pattern) ? arrivalsOf(pattern, horizon) : value * horizon
    const pace = Number(points[0]![`${part}.pace`] ?? 1)
    const limit = `${mostArrivals / 1e6} million arrivals in a run, which is ${written(toDigits(mostArrivals / horizon, 2))}/s here`
    if (arrivals * pace > mostArrivals) refuse(arrivals > mostArrivals ? name : `${part}.pace`, limit)
  }
}
