/*
 * Finds pools of connections and of threads. The number of open calls stops at the size of a pool, and a call that has waited begins
 * just as another ends. Neither shows in sampled traces, or in a pool that was hardly ever full.
 */
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { Spans } from '../../../experiments/inputs/measurements/traces/spans.ts'
import { dot, sum } from '../../../analysis/statistics/matrix.ts'
import { type Call, isAsync, latencyOf, queued } from './call-trees.ts'
import { type Endpoint, endpointOf, sampleOf } from './endpoints.ts'

/** A limit of each copy of a part: on its calls to another, or else on its threads. */
export interface Pool {
  readonly part: string
  readonly to?: string
  readonly size: number
}

/** A call, the request of its caller, a time in which it may have held a place in a pool, and how long it may have waited before. */
interface Use {
  readonly call: Call
  readonly caller: Call
  readonly start: number
  readonly end: number
  readonly delay: number
}

/** The calls of some requests that meet a condition, as their callers saw them. */
const usesOf = (callers: readonly Call[], { start }: Spans, isUse: (call: Call) => boolean): Use[] =>
  callers.flatMap((caller) =>
    (caller.calls ?? []).flatMap((call, i) => {
      const readyAt = (!isAsync(call) && caller.calls![i - 1]?.end) || start[caller.span]!
      return isUse(call)
        ? { call, caller, start: call.start, end: call.end, delay: Math.max(0, call.start - readyAt) }
        : []
    }),
  )

/** The pools in front of one service. It marks the calls that have waited. */
export function findPools(part: string, callers: readonly Endpoint[], spans: Spans): Pool[] {
  const served = (all: readonly Use[]): Use[] =>
    all.map((use) => {
      const { span } = use.call
      const [start, duration] =
        span < 0 ? [use.start, latencyOf(use.call)] : [spans.start[span]!, spans.duration[span]!]
      return { ...use, start, end: start + duration, delay: use.delay + latencyOf(use.call) - duration }
    })
  const requests = callers.flatMap(({ calls }) => calls)
  const made = usesOf(requests, spans, (call) => endpointOf(call).part === part)
  const awaited = made.filter(({ call }) => !isAsync(call))
  const byCaller = [...Map.groupBy(awaited, ({ caller }) => endpointOf(caller).part)]
  const threads = (least: number): Pool[] => {
    const size = limitOf(served(made), ({ span }) => spans.instance[span], least)?.size
    return size === undefined ? [] : [{ part, size }]
  }
  // The threads of a callee would look like a pool in each of its callers.
  const shared = byCaller.length === 1 ? [] : threads(1)
  const pools = (shared.length > 0 ? [] : byCaller).flatMap(([from, ofCaller]) => {
    // The span of a client may begin after its wait for a connection, or before.
    const size = (limitOf(ofCaller, (call) => call.from, 1) ?? limitOf(served(ofCaller), (call) => call.from, 2))?.size
    return size === undefined ? [] : { part: from, to: part, size }
  })
  return byCaller.length === 1 && pools.length === 0 ? threads(2) : [...shared, ...pools]
}

/**
 * The multiple of the traced load that fills a pool which a study cannot have: one for several callees, or one that a request holds
 * between its calls. Infinity if there is none.
 */
export function otherPoolFullAt(endpoints: readonly Endpoint[], spans: Spans): number {
  const requests = endpoints.flatMap(({ calls }) => calls).sort((a, b) => a.start - b.start)
  const uses = usesOf(requests.slice(0, 5000), spans, (call) => !isAsync(call))
  const byPart = [...Map.groupBy(uses, ({ call }) => endpointOf(call).part).values()]
  const holds = byPart.flatMap((own) => {
    const all = [...Map.groupBy(own, ({ caller }) => caller).values()]
    return all.length < own.length
      ? [all.map((some) => ({ ...some[0]!, end: largest(some.map(({ end }) => end)) }))]
      : []
  })
  const all = [...holds, ...(byPart.length > 1 ? [uses] : [])]
  return smallest([Infinity, ...all.map((some) => limitOf(some, (call) => call.from, 1, false)?.fullAt ?? Infinity)])
}

type Limit = { readonly size: number; readonly fullAt: number }

/** @param least a server that handles one call at a time may just have one core */
function limitOf(
  uses: readonly Use[],
  copyOf: (call: Call) => unknown,
  least: number,
  marks = true,
): Limit | undefined {
  const typical = median(sampleOf(uses, 1000).map(({ start, end }) => end - start))
  const delays = Float64Array.from(sampleOf(uses, 1000), ({ delay }) => delay).sort()
  const isLate = ({ delay }: Use): boolean => delay > delays[delays.length >> 2]! + typical / 10
  if (uses.filter(isLate).length < 20) return undefined
  // A start and a duration may each be off by a millisecond, and a hand-over takes a moment.
  const slack = Math.min(0.002, typical / 10)
  const moment = Math.min(0.003, typical / 10)
  const copies = [...Map.groupBy(uses, ({ call }) => copyOf(call)).values()].map((own) => levelsOf(own, slack))
  const size = largest(copies.map(({ times }) => times.length - 1))
  const handOvers = copies
    .flatMap(({ starts }) => starts)
    .filter((one) => one.level >= size - 1 && one.after < slack + moment)
  // A request may limit its own calls, so only a hand-over between two requests shows a pool.
  const waited = handOvers.filter(({ use, level, isOwn }) => isLate(use) && level >= size && !isOwn)
  // Without a limit, the calls of further requests would also have begun while that many were open.
  const requestsIn = (starts: readonly Start[]): number => new Set(starts.map(({ use }) => use.caller)).size
  const expected = sum(copies.map(({ times, starts }) => ((times[size] ?? 0) * requestsIn(starts)) / sum(times)))
  if (size < least || expected < 20 || waited.length < expected / 3) return undefined
  const fullAt = size / largest(copies.map(({ times }) => dot(times, [...times.keys()]) / sum(times)))
  if (!marks) return { size, fullAt }
  for (const { use, isOwn } of handOvers) if (!isOwn) use.call.hasWaited = isLate(use)
  const byCaller = [...Map.groupBy(uses, ({ caller }) => caller).values()].filter(({ length }) => length > size)
  const fillIt = sampleOf(byCaller, 1000).filter((own) => levelsOf([...own], slack).times.length > size)
  if (size > 1 && fillIt.length > Math.min(1000, byCaller.length) / 4)
    restoreQueue(byCaller, new Set(handOvers.map(({ use }) => use.call)))
  return { size, fullAt }
}

/** Where a request alone fills a pool, its calls were made at once, and most have waited. Moves their starts back to the first. */
function restoreQueue(byCaller: readonly (readonly Use[])[], handedOver: ReadonlySet<Call>): void {
  for (const callerCalls of byCaller) {
    const { caller } = callerCalls[0]!
    for (const [i, { call }] of callerCalls.entries()) {
      const before = callerCalls[i - 1]?.call
      if (before?.callee !== call.callee || !handedOver.has(call) || call.start <= before.start) continue
      Object.assign(call, { start: before.start, hasWaited: true, flags: call.flags | queued })
    }
    caller.calls = caller.calls!.toSorted((a, b) => a.start - b.start)
  }
}

/** `after` is the time since a call ended, and `level` the calls that were open until then, or from now on if that is more. */
type Start = { readonly use: Use; readonly level: number; readonly after: number; readonly isOwn: boolean }

/** The time with each number of open calls, and their starts. */
function levelsOf(uses: Use[], slack: number): { times: number[]; starts: Start[] } {
  const endOf = ({ start, end }: Use): number => Math.max(start + 1e-9, end - slack)
  const ends = uses.sort((a, b) => a.start - b.start).toSorted((a, b) => endOf(a) - endOf(b))
  const times = [0]
  let ended = 0
  let now = uses[0]!.start
  const starts = uses.map((use, begun) => {
    const advance = (to: number): void => {
      times[begun - ended]! += to - now
      now = to
    }
    for (; ended < begun && endOf(ends[ended]!) <= use.start; ended++) advance(endOf(ends[ended]!))
    advance(use.start)
    const level = begun + 1 - ended
    const last = ends[ended - 1]
    times[level] ??= 0
    let freed = 0
    while (freed + 1 < ended && endOf(last!) - endOf(ends[ended - 2 - freed]!) < slack / 10) freed++
    return { use, level: level + freed, after: last ? now - endOf(last) : Infinity, isOwn: last?.caller === use.caller }
  })
  return { times, starts }
}
