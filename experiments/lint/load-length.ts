import { groupBy } from '../../analysis/group-by.ts'
import type { ArrivalPattern } from '../../models/definition.ts'
import type { PlainValue } from '../../models/contract/parameter.ts'
import { roundedQuantity } from '../../models/contract/quantity.ts'
import { resolveParameters } from '../../models/contract/resolve.ts'
import type { SingleRunStudy } from '../study/single-run.ts'
import { pathOf } from './idle-rules.ts'
import type { LintRule } from './rule.ts'

const code = 'load-length'
/** Share of a run that may be left when a log has ended: the last requests take their time. */
const restOfRun = 0.2

/** Arrivals that are meant for another length than that of the run, by the names of their parameters. */
function found(
  model: SingleRunStudy['model'],
  values: Readonly<Record<string, PlainValue>>,
  horizon: number,
): { name: string; text: string }[] {
  if (horizon === Infinity) return []
  return Object.entries(resolveParameters(model, values).resolved).flatMap(([name, value]) => {
    const text = isPattern(value) ? textOf(name, value, horizon) : undefined
    return text === undefined ? [] : [{ name, text }]
  })
}

const isPattern = (value: unknown): value is ArrivalPattern =>
  typeof value === 'object' && value !== null && 'peak' in value && 'rates' in value

function textOf(name: string, pattern: ArrivalPattern, horizon: number): string | undefined {
  const time = (seconds: number): string => roundedQuantity(seconds, 's', 4)
  const rate = (perSecond: number): string => roundedQuantity(perSecond, '1/s')
  const { end, saidUntil = Infinity, rates, isDrawn = false } = pattern
  if (end < (1 - restOfRun) * horizon)
    return `The log of ${name} ends at ${time(end)} and nobody comes after, but the run lasts until ${time(horizon)}: shorten its horizon.`
  if (saidUntil < horizon) {
    const after = rates.period < Infinity ? 'begins again' : 'stays at its last rate'
    return `${name} is given for ${time(saidUntil)} and ${after} then, as the run lasts until ${time(horizon)}: write "repeat" or "hold" at its end, or shorten the horizon.`
  }
  const [whole, seen] = [pattern.peak(), pattern.peak(horizon)]
  if (isDrawn || whole.rate <= seen.rate) return undefined
  return `The run ends at ${time(horizon)}, before ${name} is highest: ${rate(whole.rate)} come from ${time(whole.from)} on, and ${rate(seen.rate)} at most until the end. Give it a longer horizon.`
}

/** What a run does not show of its load, or adds to it, but for what its study accepts. */
export function loadLengthInRun({ model, values, description, accepted = [] }: SingleRunStudy): string[] {
  return accepted.includes(code) ? [] : found(model, values, description.horizon).map(({ text }) => text)
}

export const loadLength: LintRule = {
  code,
  severity: 'warning',
  why: 'Results are those of the load within the run, whatever else its file or its study says.',
  find({ study }, report) {
    const all = study.points.flatMap((point) => found(study.model, point, study.description.horizon))
    for (const [name, [first]] of groupBy(all, (one) => one.name)) report(pathOf(study, name), first!.text)
  },
}
