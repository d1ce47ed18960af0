import { defaultOf } from './defaults.ts'
import type { Parameters, PlainValue } from './parameter.ts'
import { caught, show } from '../values/value-problem.ts'

/** Settings of other parameters, all of them together: for each a value, one of several, or any but one. */
export type Setting<P extends Parameters = Parameters> = {
  readonly [K in keyof P]?: PlainValue | readonly PlainValue[] | { readonly not: PlainValue }
}

/**
 * The settings that a parameter needs in order to have an effect: `{ think: { load: 'closed' } }`. In a list, any one is
 * enough.
 */
export type Dependencies<P extends Parameters = Parameters> = {
  readonly [K in keyof P]?: Setting<P> | readonly Setting<P>[]
}

/**
 * Lists of which each entry is for one of something else, in its order: the name of another list or of a count, or `calls` for the services
 * that a part calls: `{ otherWeights: 'others' }`. Entries beyond these have no effect.
 */
export type EachFor<P extends Parameters = Parameters> = { readonly [K in keyof P]?: (keyof P & string) | 'calls' }

/** What a model, or a part, says of its parameters. */
interface Declared {
  readonly parameters: Parameters
  readonly dependsOn?: Dependencies | undefined
  readonly eachFor?: EachFor | undefined
}

/** An attribute in which jobs may differ. */
export type Trait = 'key' | 'priority' | 'size' | 'write' | 'tokens'

/** A setting that has no effect. */
export interface Idle {
  /** The name of the parameter, or of the part of a system that it is about. */
  readonly name: string
  /** Set by `idle-in-system.ts` if the setting has no effect because all jobs are alike in this attribute. */
  readonly trait?: Trait
  /** With `trait`: what the part does as a result, without its name. */
  readonly consequence?: string
  /** Present if a preset is why: the setting contradicts it. */
  readonly contradicts?: true
  /** One sentence that names it, and what it would need. */
  readonly text: string
}

/**
 * Parameters that differ from their defaults and have no effect where the others are as they are.
 * @param values canonical, of all parameters
 * @param prefix before the names in messages, such as `web.`
 */
export function idleParameters(
  { parameters, dependsOn = {} }: Declared,
  values: Readonly<Record<string, PlainValue>>,
  prefix = '',
): Idle[] {
  return Object.keys(dependsOn).flatMap((name): Idle[] => {
    if (values[name] === defaultOf(parameters, name, values)) return []
    const missing = missingFor(name, { parameters, dependsOn }, values)
    if (missing === undefined) return []
    const [other, wanted] = missing
    const write = (value: PlainValue): string => parameters[other]!.format(value)
    const needed = `${prefix}${other} ${isNot(wanted) ? '!=' : '='} ${listed(wanted).map(write).join(' or ')}`
    // The parameter `like` names a preset, which sets the defaults of other parameters.
    const like = String(values['like'])
    if (parameters[other]!.defaultBy?.some((by) => by.name === 'like' && by.values[like] === values[other]) === true) {
      const text = `"${prefix}${name}" contradicts like: ${like}, which sets ${other} to ${write(values[other]!)}: it needs ${needed}. Remove ${name} or like.`
      return [{ name: `${prefix}${name}`, contradicts: true, text }]
    }
    const text = `"${prefix}${name}" has no effect while ${prefix}${other} is ${write(values[other]!)}: it needs ${needed}.`
    return [{ name: `${prefix}${name}`, text }]
  })
}

/**
 * Names of the parameters that have no effect where the others are as they are, whatever their own values.
 * @param values canonical
 */
export function withoutEffect(declared: Declared, values: Readonly<Record<string, PlainValue>>): string[] {
  return Object.keys(declared.dependsOn ?? {}).filter((name) => missingFor(name, declared, values) !== undefined)
}

/**
 * Lists that are longer than what their entries are for, and those that are too short for the services of a part.
 * @param values canonical, of all parameters
 * @param prefix before the names in messages, such as `web.`
 * @param called services that a part calls; undefined where that is not known, or changes
 */
export function surplusEntries(
  { parameters, eachFor = {} }: Declared,
  values: Readonly<Record<string, PlainValue>>,
  prefix = '',
  called?: number,
): Idle[] {
  const countOf = (name: string): number => {
    const value = parameters[name]!.resolve(values[name]!)
    return Array.isArray(value) ? value.length : Number(value)
  }
  return Object.entries(eachFor).flatMap(([name, other]): Idle[] => {
    const given = countOf(name)
    const wanted = other === 'calls' ? called : countOf(other!)
    if (wanted === undefined || given === wanted) return []
    if (given < wanted && (other !== 'calls' || given === 1)) return []
    const last = given - wanted === 1 ? 'the last has' : `the last ${given - wanted} have`
    const so = given < wanted ? `the list is repeated. Give ${wanted} numbers` : `${last} no effect`
    const what =
      other === 'calls'
        ? `${prefix.slice(0, -1)} calls ${wanted} service${wanted === 1 ? '' : 's'}`
        : `${prefix}${other} are ${wanted}`
    const text = `"${prefix}${name}" is ${String(values[name])}, ${given} numbers, and ${what}: ${so}.`
    return [{ name: `${prefix}${name}`, text }]
  })
}

type Wanted = NonNullable<Setting[string]>

const isNot = (wanted: Wanted): wanted is { readonly not: PlainValue } => typeof wanted === 'object' && 'not' in wanted

/** The values that are wanted, or the one that is not. */
const listed = (wanted: Wanted): readonly PlainValue[] => (isNot(wanted) ? [wanted.not] : [wanted].flat())

/** Follows the name of a user's policy that is known to ignore its `settings`. Any other may read all of them. */
export const readsNoSettings = ', which reads no settings'

/** The first unmet condition for a parameter to have an effect, followed transitively; undefined if all are met. */
function missingFor(
  name: string,
  declared: Declared,
  values: Readonly<Record<string, PlainValue>>,
): [other: string, wanted: Wanted] | undefined {
  const alternatives = [declared.dependsOn?.[name] ?? {}].flat() as readonly Setting[]
  const missing = alternatives.map((setting) => {
    for (const [other, wanted] of Object.entries(setting) as [string, Wanted][]) {
      const { decision, choices = [] } = declared.parameters[other] ?? {}
      const value = String(values[other])
      const isUnread = value.endsWith(readsNoSettings) && decision?.settings?.includes(name.split('.').at(-1)!) === true
      const mayBeRead = decision !== undefined && !choices.includes(value) && !isUnread
      if (!mayBeRead && listed(wanted).includes(values[other]!) === isNot(wanted))
        return [other, wanted] as [string, Wanted]
      const behind = missingFor(other, declared, values)
      if (behind !== undefined) return behind
    }
    return undefined
  })
  return missing.includes(undefined) ? undefined : missing[0]
}

/** What is wrong with a declaration: names that there are not, and values that their parameters do not take. */
export function dependencyProblems({ parameters, dependsOn = {} }: Declared): string[] {
  return Object.entries(dependsOn).flatMap(([name, settings]) => {
    if (!Object.hasOwn(parameters, name)) return [`dependsOn names "${name}", which is not a parameter.`]
    const pairs = ([settings].flat() as Setting[]).flatMap((setting) => Object.entries(setting) as [string, Wanted][])
    return pairs.flatMap(([other, wanted]) => {
      const where = `dependsOn, "${name}" on "${other}"`
      if (!Object.hasOwn(parameters, other)) return [`${where}: there is no such parameter.`]
      const wrong = listed(wanted).find((value) => caught(Error, () => parameters[other]!.parse(value)) !== value)
      return wrong === undefined ? [] : [`${where}: ${show(wrong)} is not a valid value in canonical form.`]
    })
  })
}
