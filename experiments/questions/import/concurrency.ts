/*
 * Finds pools of connections and of threads. The number of open calls stops at the size of a pool, and a call that has waited begins
 * just as another ends. Neither shows in sampled traces, or in a pool that was hardly ever full.
 */
import { largest } from '../../../analysis/extremes.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { Spans } from '../../inputs/measurements/traces/spans.ts'
import { sum } from '../calibrate/matrix.ts'
import { type Call, isAsync, latencyOf, queued } from './call-trees.ts'
import { type Endpoint, endpointOf, sampleOf } from './endpoints.ts'

/** A limit of each copy of a part: on its calls to another, or else on its threads. */
export interface Pool {
  readonly part: string
  readonly to?: string
  readonly size: number
}

/** A call, the request of its caller, and a time in which it may have held a place in a pool. */
interface Use {
  readonly call: Call
  readonly caller: Call
  readonly start: number
  readonly end: number
  /** Whether it could have begun well before. */
  readonly isLate: boolean
}

/** The pools in front of one service. It marks the calls that have waited. */
export function findPools(
  part: string,
  endpoints: readonly Endpoint[],
  callers: readonly Endpoint[],
  spans: Spans,
): Pool[] {
  const typical = median(sampleOf(endpoints[0]!.calls, 1000).map(latencyOf))
  /** @param delayOf the time in which it may have waited */
  const usesOf = <T extends Omit<Use, 'isLate'>>(all: readonly T[], delayOf: (use: T) => number): Use[] => {
    const usual = Float64Array.from(sampleOf(all, 1000), delayOf).sort()
    return all.map((use) => ({ ...use, isLate: delayOf(use) > usual[usual.length >> 2]! + typical / 10 }))
  }
  const served = (all: readonly Pick<Use, 'call' | 'caller'>[]): Use[] =>
    usesOf(
      all.flatMap(({ call, caller }) =>
        call.span < 0
          ? []
          : { call, caller, start: spans.start[call.span]!, end: spans.start[call.span]! + spans.duration[call.span]! },
      ),
      ({ call, caller, start, end }) =>
        isAsync(call) ? start - spans.start[caller.span]! : latencyOf(call) - (end - start),
    )
  const made = callers
    .flatMap(({ calls }) => calls)
    .flatMap((caller) =>
      (caller.calls ?? []).flatMap((call, i) => {
        const readyAt = Math.min(call.start, caller.calls![i - 1]?.end ?? spans.start[caller.span]!)
        return endpointOf(call).part === part ? { call, caller, start: call.start, end: call.end, readyAt } : []
      }),
    )
  const awaited = made.filter(({ call }) => !isAsync(call))
  const pools = [...groupBy(awaited, ({ caller }) => endpointOf(caller).part)].flatMap(([from, own]) => {
    // The span of a client may begin after its wait for a connection, or before.
    const size =
      sizeOf(
        usesOf(own, ({ start, readyAt }) => start - readyAt),
        (call) => call.from,
        1,
      ) ?? sizeOf(served(own), (call) => call.from, 2)
    return size === undefined ? [] : { part: from, to: part, size }
  })
  if (pools.length > 0) return pools
  const size = sizeOf(served(made), ({ span }) => spans.instance[span]!, awaited.length > 0 ? 2 : 1)
  return size === undefined ? [] : [{ part, size }]
}

/** @param least a server that handles one call at a time may just have one core */
function sizeOf(uses: readonly Use[], copyOf: (call: Call) => number, least: number): number | undefined {
  if (uses.filter(({ isLate }) => isLate).length < 20) return undefined
  const typical = median(sampleOf(uses, 1000).map(({ start, end }) => end - start))
  // Clocks may be off by a millisecond, and a hand-over takes a moment.
  const [slack, moment] = [Math.min(0.001, typical / 10), Math.min(0.003, typical / 10)]
  const copies = [...groupBy(uses, ({ call }) => copyOf(call)).values()].map((own) => levelsOf(own, slack))
  const size = largest(copies.map(({ times }) => times.length - 1))
  const handOvers = copies.flatMap(({ starts }) =>
    starts.filter(({ level, freed, after }) => level + freed >= size - 1 && after < slack + moment),
  )
  // A request may limit its own calls, so only a hand-over between two requests shows a pool.
  const waited = handOvers.filter(({ use, level, freed, isOwn }) => use.isLate && level + freed >= size && !isOwn)
  // Without a limit, the calls of further requests would also have begun while that many were open.
  const expected = sum(
    copies.map(
      ({ times, starts }) => ((times[size] ?? 0) * new Set(starts.map(({ use }) => use.caller)).size) / sum(times),
    ),
  )
  if (size < least || expected < 20 || waited.length < expected / 3) return undefined
  for (const { use, isOwn } of handOvers) if (!isOwn) use.call.hasWaited = use.isLate
  const byCaller = [...groupBy(uses, ({ caller }) => caller).values()].filter(({ length }) => length > size)
  const fillIt = sampleOf(byCaller, 1000).filter((own) => levelsOf([...own], slack).times.length > size)
  if (size > 1 && fillIt.length > Math.min(1000, byCaller.length) / 4)
    restoreQueue(byCaller, new Set(handOvers.map(({ use }) => use.call)))
  return size
}

/** Where a request alone fills a pool, its calls were made at once, and most have waited. Moves their starts back to the first. */
function restoreQueue(byCaller: readonly (readonly Use[])[], handedOver: ReadonlySet<Call>): void {
  for (const own of byCaller) {
    const { caller } = own[0]!
    const calls = own.map(({ call }) => call)
    for (const [i, call] of calls.entries()) {
      const before = calls[i - 1]
      if (before?.callee !== call.callee || !handedOver.has(call) || call.start <= before.start) continue
      Object.assign(call, { start: before.start, hasWaited: true, flags: call.flags | queued })
    }
    caller.calls = caller.calls!.toSorted((a, b) => a.start - b.start)
  }
}

/**
 * The time with each number of open calls. For each start, the number from then on and the time since a call ended, which may be of the same request.
 * `freed` are the further calls that ended with that one.
 */
function levelsOf(
  uses: Use[],
  slack: number,
): { times: number[]; starts: { use: Use; level: number; freed: number; after: number; isOwn: boolean }[] } {
  const endOf = ({ start, end }: Use): number => Math.max(start + 1e-9, end - slack)
  const ends = uses.sort((a, b) => a.start - b.start).toSorted((a, b) => endOf(a) - endOf(b))
  const times = [0]
  let [ended, now] = [0, uses[0]!.start]
  const starts = uses.map((use, begun) => {
    const advance = (to: number): void => {
      times[begun - ended]! += to - now
      now = to
    }
    for (; ended < begun && endOf(ends[ended]!) <= use.start; ended++) advance(endOf(ends[ended]!))
    advance(use.start)
    const [level, last] = [begun + 1 - ended, ends[ended - 1]]
    times[level] ??= 0
    let freed = 0
    while (freed + 1 < ended && endOf(last!) - endOf(ends[ended - 2 - freed]!) < slack / 10) freed++
    return {
      use,
      level,
      freed,
      after: last === undefined ? Infinity : now - endOf(last),
      isOwn: last?.caller === use.caller,
    }
  })
  return { times, starts }
}
