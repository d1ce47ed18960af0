/** The links of a network that set a limit. */
import { overloadedLinks } from '../../../analysis/overloaded-links.ts'
import { roundedPercent, toDigits } from '../../../models/framework/values/numbers.ts'
import type { Probe } from '../search/boundary.ts'

/** The busiest host is named in place of its role only if its utilisation is higher by this much. */
const leadOfOneHost = 0.05

/** A link that is less busy is not named. */
const busy = 0.8

/**
 * The busiest link at the first value that fails, and the overloaded links at the first value that has any.
 * @param probes from the side that holds to the side that fails
 */
export function limitingLinks(probes: readonly Probe[], vary: { name: string; unit: string }): string[] {
  const failing = probes.filter(({ test }) => test.fails).map(({ test }) => test.runs)
  // A link that drops its excess may be overloaded although the objective holds.
  const overloads = probes.map(({ value, test: { runs } }) =>
    // The load of a system is no parameter.
    runs.every(({ parameters }) => vary.name in parameters)
      ? overloadedLinks([vary], runs).map(({ text }) => text)
      : overloadedLinks([], runs).map(({ text }) => `At ${toDigits(value, 3)}x: ${text}`),
  )
  const first = overloads.findIndex((texts) => texts.length > 0)
  if (failing.length === 0 || (first >= 0 && first <= probes.findIndex(({ test }) => test.fails)))
    return overloads[first] ?? []
  const runs = failing[0]!
  const [busiest] = Object.keys(runs[0]?.responses ?? {})
    .flatMap((metric) => {
      const [, direction, name] = /^network\.(?:(\w+link)U|u)tilisation\[(.*)\]$/.exec(metric) ?? []
      const utilisation = runs.reduce((sum, { responses }) => sum + (responses[metric] ?? 0), 0) / runs.length
      const link = direction === undefined ? `the link from ${name}` : `the ${direction} of ${name}`
      // One host of a role may be far busier than their mean.
      if (metric === 'network.maxAccessUtilisation')
        return { link: 'the busiest access link', utilisation, rank: utilisation - leadOfOneHost }
      return name === undefined ? [] : { link, utilisation, rank: utilisation }
    })
    .filter(({ utilisation }) => utilisation > busy)
    .sort((a, b) => b.rank - a.rank)
  const where =
    busiest && `Where the objective begins to fail, ${busiest.link} is ${roundedPercent(busiest.utilisation)} busy.`
  return [...(where ? [where] : []), ...(overloads[first] ?? [])]
}
