import type { ClassShare } from '../../parameters/class-mix.ts'
import { classNamesOfColumn, namesClassColumn } from '../../parameters/data/class-column.ts'
import { endpointsOf, type PartOf, type System } from '../../model/description.ts'
import { callsOf } from '../../model/flat-calls.ts'
import { defaultOf, prefixedDefaults } from '../../parameters/defaults.ts'
import type { Metric } from '../../metrics/metric.ts'
import { integer, type Parameter, type PlainValue } from '../../parameters/parameter.ts'
import type { PartKind, Reference } from './part.ts'
import { type Puller, pullers } from './pulled-queues.ts'
import { zonesOfPart } from './zones.ts'
import { countLimits } from '../../values/limits.ts'

/** Where another part adds and removes the copies of one: the full names of its parameters and metric, such as `autoscaler.min`. */
export type Scaling = NonNullable<Reference['keeps']>

/** A part of a system with its kind: all that is known of it without the values of the parameters. */
export interface SystemPart {
  readonly name: string
  /** With its defaults, and with nested keys spelt out: `client.timeout`, `home.work`. */
  readonly given: PartOf & { readonly copies?: number }
  readonly kind: PartKind
  /** The keys that it has from the `defaults` of the system. */
  readonly inherited: readonly string[]
  /** The zones over which its copies are spread; none if it is in no zone. */
  readonly zones: readonly string[]
  /** The full names of its parameters by their short ones: `web.servers` by `servers`. */
  readonly fullNames: Readonly<Record<string, string>>
  readonly calls: ReturnType<typeof callsOf>
  readonly scaling: Scaling | undefined
  /** Whether another part adds and removes copies of those that it calls. */
  readonly callsScaled: boolean
  /** Present for a queue whose consumers another part can set. */
  readonly puller: Puller | undefined
  /** The classes of requests: for clients their own, for other parts all of the system. */
  readonly classes: readonly string[]
  /** Whether it has `copies: per-caller`, which `given` then lacks. */
  readonly isPerCaller: boolean
  /** For such a part: it has a copy for each copy of each of these, which may occur several times. */
  readonly owners: readonly string[]
  /** For itself, or for each of its owners: the parameters of the copies at the start, and of the most under an autoscaler. */
  readonly limitsOfCopies: readonly (readonly [first: string, most: string | undefined])[]
  /** Whether it has hosts of its own; false in a system without a network. */
  readonly isRole: boolean
  /** Whether it stands for machines, with a network or without. */
  readonly isMachine: boolean
  /** The roles on whose hosts it runs. */
  readonly origins: readonly string[]
}

/**
 * The parts of a system in their order.
 * @param kinds by name
 */
export function partsOf(
  { parts, defaults, zones, network }: Pick<System, 'parts' | 'defaults' | 'zones' | 'network'>,
  kinds: ReadonlyMap<string, PartKind>,
): SystemPart[] {
  const ofServices = speltOut({ ...defaults?.service, part: 'service' })
  const all = Object.entries(parts).map(([name, stated]) => {
    const { copies, ...rest } = stated
    const isPerCaller = copies === 'per-caller'
    const written = isPerCaller ? (rest as PartOf) : stated
    const general = kinds.get(written.part)!
    const own = general.declare === undefined ? written : speltOut(written)
    const given = (isService(general) ? { copies: 1, ...ofServices, ...own } : own) as SystemPart['given']
    const inherited = isService(general) ? Object.keys(ofServices).filter((key) => !Object.hasOwn(own, key)) : []
    const kind = general.declare === undefined ? general : { ...general, ...general.declare(given) }
    const calls = callsOf(given)
    const isProduct = kind.serverPresets?.includes(String(given['like'])) === true
    const isServer = kind.isServer ?? (isProduct || calls.length === 0 || given.copies !== undefined)
    const isMachine = kind.isCalled === false ? calls.length > 0 : isServer && !isPerCaller
    const isRole = network !== undefined && (isMachine || network.placed?.includes(name) === true)
    const spread = kind.isCalled === false ? [] : zonesOfPart(given, zones?.names)
    return { name, given, kind, calls, inherited, zones: spread, isPerCaller, isRole, isMachine }
  })
  const callersOf = (name: string): typeof all => all.filter(({ calls }) => calls.some(({ to }) => to === name))
  const ownersOf = (name: string, way: readonly string[]): string[] =>
    callersOf(name).flatMap((one) =>
      one.isPerCaller && !way.includes(one.name) ? ownersOf(one.name, [...way, one.name]) : one.name,
    )
  const originsOf = (part: (typeof all)[number]): string[] => {
    const found = new Set([part])
    // The loop also visits what it adds.
    for (const { name, isRole } of found) if (!isRole) for (const caller of callersOf(name)) found.add(caller)
    return [...found].flatMap(({ name, isRole }) => (isRole ? name : []))
  }
  const scaled = new Set<unknown>()
  const scalings = new Map<unknown, Scaling>()
  for (const { name, given, kind } of all)
    for (const [word, { keeps }] of Object.entries(kind.refersTo ?? {})) {
      if (word === 'scales') scaled.add(given[word])
      if (keeps === undefined) continue
      const { least, most, mean } = keeps
      scalings.set(given[word], { least: `${name}.${least}`, most: `${name}.${most}`, mean: `${name}.${mean}` })
    }
  const pullerOf = pullers(all)
  const ofSystem = [...new Set(all.flatMap(classesSent))]
  return all.map((part) => {
    const { calls } = part
    const classes = part.kind.isCalled === false ? classesSent(part) : ofSystem
    const callsScaled = calls.some(({ to }) => scaled.has(to))
    const fullNames = Object.fromEntries(Object.keys(part.kind.parameters).map((key) => [key, `${part.name}.${key}`]))
    return {
      ...part,
      fullNames,
      owners: part.isPerCaller ? ownersOf(part.name, [part.name]) : [],
      origins: network === undefined ? [] : originsOf(part),
      scaling: scalings.get(part.name),
      limitsOfCopies: (part.isPerCaller ? ownersOf(part.name, [part.name]) : [part.name]).map((name) => [
        `${name}.copies`,
        scalings.get(name)?.most,
      ]),
      callsScaled,
      puller: pullerOf.get(part.name),
      classes,
    }
  })
}

/** Whether a kind is the built-in service. One of the user's may have its name. */
export const isService = (kind: PartKind): boolean => kind.entrance !== undefined

/** Adds the nested parameters of a part under their dotted names. */
export function speltOut(part: PartOf): PartOf {
  const groups = Object.entries({ client: part['client'], pools: part['pools'], ...endpointsOf(part) })
  const nested = groups.flatMap(([group, keys]) =>
    Object.entries(keys ?? {}).map(([key, value]) => [`${group}.${key}`, value]),
  )
  return { ...part, ...Object.fromEntries(nested) }
}

/** The parameter of a system from which its services inherit a key. */
export const defaultsName = (key: string): string => `defaults.service.${key}`

/** The classes that the `class` of some clients names. */
function classesSent({ given, kind }: Pick<SystemPart, 'given' | 'kind'>): string[] {
  const parameter = kind.parameters['class']
  if (parameter === undefined || given['class'] === undefined) return []
  const value = parameter.parse(given['class'])
  if (namesClassColumn(value)) return classNamesOfColumn(value)
  const mix = parameter.resolve(value)
  return Array.isArray(mix) ? (mix as readonly ClassShare[]).map(({ name }) => name) : []
}

/** The parameters of one part that differ by class, by class and short name. */
export function valuesByClass<T>(
  { name, given }: SystemPart,
  p: Readonly<Record<string, T>>,
): Record<string, Record<string, T>> {
  const ofClass = (one: string, keys: readonly string[]): Record<string, T> =>
    Object.fromEntries(keys.map((key) => [key, p[`${name}.${one}.${key}`]!]))
  return Object.fromEntries(
    Object.entries(given.byClass ?? {}).map(([one, values]) => [one, ofClass(one, Object.keys(values))]),
  )
}

/** The parameters of one part among those of its system, by their short names: `servers` for `web.servers`. */
export function ownValues<T>({ fullNames }: SystemPart, p: Readonly<Record<string, T>>): Record<string, T> {
  // Overwriting a copy is several times as fast as adding the keys one by one.
  const declared: Record<string, unknown> = { ...fullNames }
  for (const key of Object.keys(fullNames)) declared[key] = p[fullNames[key]!]
  return declared as Record<string, T>
}

/** How many copies of a part there are at the beginning. */
export const copiesOf = (part: string, p: Readonly<Record<string, unknown>>): number => Number(p[`${part}.copies`] ?? 1)

/** Like `copiesOf`, also for a part with a copy for each caller. */
export const allCopiesOf = ({ limitsOfCopies }: SystemPart, p: Readonly<Record<string, unknown>>): number =>
  limitsOfCopies.reduce((sum, [first]) => sum + Number(p[first] ?? 1), 0)

/**
 * The most copies that a part can have, but for a rollout.
 * @param cap the most that an autoscaler counts for
 */
export function mostCopiesOf(part: SystemPart, p: Readonly<Record<string, unknown>>, cap = Infinity): number {
  return part.limitsOfCopies.reduce(
    (sum, [first, most]) =>
      sum + Math.max(Number(p[first] ?? 1), most === undefined ? 0 : Math.min(cap, Number(p[most]))),
    0,
  )
}

/** The number of services among which a part chooses: those that it calls, or the copies of a single one. */
export function servicesOf({ calls }: SystemPart, p: Readonly<Record<string, unknown>>): number {
  return calls.length === 1 ? copiesOf(calls[0]!.to, p) : calls.length
}

/** Whether no parameter of a part sets its slots, so that its capacity is raised by more copies. */
export const isSizedByCopies = ({ kind }: Pick<SystemPart, 'kind'>): boolean => kind.places === 'copies'

/** The slots of each copy of a part, as its parameters say; NaN if it has none. */
export const slotsOfCopy = (part: SystemPart, p: Readonly<Record<string, unknown>>): number =>
  isSizedByCopies(part) ? 1 : Number(p[`${part.name}.${part.kind.places}`])

/** The parameters that a part adds to its system, by their full names, with what the system says of it as their defaults. */
export function parametersOf({ name, given, kind, inherited }: SystemPart): Record<string, Parameter> {
  const all: Record<string, Parameter> = {}
  if (given.copies !== undefined) {
    const doc = 'Number of copies (instances) of the part.'
    all[`${name}.copies`] = integer({ default: given.copies, unit: 'copies', min: 1, max: countLimits.copies, doc })
  }
  const written = (key: string, value: unknown): Parameter => {
    const { defaultBy: _defaultBy, inherits: _inherits, ...parameter } = kind.parameters[key]!
    return { ...parameter, default: parameter.parse(value), ofKind: parameter.default }
  }
  for (const [key, parameter] of Object.entries(kind.parameters)) {
    const defaultBy = parameter.defaultBy && prefixedDefaults(parameter.defaultBy, `${name}.`)
    const inherits = parameter.inherits && { inherits: `${name}.${parameter.inherits}` }
    const implied = defaultOf(kind.parameters, key, given)
    const usual: PlainValue = inherits ? parameter.parse(implied) : implied
    all[`${name}.${key}`] =
      given[key] === undefined
        ? { ...parameter, default: usual, ofKind: parameter.default, ...(defaultBy && { defaultBy }), ...inherits }
        : written(key, given[key])
  }
  for (const [one, values] of Object.entries(given.byClass ?? {}))
    for (const [key, value] of Object.entries(values)) all[`${name}.${one}.${key}`] = ofClass(written(key, value), one)
  for (const key of inherited) {
    const parameter = all[`${name}.${key}`]
    if (parameter === undefined) continue
    all[defaultsName(key)] = { ...parameter, doc: `${parameter.doc} For all services that do not state it.` }
    all[`${name}.${key}`] = { ...parameter, inherits: defaultsName(key) }
  }
  return all
}

/** A metric of a system, and where a part keeps its value. */
export interface PartMetric {
  /** The full name: `web.utilisation`, `clients.batch.success`. */
  readonly name: string
  readonly metric: Metric
  /** The name of the metric within its part. */
  readonly key: string
  /** The class of requests or the endpoint that it is about; undefined for all requests. */
  readonly of?: string
}

/** The metrics that a part adds to its system: its own, then those by class. */
export function metricsOf({ name, kind, classes }: SystemPart): PartMetric[] {
  const partMetrics = Object.entries(kind.metrics).map(([key, metric]) => {
    const dot = kind.declare === undefined ? -1 : key.lastIndexOf('.')
    return { name: `${name}.${key}`, metric, key: key.slice(dot + 1), ...(dot > 0 && { of: key.slice(0, dot) }) }
  })
  // Clients of a single class have its metrics already.
  const reported = kind.isCalled === false && classes.length === 1 ? [] : classes
  const byClass = reported.flatMap((of) =>
    (kind.byClass?.metrics ?? []).map((key) => ({
      name: `${name}.${of}.${key}`,
      metric: { ...ofClass(kind.metrics[key]!, of), class: of },
      key,
      of,
    })),
  )
  const names = new Set([...partMetrics, ...byClass].map((one) => one.name))
  return [...partMetrics, ...byClass].map((one) => ({ ...one, metric: withFullNames(one, names) }))
}

/** A latency refers to the success or failure of its own part, class or endpoint, if that is measured. */
function withFullNames({ name, key, metric }: PartMetric, names: ReadonlySet<string>): Metric {
  const { success, failure, wrong, ...plain } = metric
  const shares = Object.entries({ success, failure, wrong }).map(([role, own]) => [
    role,
    name.slice(0, -key.length) + String(own),
  ])
  return { ...plain, ...Object.fromEntries(shares.filter(([, full]) => names.has(full!))) }
}

const ofClass = <T extends { doc: string }>(declared: T, name: string): T => ({
  ...declared,
  doc: `${declared.doc} Only for the class ${name}.`,
})
