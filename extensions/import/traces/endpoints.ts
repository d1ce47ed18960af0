/* Decides which calls are one endpoint, and names services and endpoints. */
import { many } from '../../../analysis/words.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { limits } from '../../../models/framework/systems/parts/check-calls.ts'
import { dot, sum } from '../../../analysis/statistics/matrix.ts'
import { type Call, type Callee, forEachCall, latencyOf, type Request } from './call-trees.ts'

/** After `findEndpoints`, the callee of each call. `service` and `name` are as in the traces. */
export interface Endpoint extends Callee {
  /** The name of its service in the study, where a service is a part. */
  readonly part: string
  /** The name of the endpoint within that part. */
  readonly key: string
  readonly calls: readonly Call[]
}

export const endpointOf = ({ callee }: Call): Endpoint => callee as Endpoint
export const nameOf = ({ part, key }: Endpoint): string => `${part}.${key}`
export const isTraining = ({ isSetAside }: Call): boolean => !isSetAside

/** Fewer calls give no distribution. */
const minCalls = 10
const maxEndpoints = 50

/** Calls that may become an endpoint. `word` tells it from others of its name. */
interface Group extends Callee {
  readonly word?: string | undefined
  /** Its calls, in one list for each path of callers that leads to them. */
  readonly callsByPath: Call[][]
}

/** A number from 0 to 1 for an index, which has no period in common with a balancer or a script. */
function noise(index: number): number {
  const mixed = Math.imul(index + 1, 0x9e3779b1)
  return (Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >>> 0) / 4_294_967_296
}

/** At most so many items, one from each equal stretch. */
export function sampleOf<T>(all: readonly T[], most: number): readonly T[] {
  const startOf = (i: number): number => Math.floor((i * all.length) / most)
  if (all.length <= most) return all
  return Array.from({ length: most }, (_, i) => all[startOf(i) + Math.floor(noise(i) * (startOf(i + 1) - startOf(i)))]!)
}

/**
 * Gives each call its endpoint. It also sets aside one of every two requests of a route, with all its calls: the study is
 * fitted to the other half, and its errors are measured on this one.
 */
export function findEndpoints(requests: readonly Request[], notes: string[]): Endpoint[] {
  const roots = [
    ...Map.groupBy(
      requests.map(({ call }) => call),
      ({ callee }) => callee,
    ),
  ]
  const routes = roots.flatMap(([callee, calls]) => routesOf(callee, calls))
  for (const calls of routes)
    for (let i = 0; i + 1 < calls.length; i += 2)
      forEachCall(calls[i + Math.round(noise(i))]!, (call) => (call.isSetAside = true))
  if (routes.length > roots.length)
    notes.push('Routes: requests of one name that make different calls became separate endpoints.')
  separateBranches(routes.flat())
  const byService = Map.groupBy(groupsOf(routes), ({ service }) => service)
  if (byService.size > limits.services)
    throw new RangeError(
      `The traces have ${byService.size} services; the limit is ${limits.services}. Import those of one application.`,
    )
  const partNames = new Set(['users', 'jobs', 'defaults', 'zones', 'faults'])
  let folded = 0
  const endpoints = [...byService].flatMap(([service, groups]) => {
    const part = uniqueName(service, partNames)
    const keys = new Set(['client', 'pools', 'env', 'none'])
    const all = groups
      .map((group) => ({ ...group, calls: group.callsByPath.flat() }))
      .sort((a, b) => b.calls.length - a.calls.length)
    const common = Math.min(maxEndpoints, all.filter(({ calls }) => calls.length >= minCalls).length)
    // If all are rare, as with a handful of traces, or just one is, only those beyond `maxEndpoints` are folded.
    const kept = common > 0 && all.length > common + 1 ? common : maxEndpoints
    const rare = all.splice(kept)
    folded += rare.length
    if (rare.length > 0)
      all.push({ service, name: 'other', callsByPath: [], calls: rare.flatMap(({ calls }) => calls) })
    return all.map(({ name, word = '', calls }) => ({
      service,
      name,
      part,
      key: uniqueName(`${shortName(name)} ${word}`, keys),
      calls,
    }))
  })
  if (folded > 0) notes.push(`Rare endpoints: folded ${many(folded, 'endpoint')} into "other".`)
  for (const endpoint of endpoints) for (const call of endpoint.calls) call.callee = endpoint
  return endpoints
}

/** Without the package and the service of an RPC, and the version of an API. */
const shortName = (name: string): string =>
  name.replace(/^\/?\w+\.[\w.]+\/(?=[\w.]+$)|^HTTP (?=[A-Z]+)/, '').replaceAll(/\/(?:api|v\d+)(?=\/)/g, '')

/** A name of letters and digits that is not yet taken, and then is. */
export function uniqueName(text: string, taken: Set<string>): string {
  const words = text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .match(/[A-Z]?[a-z\d]+|[A-Z\d]+(?![a-z])/g) ?? ['unnamed']
  while (words.length > 2 && words.join('').length > 36) words.splice(1, 1)
  const joined = words
    .map((word, i) => (i === 0 ? word.toLowerCase() : word[0]!.toUpperCase() + word.slice(1).toLowerCase()))
    .join('')
  const stem = joined.slice(0, 36).replace(/^\d/, 'n$&')
  let name = stem
  for (
    let i = 2;
    taken.has(name) || name in {} || ['true', 'false', 'null', 'to', 'calls', 'together'].includes(name);
    i++
  )
    name = `${stem}${i}`
  taken.add(name)
  return name
}

/** One name may stand for all routes of a service. They show in calls that exclude each other. */
function routesOf(callee: Callee, calls: Call[]): Call[][] {
  // Behind gateways, each of which makes one call, the routes differ further down.
  let gateways = 0
  for (
    let level = sampleOf(calls, 1000);
    level.length > 0 && level.filter((call) => call.calls?.length === 1).length > 0.9 * level.length;
    gateways++
  )
    level = level.flatMap((call) => call.calls ?? [])
  const below = (call: Call, depth: number): Callee[] =>
    (call.calls ?? []).flatMap((next) => [next.callee, ...(depth > 0 ? below(next, depth - 1) : [])])
  // A mark is a callee whose presence below a request may tell its route from the others.
  const marksOf = (root: Call): Set<Callee> => new Set(below(root, gateways))
  function split(some: Call[], word: string | undefined, depth: number): Call[][] {
    const [mark] = depth < 20 ? exclusiveMarks(sampleOf(some, 1000).map(marksOf)).keys() : []
    if (mark !== undefined) {
      const halves = Map.groupBy(some, (call) => marksOf(call).has(mark))
      return [
        ...split(halves.get(true)!, shortName(mark.name), depth + 1),
        ...split(halves.get(false)!, word, depth + 1),
      ]
    }
    if (depth === 0) return [some]
    return [...Map.groupBy(some, (call) => call.calls?.length === 0).values()].map((route) => {
      const endpoint = { ...callee, word: word ?? shortName(route[0]!.calls?.[0]?.callee.name ?? '') }
      for (const call of route) call.callee = endpoint
      return route
    })
  }
  return split(calls, undefined, 0)
}

/**
 * Maps each callee to the callees that it excludes; the rarest callee is the first key. Two exclude each other if no
 * request calls both, although by chance at least 7 would (p < 0.001).
 * @param requests the callees of each request
 */
export function exclusiveMarks(requests: readonly ReadonlySet<Callee>[]): Map<Callee, Callee[]> {
  const having = new Map<Callee, ReadonlySet<Callee>[]>()
  for (const marks of requests) for (const mark of marks) getOrInsert(having, mark, () => []).push(marks)
  const common = [...having]
    .filter(([, { length }]) => length >= minCalls)
    .sort((a, b) => a[1].length - b[1].length)
    .slice(-100)
  const excluded = (own: readonly ReadonlySet<Callee>[]): Callee[] =>
    common.flatMap(([other, { length }]) =>
      own.length * length >= 7 * requests.length && !own.some((marks) => marks.has(other)) ? other : [],
    )
  return new Map(
    common.map(([mark, ofMark]) => [mark, excluded(ofMark)] as const).filter(([, { length }]) => length > 0),
  )
}

/**
 * Of several branches, just one may go on to some callee: the last of parallel calls saves the result. Each call on the way there
 * gets a callee of its own, so that the steps can show the choice.
 */
function separateBranches(requests: readonly Call[]): void {
  const forks = new Map<Callee, Call[]>()
  for (const request of sampleOf(requests, 1000))
    forEachCall(
      request,
      (call) => (call.calls?.length ?? 0) > 1 && getOrInsert(forks, call.callee, () => []).push(call),
    )
  const marks = new Map(Array.from(forks, ([callee, calls]) => [callee, reachedByOne(sampleOf(calls, 1000))]))
  if (![...marks.values()].some(Boolean)) return
  const variants = new Map<Callee, Map<Callee, Callee>>()
  const originals = new Map<Callee, Callee>()
  function leadsTo(call: Call, mark: Callee): boolean {
    const leading = call.calls?.filter((next) => next.callee === mark || leadsTo(next, mark)) ?? []
    if (leading.length === 0 || originals.has(call.callee)) return leading.length > 0
    const { callee } = call
    const calleeVariants = getOrInsert(variants, callee, () => new Map<Callee, Callee>())
    call.callee = getOrInsert(calleeVariants, mark, () => ({ ...callee, word: `with ${shortName(mark.name)}` }))
    originals.set(call.callee, callee)
    return true
  }
  for (const request of requests)
    forEachCall(request, ({ callee, calls = [] }) => {
      const mark = marks.get(originals.get(callee) ?? callee)
      if (mark !== undefined) for (const branch of calls) leadsTo(branch, mark)
    })
}

/** A callee that hardly ever lies below two branches of a call, although by chance it would at least 7 times: p < 0.001. */
function reachedByOne(forks: readonly Call[]): Callee | undefined {
  const all = forks.map(({ calls }) =>
    sampleOf(calls!, 20).map((branch) => {
      const below = new Set<Callee>()
      for (const next of branch.calls ?? []) forEachCall(next, ({ callee }) => below.add(callee))
      return { callee: branch.callee, below }
    }),
  )
  const byCallee = [...Map.groupBy(all.flat(), ({ callee }) => callee)]
  return [...new Set(all.flat().flatMap(({ below }) => [...below]))].slice(0, 100).find((mark) => {
    const shares = new Map(
      byCallee.map(([callee, ofCallee]) => [
        callee,
        ofCallee.filter(({ below }) => below.has(mark)).length / ofCallee.length,
      ]),
    )
    const pairs = (of: (branch: (typeof all)[0][0]) => number): number =>
      sum(all.map((own) => own.map(of)).map((each) => (sum(each) * sum(each) - dot(each, each)) / 2))
    const expected = pairs(({ callee }) => shares.get(callee)!)
    // "Hardly ever": no pair where up to 26 are expected, and one more for each further 20.
    const limit = expected / 20 - 0.3
    return expected >= 7 && pairs(({ below }) => Number(below.has(mark))) < limit
  })
}

/** Groups the calls of each callee by the path that leads to them, and joins the paths that take about as long. */
function groupsOf(routes: readonly Call[][]): Group[] {
  const paths = routes.map((calls) => ({ calls, caller: 'users' }))
  // The loop also visits what it adds.
  for (const { calls } of paths) {
    const { name, word } = calls[0]!.callee as Group
    for (const next of Map.groupBy(
      calls.flatMap((call) => call.calls ?? []),
      ({ callee }) => callee,
    ).values())
      paths.push({ calls: next, caller: word || shortName(name) })
  }
  return [...Map.groupBy(paths, ({ calls }) => calls[0]!.callee)].flatMap(([callee, ofCallee]) => {
    const groups: (Group & { readonly latencies: Float64Array })[] = []
    for (const { calls, caller } of ofCallee.sort((a, b) => b.calls.length - a.calls.length)) {
      const latencies = Float64Array.from(sampleOf(calls.filter(isTraining), 1000), latencyOf).sort()
      const alike = groups.find((group) => !differ(group.latencies, latencies))
      if (alike === undefined)
        groups.push({ ...callee, ...(groups.length > 0 && { word: `for ${caller}` }), callsByPath: [calls], latencies })
      else alike.callsByPath.push(calls)
    }
    return groups
  })
}

/**
 * Whether two sorted samples differ: the larger mean is over 1.2 times the smaller, and their Kolmogorov-Smirnov distance
 * is both above 0.15 and significant at p < 0.0001.
 */
function differ(a: Float64Array, b: Float64Array): boolean {
  if (Math.min(a.length, b.length) < minCalls) return false
  let distance = 0
  for (let [i, j] = [0, 0]; i < a.length && j < b.length;) {
    const value = Math.min(a[i]!, b[j]!)
    while (a[i] === value) i++
    while (b[j] === value) j++
    distance = Math.max(distance, Math.abs(i / a.length - j / b.length))
  }
  const means = [a, b].map((one) => sum([...one]) / one.length).sort((x, y) => x - y)
  return distance > Math.max(0.15, 2.23 * Math.sqrt(1 / a.length + 1 / b.length)) && means[1]! > 1.2 * means[0]!
}
