import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { flowsOf } from '../../../models/framework/systems/capacity/flow.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** The parameter of some clients that a permanent load multiplies; undefined if only a fault can change their load. */
export function scaledParameterOf({ values }: SingleRunStudy, part: string): string | undefined {
  const names =
    values[keyOf(part, 'open-clients.rate')] === 'none'
      ? [keyOf(part, 'agents.agents')]
      : [keyOf(part, 'open-clients.pace'), keyOf(part, 'closed-clients.number')]
  return names.find((name) => typeof values[name] === 'number')
}

/** Its value under a multiple of the load. */
export const scaledValue = ({ values }: SingleRunStudy, name: string, by: number): number =>
  name.endsWith('.pace') ? by * Number(values[name]) : Math.ceil(by * Number(values[name]) - 1e-9)

/**
 * The changes that multiply the load of all clients of a system.
 * @throws if it has none, or some that no parameter scales
 */
export function loadFactor(study: SingleRunStudy): (by: number) => Assignment {
  const { model, values } = study
  const parts = [...flowsOf(model, resolvedPoint(model, values)).values()]
  const names = parts
    .filter(({ kind }) => kind.suffers?.includes('load'))
    .map(({ name }) => {
      const scaled = scaledParameterOf(study, name)
      if (scaled === undefined)
        throw new Error(`--vary load: ${name} has no rate or fixed number of clients to multiply. Vary a parameter.`)
      return scaled
    })
  if (names.length === 0) throw new Error('--vary load: the system has no clients. Vary a parameter.')
  return (by) => Object.fromEntries(names.map((name) => [name, scaledValue(study, name, by)]))
}
