import { percentText } from './percent.ts'
import { parseQuantity } from './quantity.ts'
import { caught, ValueProblem } from './value-problem.ts'

/** Reads names with their fractions, which must add up to 1. A single name needs none. */
export function sharesOf(
  entries: readonly (readonly string[])[],
  refuse: (found: string) => never,
): { name: string; share: number }[] {
  const mix = entries.map(([name = '', given]) => {
    if (given === undefined) return entries.length === 1 ? { name, share: 1 } : refuse(`has no fraction for ${name}`)
    const share = caught(ValueProblem, () => parseQuantity(given, '1'))
    return typeof share === 'number' && share >= 0 ? { name, share } : refuse(`has "${given}" for ${name}`)
  })
  const twice = mix.find(({ name }, i) => mix.findIndex((other) => other.name === name) < i)
  if (twice !== undefined) refuse(`has ${twice.name} twice`)
  const total = mix.reduce((sum, { share }) => sum + share, 0)
  // Thirds are written 33.3%.
  if (Math.abs(total - 1) > 0.002) refuse(`adds up to ${percentText(total)}, not 100%`)
  return mix
}
