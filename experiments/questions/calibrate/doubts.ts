import { list } from '../../../analysis/methods/words.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import type { Estimate } from './intervals.ts'
import type { Matrix } from './matrix.ts'
import type { Problem } from './simulator.ts'
import type { Subject } from './subject.ts'
import { showsCapacity } from './targets.ts'

/** Unknowns that the measurements do not determine; several where one makes up for another. */
export interface Undetermined {
  readonly unknowns: readonly string[]
  readonly text: string
}

/** An interval is wide if its ends differ by more than this factor. */
const wide = 1.5
const tied = 0.8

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
  const ways = [
    !showsCapacity(loads) &&
      `a load well above ${loadText(subject, loads.at(-1)!.level)}, at which latency has at least doubled`,
    ![...measured].some((name) => /p\d/.test(name)) && 'percentiles of the latency',
    utilisation !== undefined && `${utilisation}, as a further column of a CSV file`,
  ].filter((way) => way !== false)
  const what = ways.length === 0 ? 'more loads, or for longer' : ways.join('; or ')
  return `Measure ${what}. If you know ${group.length > 1 ? 'one of them' : 'it'}, set it instead.`
}
