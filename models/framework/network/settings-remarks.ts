/** Remarks on the keys of a network that have had no effect in a run, or that it would have needed. */
import type { Remark } from '../metrics/remarks.ts'
import type { NetworkUse } from './keys.ts'
import type { Level, LevelContext } from './levels.ts'
import { equalLinks } from './routes.ts'

/** What they need of a `ModelNetwork`. */
interface Observed extends Pick<LevelContext, 'sim' | 'settings' | 'layout' | 'equalCost'> {
  readonly level: Level
  readonly use: NetworkUse
  readonly processors: { readonly isUsed: boolean } | undefined
}

/** A link is worth another route from this utilisation on. */
const busy = 0.8
/** Most sites whose pairs are searched for a second route. */
const mostSearched = 100

export function ineffectiveKeys({ sim, processors, settings: s }: Observed): Remark[] {
  const remarks: Remark[] = []
  for (const [i, { at = 0 }] of s.faults.entries()) {
    const text = `faults[${i}] has no effect: it begins at ${at} s, after the run has ended.`
    if (at > sim.now) remarks.push({ kind: 'ineffective', subject: `faults[${i}]`, text })
  }
  if (processors?.isUsed !== true && s.roles.some(({ cores }) => cores > 1)) {
    const text =
      'network.cores has no effect: no processor has work. Use this.work in a node, or give network.messageCost.'
    remarks.push({ kind: 'ineffective', subject: 'network.cores', text })
  }
  return remarks
}

/** Remarks on two sites whose one route has a busy link, although another is as short. */
export function unusedRoute({ layout, level, equalCost, use, settings: s }: Observed): Remark[] {
  if (equalCost !== undefined || use.refuses?.routes !== undefined) return []
  const isBusy = (link: number): boolean => (level.utilisation?.(link) ?? 0) > busy
  if (!layout.limitedLinks().some(isBusy)) return []
  const sites = [...new Set(layout.siteOf)].slice(0, mostSearched)
  for (const [from, to] of sites.flatMap((a) => sites.map((b) => [a, b] as const))) {
    const path = layout.routing.nextLink(from, to) < 0 ? [] : [...layout.routing.path(from, to)]
    if (!path.some(isBusy) || !path.some((link) => equalLinks(layout, layout.topology.from[link]!, to).length > 1))
      continue
    const [a, b] = [from, to].map((site) => s.sites.names[site]!)
    const text = `All traffic from ${a} to ${b} takes one busy route, although another is as short. To share them, set network.routes to equal-cost.`
    return [{ kind: 'unrealistic', subject: 'network.routes', text }]
  }
  return []
}
