/** The keys of a network whose defaults follow from other parameters. */
import { defaultOf } from '../parameters/defaults.ts'
import type { Parameters, PlainValue } from '../parameters/parameter.ts'
import { getOrInsert } from '../values/maps.ts'
import { caught } from '../values/value-problem.ts'
import { type NetworkUse, usualPatience } from './keys.ts'
import { hasEqualRoutes } from './routes.ts'
import { siteBuilder, type Sites } from './sites.ts'
import { hasHosts } from './stated.ts'

type Given = Readonly<Record<string, unknown>>

/**
 * @param own the parameters of the model
 * @param keys those of its network
 */
export function withImpliedKeys(use: NetworkUse, own: Parameters, keys: Parameters): Parameters {
  const implying = (name: string, value: PlainValue, impliedBy: (given: Given) => string | undefined): Parameters => {
    const implied = (given: Given): PlainValue => (impliedBy(given) === undefined ? keys[name]!.default : value)
    return { [name]: { ...keys[name]!, implied, impliedBy } }
  }
  // A product brings its transport, be it the preset of the model or that of any part.
  const likes = Object.entries(own).filter(([, { overTcp = [] }]) => overTcp.length > 0)
  function presetOverTcp(given: Given): string | undefined {
    if (!hasHosts(use, given)) return undefined
    for (const [name, like] of likes) {
      const preset = String(given[name] ?? like.default)
      if (like.overTcp!.includes(preset)) return `${name}=${preset}`
    }
    return undefined
  }
  const presetOnLinux = (given: Given): string | undefined =>
    given['network.transport'] === 'datagrams' ? undefined : presetOverTcp(given)
  const equalRoutes = (given: Given): string | undefined =>
    routesMatter(keys, given) ? 'A topology with equal routes' : undefined
  return {
    ...keys,
    ...(likes.length > 0 && implying('network.transport', 'tcp', presetOverTcp)),
    ...(likes.length > 0 && use.ofSystem && implying('network.brokenAfter', usualPatience, presetOnLinux)),
    ...(use.refuses?.routes === undefined && implying('network.routes', 'equal-cost', equalRoutes)),
  }
}

/** A topology with more sites is not searched for equal routes. If it has a cycle, it counts as having some. */
const mostSearched = 200

/** By a topology and the latency of its links. Each design point asks again. */
const searched = new WeakMap<Sites, Map<number, boolean>>()

/** Whether there are equally short routes. They differ only if a link has a bandwidth. */
function routesMatter(keys: Parameters, given: Given): boolean {
  if ((given['network.topology'] ?? 'none') === 'none') return false
  const valueOf = (name: string): unknown =>
    keys[name]!.resolve(keys[name]!.parse(given[name] ?? defaultOf(keys, name, given)))
  // A value that cannot be read is reported when the parameters are resolved.
  const matters = caught(Error, () => {
    const sites = valueOf('network.topology') as Sites
    const { names, links = [] } = sites
    const linkBandwidth = valueOf('network.linkBandwidth') as number
    const isLimited = links.some(([, , ...ways]) => ways.some((way) => (way?.[1] ?? linkBandwidth) < Infinity))
    if (!isLimited || links.length < names.length) return false
    const latency = (valueOf('network.linkLatency') as number | undefined) ?? 0
    const search = (): boolean => hasEqualRoutes(siteBuilder(sites, latency, Infinity).build())
    const byLatency = getOrInsert(searched, sites, () => new Map<number, boolean>())
    return names.length > mostSearched || getOrInsert(byLatency, latency, search)
  })
  return matters === true
}
