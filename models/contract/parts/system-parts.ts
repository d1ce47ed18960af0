import { callsOf, type PartOf, type System } from './description.ts'
import type { PartKind, Reference } from './part.ts'

/** Where another part adds and removes the copies of one: the full names of its parameters and metric, such as `autoscaler.min`. */
export type Scaling = NonNullable<Reference['keeps']>

/** A part of a system with its kind: all that is known of it without the values of the parameters. */
export interface SystemPart {
  readonly name: string
  readonly given: PartOf
  readonly kind: PartKind
  readonly calls: ReturnType<typeof callsOf>
  readonly scaling: Scaling | undefined
  /** Whether another part adds and removes copies of those that it calls. */
  readonly callsScaled: boolean
}

/** The parts of a system in their order. @param kinds by name */
export function partsOf({ parts }: Pick<System, 'parts'>, kinds: ReadonlyMap<string, PartKind>): SystemPart[] {
  const all = Object.entries(parts).map(([name, given]) => ({ name, given, kind: kinds.get(given.part)! }))
  const scaled = new Set<unknown>()
  const scalings = new Map<unknown, Scaling>()
  for (const { name, given, kind } of all)
    for (const [word, { keeps }] of Object.entries(kind.refersTo ?? {})) {
      if (word === 'scales') scaled.add(given[word])
      if (keeps === undefined) continue
      const { least, most, mean } = keeps
      scalings.set(given[word], { least: `${name}.${least}`, most: `${name}.${most}`, mean: `${name}.${mean}` })
    }
  return all.map((part) => {
    const calls = callsOf(part.given)
    return { ...part, calls, scaling: scalings.get(part.name), callsScaled: calls.some(({ to }) => scaled.has(to)) }
  })
}

/** The parameters of one part among those of its system, by their short names: `servers` for `web.servers`. */
export function ownValues<T>({ name, kind }: SystemPart, p: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.keys(kind.parameters).map((key) => [key, p[`${name}.${key}`]!]))
}

/** How many copies of a part there are at the beginning. */
export const copiesOf = (part: string, p: Readonly<Record<string, unknown>>): number => Number(p[`${part}.copies`] ?? 1)

/** The number of services among which a part chooses: those that it calls, or the copies of a single one. */
export function servicesOf({ calls }: SystemPart, p: Readonly<Record<string, unknown>>): number {
  return calls.length === 1 ? copiesOf(calls[0]!.to, p) : calls.length
}
