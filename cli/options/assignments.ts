import { withHiddenVariables } from '../../experiments/inputs/hidden-values.ts'

/** Reads what stands behind `--set`, or another option like it: `servers=12` and the like. */
export function assignments(set: readonly string[], option = '--set'): Record<string, string> {
  const values = new Map<string, string>()
  for (const text of set) {
    const equals = text.indexOf('=')
    if (equals < 1) throw new Error(`${option} ${text}: expected name=value, such as servers=12.`)
    const name = text.slice(0, equals)
    if (values.has(name))
      throw new Error(`${option} ${text}: ${name} is already set to ${values.get(name)}; give it once.`)
    values.set(name, text.slice(equals + 1))
  }
  // Results record their settings.
  return option === '--set' ? withHiddenVariables(Object.fromEntries(values)) : Object.fromEntries(values)
}
