/** What the parameters say of the calls that cross the network of a system: how long they take, and which links they use. */
import { type Law, Simulation } from '../../../../engine/index.ts'
import { sizeLaw } from '../../model/flat-calls.ts'
import type { Values } from '../../model/load.ts'
import { firstWindow } from '../../network/constants.ts'
import { hasAccessLinks, levelOf, type NetworkSettings, settingsOf } from '../../network/keys.ts'
import { Layout } from '../../network/layout.ts'
import { hasOneRoute } from '../../network/routes.ts'
import { hasNetwork, messageLoss } from '../../network/stated.ts'
import { largest, smallest } from '../../values/extremes.ts'
import { getOrInsert } from '../../values/maps.ts'
import { networkUseOf } from '../parts/placement.ts'
import { ownValues, type SystemPart, valuesByClass } from '../parts/system-parts.ts'

/** The way of the calls from one part to another over the network. */
export interface Distance {
  /** A lower bound on the mean time of a request and its reply, s. */
  readonly roundTrip: number
  /** Whether the mean may be well above that bound. */
  readonly isBound: boolean
  /** Undefined if every call takes just that time. Otherwise why not, as a clause. */
  readonly varies: string | undefined
  /** The fraction of the requests that are not lost at random. */
  readonly arrives: number
  /** The links between sites with a bandwidth that all requests use, and those that all replies use. */
  readonly links: readonly [there: readonly number[], back: readonly number[]]
}

/** The distances in a system at one design point. */
export interface Distances {
  readonly settings: NetworkSettings
  readonly layout: Layout
  /** The sites that the copies of a role take in turn; empty if these are drawn, or there are none. */
  sitesOf(role: string): readonly string[]
  /** Undefined if the called part runs on the host of its caller. */
  between(caller: SystemPart, called: SystemPart): Distance | undefined
}

/** More pairs of sites are not compared. */
const mostPairs = 10_000

const known = new WeakMap<Values, Distances>()

/** Undefined without a network. */
export function distancesOf(parts: readonly SystemPart[], p: Values): Distances | undefined {
  if (!parts.some(({ isRole }) => isRole) || !hasNetwork(p)) return undefined
  if (!known.has(p)) known.set(p, measure(parts, p))
  return known.get(p)
}

/** The sizes of all requests and replies. */
function sizesOf(parts: readonly SystemPart[], p: Values, { roles }: NetworkSettings): Law[] {
  const ofPart = (part: SystemPart): Law[] => [
    ...[ownValues(part, p), ...Object.values(valuesByClass(part, p))].flatMap(({ size }) => (size as Law) ?? []),
    ...part.calls.flatMap(({ size }) => (size === undefined ? [] : sizeLaw(size))),
  ]
  return [...roles.map(({ replySize }) => replySize), ...parts.flatMap(ofPart)]
}

/** Of exponential sizes, one in a thousand is six standard deviations above the mean. */
const mayExceedWindow = ({ mean, variance }: Law): boolean => mean + 6 * Math.sqrt(variance) > firstWindow

function measure(parts: readonly SystemPart[], p: Values): Distances {
  const use = networkUseOf(parts)
  const settings = settingsOf(use, p)
  const { roles, sites, latency, jitter, accessLatency } = settings
  const loss = messageLoss(p)
  const layout = new Layout(new Simulation({ seed: 'distances' }), settings)
  /** For each role, one host at each of its sites; undefined if these are drawn. */
  const hosts = new Map<string, number[] | undefined>()
  const turns = new Map<string, readonly string[]>()
  for (const { name, first, count, place } of roles) {
    const bySite = new Map(Array.from({ length: count }, (_, i) => [layout.siteOf[first + i], first + i]))
    hosts.set(name, place === 'random' && (sites.ends ?? sites.names).length > 1 ? undefined : [...bySite.values()])
    const ends = sites.ends?.map((site) => sites.names[site]!) ?? sites.names
    if (place === 'in-turn')
      turns.set(
        name,
        ends.map((_, i) => ends[(first + i) % ends.length]!),
      )
    else if (place !== 'random') turns.set(name, place)
  }
  const isQueued =
    hasAccessLinks(settings) ||
    levelOf(use, settings) !== 'latency' ||
    layout.topology.bandwidth.some((rate) => rate > 0 && rate < Infinity)
  const ofAll =
    (latency?.variance ?? 0) + jitter.variance > 0
      ? 'its latency is random'
      : settings.loss + settings.packetLoss > 0
        ? `it loses ${loss > 0 ? 'messages' : 'packets'}`
        : isQueued
          ? 'messages may wait for its links'
          : sizesOf(parts, p, settings).some(mayExceedWindow)
            ? 'a message may exceed the first congestion window'
            : undefined
  const shared = (pairs: readonly (readonly [number, number])[]): readonly number[] =>
    settings.routes === 'single' || pairs.every(([a, b]) => hasOneRoute(layout, a, b))
      ? pairs.map(([a, b]) => layout.route(a, b).limited).reduce((all, own) => all.filter((link) => own.includes(link)))
      : []

  function distance(origins: readonly string[], called: string): Distance {
    const from = origins.flatMap((role) => hosts.get(role) ?? NaN)
    const to = hosts.get(called) ?? [NaN]
    const unknown = { isBound: true, arrives: 1 - loss, links: [[], []] as const }
    if (origins.includes(called)) return { ...unknown, roundTrip: 0, varies: `a copy of ${called} may call itself` }
    const least = 4 * accessLatency + 2 * jitter.mean
    if (latency !== undefined && latency.variance > 0 && from.length > 0)
      return { ...unknown, roundTrip: least + 2 * latency.mean, isBound: false, varies: ofAll }
    if ([...from, ...to].includes(NaN) || from.length * to.length > mostPairs || from.length === 0)
      return {
        ...unknown,
        roundTrip: least,
        varies: ofAll ?? 'the distances between its hosts are drawn or many',
      }
    const pairs = from.flatMap((a) => to.map((b) => [a, b] as const))
    const times = pairs.map(([a, b]) => layout.latency(a, b) + layout.latency(b, a))
    const isCut = largest(times) === Infinity
    return {
      roundTrip: isCut ? 0 : smallest(times) + 2 * jitter.mean,
      isBound: isCut || largest(times) > 1.1 * smallest(times),
      varies:
        ofAll ?? (isCut || largest(times) > smallest(times) ? `the calls to ${called} differ in distance` : undefined),
      arrives: isCut ? 0 : 1 - loss,
      links: [shared(pairs), shared(pairs.map(([a, b]) => [b, a]))],
    }
  }

  const found = new Map<string, Distance>()
  return {
    settings,
    layout,
    sitesOf: (role) => (latency === undefined ? (turns.get(role) ?? []) : []),
    between: ({ origins }, { name, isRole }) =>
      isRole ? getOrInsert(found, `${String(origins)} ${name}`, () => distance(origins, name)) : undefined,
  }
}
