/**
 * Recognises a collapse, such as a retry storm: a backlog keeps growing while its callers give up, so that hardly any
 * request succeeds. Longer runs would only make the backlog longer. So they would for any queue that grows steadily,
 * whether or not its model declares a load.
 */
import type { MetricDescription, RunRecord } from '../../../analysis/record.ts'
import { backlogsOf } from '../../../analysis/settling.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import type { PointNote } from '../../../analysis/summary.ts'
import { backlogMark } from '../../../models/framework/metrics/courses.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { awaitedBy } from '../../study/design/overloads.ts'
import { partOf } from './behind-backlogs.ts'

type Runs = readonly RunRecord[]

/** The success rate below which a run may have collapsed. */
const mostSuccess = 0.05
/** The utilisation from which a part has had no rest. */
const saturated = 0.95

/**
 * The parts that take part in a collapse, each with the number of runs that show it. A model is the part without a name.
 * One run is enough if the setting is known not to recover. Otherwise it may have met a long job or a fault.
 * @param runs of one design point
 */
export function collapsedParts(model: Model, runs: Runs): Map<string, number> {
  const collapsed = new Map<string, number>()
  const risks = runs.flatMap(({ remarks = [] }) => remarks.filter(({ kind }) => kind === 'risk'))
  for (const [success, { kind, by }] of Object.entries(model.metrics)) {
    if (kind !== 'success' || by !== undefined) continue
    const failing = runs.filter((run) => endsFailing(success, partOf(model, success), run))
    if (failing.length === 0) continue
    const parts = [...awaitedBy([partOf(model, success)], model.system?.parts ?? {}).keys()]
    // Where no request is ever given up, busy servers do useful work, however many requests they refuse.
    const mayWaste = model.laws?.patience?.(resolvedPoint(model, runs[0]!.parameters)) !== Infinity
    const isStuck = (part: string, run: RunRecord): boolean =>
      keepsGrowing(part, run) || (mayWaste && isSaturated(model, part, run))
    const count = failing.filter((run) => parts.some((part) => !drains(part, run) && isStuck(part, run))).length
    const isMetastable = risks.some(({ subject }) => parts.includes(partOf(model, subject)))
    if (count > (isMetastable ? 0 : runs.length / 2))
      for (const part of parts) collapsed.set(part, Math.max(count, collapsed.get(part) ?? 0))
  }
  return collapsed
}

/** Whether hardly any request of some clients succeeds at the end of a run. */
function endsFailing(success: string, clients: string, { courses, responses, remarks = [] }: RunRecord): boolean {
  if ((courses?.[success]?.[3] ?? responses[success] ?? 1) < mostSuccess) return true
  // A run under a script has no courses.
  return (
    courses === undefined &&
    remarks.some(({ abandonedBy = [] }) => abandonedBy.some((one) => ['', one].includes(clients)))
  )
}

/** Whether a part is working off the backlog of a load spike or an outage. Its requests fail until it has caught up. */
const drains = (part: string, { courses, remarks = [] }: RunRecord): boolean =>
  courses === undefined && remarks.some((one) => one.drains && ['', one.subject].includes(part))

/** A limited queue cannot keep growing, but its servers are never idle. */
const isSaturated = (model: Model, part: string, { responses }: RunRecord): boolean =>
  Object.entries(model.metrics).some(
    ([name, { kind }]) => kind === 'utilisation' && partOf(model, name) === part && (responses[name] ?? 0) >= saturated,
  )

/** Whether the backlog of a part grows to the end of a run, by over two standard deviations of a random walk. */
function keepsGrowing(part: string, run: RunRecord): boolean {
  const { courses, remarks = [] } = run
  const course = courses?.[backlogMark + part]
  // A run under a script has no courses, and shows only what still waits at its end.
  if (course === undefined)
    return remarks.some(({ kind, subject, biases }) => kind === 'censored' && !biases && ['', subject].includes(part))
  const [first, , third, last] = course
  const noise = noiseOfQuarter(run)
  return last - third > 2 * noise || (last > third && last - first > 2 * Math.sqrt(3) * noise)
}

/** Over n arrivals and departures, a random walk has the standard deviation sqrt(n). A run has more events than those. */
const noiseOfQuarter = ({ events, warmUp, horizon }: RunRecord): number =>
  Math.sqrt((events * (1 - warmUp / horizon)) / 4)

/** A backlog that is filling up to a limit grows by less than this share of its first step in its last. */
const leastPace = 0.5

/**
 * Whether the open work of a part grows without bound: in every quarter of every run, by far more than chance, and without
 * slowing down. Not if the model knows of a steady state that the runs are too short for.
 */
function growsSteadily(model: Model, part: string, runs: Runs): boolean {
  const steps = runs.map(({ courses }) => {
    const [first = 0, second = 0, third = 0, last = 0] = courses?.[backlogMark + part] ?? []
    return [second - first, third - second, last - third]
  })
  const all = steps.flat()
  const [early, late] = [0, 2].map((i) => average(steps.map((ofRun) => ofRun[i]!)))
  const endsWithBacklog = ({ remarks = [] }: RunRecord): boolean =>
    remarks.some(
      ({ kind, subject, biases, isStranded }) =>
        kind === 'censored' && (!biases || isStranded) && partOf(model, subject) === part,
    ) && !remarks.some(({ kind }) => kind === 'short')
  return (
    late! > leastPace * early! &&
    (strands(part, runs) || average(all) > (3 * noiseOfQuarter(runs[0]!)) / Math.sqrt(all.length)) &&
    all.every((step) => step > 0) &&
    runs.every(endsWithBacklog)
  )
}

/** Whether some messages of a queue never end. Unlike a waiting line, their number does not rise and fall by chance. */
const strands = (part: string, runs: Runs): boolean =>
  runs.every(({ remarks = [] }) => remarks.some(({ subject, isStranded }) => isStranded && subject === part))

/**
 * Notes on the metrics of the parts that have collapsed, or that wait for a queue that grows without bound.
 * @param isExplained whether such a queue of a part is known to be overloaded, or may yet get more capacity
 */
export function collapseNotes(
  model: Model,
  metrics: readonly MetricDescription[],
  runs: Runs,
  isExplained: (part: string) => boolean,
): PointNote[] {
  const collapsed = collapsedParts(model, runs)
  const growing = backlogsOf(runs[0]!)
    .map((name) => name.slice(backlogMark.length))
    .filter((part) => growsSteadily(model, part, runs) && !isExplained(part))
  const waitsForQueue = (part: string): boolean =>
    growing.some((one) => awaitedBy([part], model.system?.parts ?? {}).has(one))
  // Stranded messages are delivered again and again, so the load of the parts behind their queue grows too.
  const stranding = growing.filter((part) => strands(part, runs))
  const flooded = awaitedBy(stranding, model.system?.parts ?? {})
  return metrics.flatMap(({ name, derived, unit, kind }): PointNote[] => {
    if (derived !== undefined) return []
    const part = partOf(model, name)
    const note = { point: runs[0]!.point, metric: name, flag: 'OVERLOADED' } as const
    if (collapsed.has(part)) return [{ ...note, collapsed: collapsed.get(part)! }]
    const isBounded = kind === 'utilisation' || (stranding.includes(part) && unit === '1/s')
    if (flooded.has(part) && !isBounded) return [note]
    return waitsForQueue(part) ? [{ ...note, collapsed: runs.length, ifUnsettled: true }] : []
  })
}
