import type { Claims } from '../claim.ts'
import { gapsOf, type Gap } from './gaps.ts'
import type { Model } from '../contract/model/declaration.ts'

/** A gap with the reason that the README of the model gives; empty where it gives none. */
export interface ExplainedGap extends Gap {
  readonly reason: string
}

/** The heading of the table in which a README names the gaps of its model. */
const heading = /^\|\s*Not validated\s*\|\s*Why\s*\|\s*$/m

/**
 * The gaps of a model with their reasons, and what its README still calls a gap and is none.
 * @param shared functions that claims and runs have in common, see `sharedCode`
 * @param readme text with a table `| Not validated | Why |`, which names gaps in backticks; empty without one
 */
export function explainedGaps(
  model: Model,
  claims: Claims,
  shared: readonly string[],
  readme: string,
): { gaps: ExplainedGap[]; stale: string[] } {
  const reasons = reasonsIn(readme)
  const gaps = gapsOf(model, claims, shared).map((gap) => ({ ...gap, reason: reasons.get(gap.name) ?? '' }))
  return { gaps, stale: [...reasons.keys()].filter((name) => !gaps.some((gap) => gap.name === name)) }
}

function reasonsIn(readme: string): ReadonlyMap<string, string> {
  const start = heading.exec(readme)
  const rows = start === null ? [] : readme.slice(start.index).split('\n').slice(2)
  const end = rows.findIndex((row) => !row.startsWith('|'))
  return new Map(
    rows.slice(0, end < 0 ? undefined : end).flatMap((row) => {
      const [, names = '', reason = ''] = row.split(/(?<!\\)\|/)
      return [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']): [string, string] => [name, reason.trim()])
    }),
  )
}
