import { largest } from '../../analysis/extremes.ts'
import { list, percent } from '../../analysis/methods/words.ts'
import { math } from '../../engine/index.ts'
import { roundedQuantity } from '../../models/contract/quantity.ts'
import type { Estimate } from './intervals.ts'
import type { Matrix } from './matrix.ts'
import type { LoadNoise } from './noise.ts'
import type { Problem, Simulated } from './simulator.ts'
import type { Subject } from './subject.ts'

/** Unknowns that the measurements do not determine; several where one makes up for another. */
export interface Undetermined {
  readonly unknowns: readonly string[]
  readonly text: string
}

/** An interval is wide if its ends differ by more than this factor. */
const wide = 1.5
const tied = 0.8
/** The model does not fit where it is off by more than this, and by more than the noise of sampling explains. */
const misfit = math.ln(1.2)

export const loadText = ({ isClosed }: Pick<Subject, 'isClosed'>, level: number): string =>
  isClosed ? `${level} ${level === 1 ? 'client' : 'clients'}` : roundedQuantity(level, '1/s')

export function undeterminedOf(problem: Problem, estimates: readonly Estimate[], correlations: Matrix): Undetermined[] {
  const vague = estimates.flatMap(({ low, high }, i) => (low === null || high === null || high > wide * low ? i : []))
  let groups: number[][] = []
  for (const i of vague) {
    const joined = groups.filter((group) => group.some((j) => Math.abs(correlations[i]![j]!) > tied))
    groups = [...groups.filter((group) => !joined.includes(group)), [...joined.flat(), i]]
  }
  return groups.map((group) => {
    const unknowns = group.map((i) => estimates[i]!.name)
    const { value, high, low } = estimates[group[0]!]!
    const what =
      group.length > 1
        ? `cannot tell ${list(unknowns)} apart: a change in one makes up for a change in another`
        : problem.unknowns[group[0]!]!.kind === 'integer' && high === null
          ? `only show that ${unknowns[0]} is at least ${low}; from about ${value} on it makes no difference`
          : `say little about ${unknowns[0]}`
    return { unknowns, text: `The measurements ${what}. ${remedy(problem, group)}` }
  })
}

/** What else to measure. */
function remedy({ subject, loads, unknowns }: Problem, group: readonly number[]): string {
  const measured = new Set(loads.flatMap(({ targets }) => targets.map(({ metric }) => metric)))
  const { metrics } = subject.study.model
  const utilisation = group
    .map((i) => unknowns[i]!)
    .map(({ parameter, kind }) => (kind === 'cv' ? '' : parameter.replace(/\..*|^[^.]*$/, '.utilisation')))
    .findLast((name) => Object.hasOwn(metrics, name) && !measured.has(name))
  const latencies = loads.map(({ latency }) => latency).filter((latency) => latency > 0)
  const hasQueued = largest(latencies) > 2 * (latencies[0] ?? Infinity)
  const ways = [
    !hasQueued && `a load well above ${loadText(subject, loads.at(-1)!.level)}, at which latency has at least doubled`,
    ![...measured].some((name) => /p\d/.test(name)) && 'percentiles of the latency',
    utilisation !== undefined && `${utilisation}, as a further column of a CSV file`,
  ].filter((way) => way !== false)
  const what = ways.length === 0 ? 'more loads, or for longer' : ways.join('; or ')
  return `Measure ${what}. If you know ${group.length > 1 ? 'one of them' : 'it'}, set it instead.`
}

/** A warning if the calibrated model misses a measured value by far. */
export function misfitOf(subject: Subject, noise: readonly LoadNoise[], simulated: readonly Simulated[]): string[] {
  const all = noise.flatMap(({ load, simulation, measurement }, l) =>
    load.targets.map((target, t) => {
      const { residuals, values, error } = simulated[l]!
      const sampling = Math.sqrt(simulation[t]! * simulation[t]! + measurement[t]! * measurement[t]!)
      const off = Math.abs(residuals[t]!)
      return { load, target, value: values[t]!, error, off, isMissed: off > Math.max(misfit, 3 * sampling) }
    }),
  )
  const missed = all.filter(({ isMissed }) => isMissed).toSorted((a, b) => b.off - a.off)
  if (missed.length === 0) return []
  const { load, target, value, error } = missed[0]!
  const shown = (number: number): string => roundedQuantity(number, target.unit)
  const given = Number.isNaN(value) ? `has no value${error === undefined ? '' : ` (${error})`}` : `is ${shown(value)}`
  return [
    `The model does not fit: it misses ${missed.length} of ${all.length} measured values by more than ${percent(math.expm1(misfit), 2)}. At ${loadText(subject, load.level)}, ${target.metric} ${given} in the simulation and ${shown(target.value)} in the measurement. Do not rely on the values or their intervals. Add an unknown, such as the shape of a distribution (NAME.cv), or a part that the model lacks.`,
  ]
}
