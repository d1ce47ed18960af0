/**
 * Finds the steps of an endpoint from the calls that each of its requests made. It cuts these into a sequence, a choice, a loop or
 * parallel branches, and then does the same within each piece. Every call goes to exactly one piece, so the mean number of calls is always kept.
 * @source The inductive miner: Leemans, Fahland and van der Aalst, Discovering block-structured process models from event logs (2013)
 */
import { largest } from '../../../models/framework/values/extremes.ts'
import type { StepOf } from '../../../models/framework/model/description.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { limits } from '../../../models/framework/systems/parts/check-calls.ts'
import { sum } from '../../../analysis/statistics/matrix.ts'
import { type Call, type Callee, isAsync, latencyOf } from './call-trees.ts'
import { endpointOf, exclusiveMarks, nameOf, sampleOf } from './endpoints.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

type Calls = readonly Call[]

/** For each request, its calls in the order of their start. */
type Log = readonly Calls[]

/** The share of the requests that may break a rule. */
const noise = 0.02

/** Beyond these, each callee gets a step of its own. */
const maxCallees = 60
const maxDepth = limits.nesting - 3

const isCoarse = ({ start }: Call): boolean => Math.abs(1000 * start - Math.round(1000 * start)) < 5e-4

/** A call may seem to start a little before the end of the last one: by a whole millisecond, if clocks show no less. */
function precedes(a: Call, b: Call): boolean {
  const overlap = a.end - b.start
  return (
    overlap < 0.001 && (overlap <= Math.min(b.start - a.start, latencyOf(b)) / 2 + 1e-9 || (isCoarse(a) && isCoarse(b)))
  )
}

/** Runs of calls that overlap. */
function stagesOf(calls: Calls): Call[][] {
  const stages: Call[][] = []
  let last: Call | undefined
  for (const call of calls) {
    if (last === undefined || precedes(last, call)) stages.push([])
    stages.at(-1)!.push(call)
    if (last === undefined || call.end > last.end) last = call
  }
  return stages
}

/** Parallel branches: each call continues the one that has ended last. */
function lanesOf(calls: Calls): Call[][] {
  const lanes: Call[][] = []
  for (const call of calls) {
    let free: Call[] | undefined
    for (const lane of lanes.slice(-200))
      if (precedes(lane.at(-1)!, call) && lane.at(-1)!.end > (free?.at(-1)!.end ?? -Infinity)) free = lane
    if (free === undefined) lanes.push([call])
    else free.push(call)
  }
  return lanes
}

/** The time of a call that is not spent in its own calls, s. It includes the network. */
export function selfTime(call: Call): number {
  const stages = stagesOf(call.calls!.filter((one) => !isAsync(one)))
  return Math.max(
    0,
    latencyOf(call) - sum(stages.map((stage) => largest(lanesOf(stage).map((lane) => sum(lane.map(latencyOf)))))),
  )
}

/** The steps that make the calls of some requests. Those that nobody waits for come last. */
export function findSteps(log: Log): StepOf[] {
  const awaited = mine(
    log.map((calls) => calls.filter((call) => !isAsync(call))),
    0,
  )
  const others = byCallee(log.map((calls) => calls.filter(isAsync))).flatMap((own) => mine(own, 1))
  return [...awaited, ...others.map((step) => wrapped([step], { async: true }))]
}

const rounded = (value: number): number => toDigits(value, 3)
const isPresent = ({ length }: Calls): boolean => length > 0
const shareOf = <T>(all: readonly T[], holds: (one: T) => boolean): number => all.filter(holds).length / all.length
const only = (log: Log, callees: readonly Callee[]): Log =>
  log.map((calls) => calls.filter(({ callee }) => callees.includes(callee)))
const byCallee = (log: Log): Log[] => calleesOf(log).map((callee) => only(log, [callee]))

/** In the order of their mean position. */
function calleesOf(log: Log): Callee[] {
  const places = Map.groupBy(
    log.flatMap((calls) => calls.map(({ callee }, i) => ({ callee, at: (i + 0.5) / calls.length }))),
    ({ callee }) => callee,
  )
  return Array.from(places, ([callee, all]) => ({ callee, at: sum(all.map(({ at }) => at)) / all.length }))
    .sort((a, b) => a.at - b.at)
    .map(({ callee }) => callee)
}

/** Some steps as one, with further keys. */
function wrapped(steps: readonly StepOf[], keys: object): StepOf {
  const [first = ''] = steps
  if (steps.length === 1 && Object.keys(keys).length === 0) return first
  const step = typeof first === 'string' ? { to: first } : first
  const isTaken =
    ('times' in keys && step.times !== undefined) || (('times' in keys || 'share' in keys) && step.share !== undefined)
  return steps.length > 1 || isTaken ? { calls: steps, ...keys } : { ...step, ...keys }
}

function mine(all: Log, depth: number): StepOf[] {
  const log = all.filter(isPresent)
  if (log.length === 0) return []
  const share = rounded(log.length / all.length)
  const callees = calleesOf(log)
  if (callees.length > (depth < maxDepth ? maxCallees : 1)) return byCallee(all).flatMap((piece) => mine(piece, depth))
  const { before, overlap } = relationsOf(sampleOf(log, 500))
  const ignores = ignoredBranches(log)
  const sample = depth < maxDepth - 1 ? sampleOf(log, 1000) : []
  const excluded = exclusiveMarks(sample.map((calls) => new Set(calls.map(({ callee }) => callee))))
  const ordered = components(callees, (a, b) => before(a, b) > noise || ignores(a, b) || !!excluded.get(a)?.includes(b))
  const sequence = joined(ordered.map((some) => only(all, some)))
  // Optional pieces are one group only if they are absent together more often than by chance.
  const byChance = sequence.reduce((product, piece) => product * (1 - shareOf(piece, isPresent)), all.length)
  const isGroup = share < 1 && (sequence.length === 1 || all.length - log.length > byChance + 2 * Math.sqrt(byChance))
  if (isGroup) return [wrapped(mine(log, depth + 1), { share })]
  if (sequence.length > 1) return sequence.flatMap((piece) => mine(piece, depth))
  const choice = choiceOf(log, excluded)
  if (choice.length > 1) {
    // Rounded down, so that they add up to at most 1.
    const calls = choice.map((some) =>
      wrapped(mine(some, depth + 2), { share: Math.max(1, Math.floor((1e4 * some.length) / log.length)) / 1e4 }),
    )
    return [{ calls, exclusive: true }]
  }
  const stages = log.map(stagesOf)
  const lanes = log.map(lanesOf)
  const inSequence = (pieces?: readonly Log[]): StepOf[] | undefined =>
    pieces && joined(pieces).flatMap((piece) => mine(piece, depth))
  const repeated = (rounds: readonly Log[], keys?: object): StepOf[] => [
    wrapped(mine(rounds.flat(), depth + 1), { ...timesOf(rounds), ...keys }),
  ]
  const isDeep = depth >= maxDepth
  const isParallel =
    shareOf(
      lanes.filter((_, i) => log[i]!.length > 1),
      ({ length }) => length > 1,
    ) > 0.5
  if (callees.length === 1) {
    const name = nameOf(endpointOf(log[0]![0]!))
    if (!isParallel) return [wrapped([name], timesOf(log))]
    const isFanOut = isDeep || lanes.flat().length > 0.8 * log.flat().length
    return isFanOut ? [wrapped([name], { ...timesOf(log), parallel: true })] : repeated(lanes, { parallel: true })
  }
  const hasRepeats = shareOf(log, (calls) => new Set(calls.map(({ callee }) => callee)).size < calls.length) > noise
  const rounds = roundsOf(stages)
  const found = rounds ? repeated(rounds) : inSequence(hasRepeats || !isParallel ? aroundAnchor(stages) : undefined)
  if (found !== undefined) return found
  if (!isParallel) return byCallee(log).flatMap((piece) => mine(piece, depth))
  const branches = components(callees, (a, b) => overlap(a, b) <= noise && !ignores(a, b) && !ignores(b, a))
  const areAlike = shareOf(lanes.flat(), ([first]) => first!.callee === callees[0]) > 0.9
  if (branches.length === 1 || areAlike) return repeated(lanes, { parallel: true })
  return [{ together: branches.map((some) => wrapped(mine(only(log, some), depth + 2), {})) }]
}

/** Divides the requests by which of some callees they call, if these exclude each other. */
function choiceOf(log: Log, excluded: ReadonlyMap<Callee, readonly Callee[]>): Log[] {
  const marks: Callee[] = []
  for (const [callee, others] of excluded) if (marks.every((mark) => others.includes(mark))) marks.push(callee)
  return [...Map.groupBy(log, (calls) => calls.find(({ callee }) => marks.includes(callee))?.callee).values()]
}

/** The key `times` for the lengths of some lists. Of many lengths, ranges are joined at their mean. */
function timesOf(lists: readonly (readonly unknown[])[]): { times?: number | string } {
  const counts = lists.map(({ length }) => length).sort((a, b) => a - b)
  const { size } = new Set(counts)
  if (size === 1) return counts[0] === 1 ? {} : { times: counts[0]! }
  const rangeOf = (i: number): number =>
    [0.1, 0.25, 0.45, 0.55, 0.75, 0.9, 0.97, 0.995].findIndex((end) => i < end * counts.length)
  const ranges = Map.groupBy(counts.keys(), (i) => (size > 9 ? rangeOf(i) : counts[i]))
  const entries = Array.from(
    ranges.values(),
    (all) => `${rounded(sum(all.map((i) => counts[i]!)) / all.length)} ${rounded((100 * all.length) / counts.length)}%`,
  )
  return { times: `empirical(${entries.join(', ')})` }
}

/** Among the requests that call both callees, the share with each relation; NaN without such requests. */
function relationsOf(log: Log): Record<'before' | 'overlap', (a: Callee, b: Callee) => number> {
  const requests = log.map((calls) => Map.groupBy(calls, ({ callee }) => callee))
  const relation = (holds: (a: Calls, b: Calls) => boolean) => (a: Callee, b: Callee) =>
    shareOf(
      requests.filter((calls) => calls.has(a) && calls.has(b)),
      (calls) => holds(calls.get(a)!, calls.get(b)!),
    )
  return {
    before: relation((a, b) => b.some((call) => !precedes(call, a[0]!))),
    overlap: relation((a, b) =>
      a.slice(0, 10).some((one) => b.some((other) => !precedes(one, other) && !precedes(other, one))),
    ),
  }
}

/** Whether one callee does not wait for a parallel branch. If that is short, it shows only in the few requests in which it ends last. */
function ignoredBranches(log: Log): (callee: Callee, branch: Callee) => boolean {
  const votes = new Map<Callee, { parallel: number; next: Map<Callee, number> }>()
  const votesOf = ({ callee }: Call) =>
    getOrInsert(votes, callee, () => ({ parallel: 0, next: new Map<Callee, number>() }))
  for (const calls of log) {
    for (const stage of stagesOf(calls)) for (const call of stage) votesOf(call).parallel += stage.length > 1 ? 1 : -1
    let last = calls[0]!
    for (const call of calls.slice(1)) {
      const { next } = votesOf(last)
      next.set(call.callee, (next.get(call.callee) ?? 0) + (precedes(last, call) ? -1 : 1))
      if (call.end > last.end) last = call
    }
  }
  return (callee, branch) => votes.get(branch)!.parallel > 0 && votes.get(branch)!.next.get(callee)! >= 2
}

/** The strongly connected components of a graph, each before those that it leads to. */
function components<T>(nodes: readonly T[], leads: (a: T, b: T) => boolean): T[][] {
  const next = new Map(nodes.map((a) => [a, nodes.filter((b) => a !== b && leads(a, b))]))
  const reach = new Map(nodes.map((node) => [node, new Set([node])]))
  for (const reached of reach.values())
    for (const node of reached) for (const other of next.get(node)!) reached.add(other)
  const groups = Map.groupBy(nodes, (a) => nodes.find((b) => reach.get(a)!.has(b) && reach.get(b)!.has(a)))
  return [...groups.values()].sort((a, b) => reach.get(b[0]!)!.size - reach.get(a[0]!)!.size)
}

/** Joins an optional piece of a sequence with its neighbours that never occur without it. */
function joined(all: readonly Log[]): Log[] {
  const pieces = [...all]
  const needs = (a: Log, b: Log): boolean =>
    a.filter(isPresent).length * (1 - shareOf(b, isPresent)) >= 3 &&
    shareOf(b, isPresent) < 1 - noise &&
    a.every((calls, i) => !isPresent(calls) || isPresent(b[i]!))
  for (let i = 1; i < pieces.length; i++) {
    const a = pieces[i - 1]!
    const b = pieces[i]!
    if (!needs(a, b) && !needs(b, a)) continue
    pieces.splice(
      i - 1,
      2,
      a.map((calls, k) => [...calls, ...b[k]!].sort((x, y) => x.start - y.start)),
    )
    i = Math.max(0, i - 2)
  }
  return pieces
}

const labelOf = (stage: Calls): string => [...new Set(stage.map((call) => nameOf(endpointOf(call))))].sort().join()

/** The rounds of a loop for each request, if all rounds begin with the same stage and the last is like the others. */
function roundsOf(stages: readonly Log[]): Log[] | undefined {
  const first = labelOf(stages[0]![0]!)
  if (shareOf(stages, ([stage]) => labelOf(stage!) !== first) > noise) return undefined
  const rounds = stages.map((own) => {
    const found: Call[][] = []
    for (const stage of own) {
      if (found.length === 0 || labelOf(stage) === first) found.push([])
      for (const call of stage) found.at(-1)!.push(call)
    }
    return found
  })
  const several = rounds.filter(({ length }) => length > 1)
  const isLoop = shareOf(several, (own) => labelOf(own[0]!) === labelOf(own.at(-1)!)) > 0.5
  return isLoop && several.length > noise * stages.length ? rounds : undefined
}

/** Cuts at a stage that each request has once, or else after a common first stage, or before a common last one. */
function aroundAnchor(stages: readonly Log[]): Log[] | undefined {
  const labels = stages.map((own) => own.map(labelOf))
  const candidates = [...new Set(labels.slice(0, 5).flat())].slice(0, 100)
  const finders = [
    (own: string[], label: string): number => (own.indexOf(label) === own.lastIndexOf(label) ? own.indexOf(label) : -1),
    (own: string[], label: string): number => (own[0] === label ? 0 : -1),
    (own: string[], label: string): number => (own.at(-1) === label ? own.length - 1 : -1),
  ]
  // Each cut may take off a single stage, so long sequences are left to a count for each callee.
  if (shareOf(stages, ({ length }) => length > 1) <= noise || labels.flat().length > 100 * labels.length)
    return undefined
  for (const find of finders)
    for (const label of candidates) {
      if (shareOf(labels, (own) => find(own, label) < 0) > noise) continue
      const cuts = labels.map((own) => {
        let from = Math.max(0, find(own, label))
        let to = Math.max(0, find(own, label))
        while (own[from - 1] === label) from--
        while (own[to] === label) to++
        return [0, from, to, own.length]
      })
      const pieces = [0, 1, 2].map((k) => stages.map((own, i) => own.slice(cuts[i]![k], cuts[i]![k + 1]).flat()))
      if (pieces.filter((piece) => piece.some(isPresent)).length > 1) return pieces
    }
  return undefined
}
