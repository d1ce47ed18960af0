/**
 * Reads the key `system` of a study: its parts, their parameters, and whom each part calls. The result is plain data,
 * from which `models/framework/systems/system.ts` makes a model.
 * `calls.ts` reads `calls`, `services.ts` endpoints and zones, `presets.ts` the key `like`, and `sql-key.ts` `sql`.
 * `code-box.ts` reads a part that runs the user's code, and `short-boxes.ts` expands the short form of such a part.
 * @module
 */
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { defaultOf } from '../../../models/framework/parameters/defaults.ts'
import type { Parameter, PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { PartKind, Reference } from '../../../models/framework/systems/parts/part.ts'
import { codeKindOf, isCodeKind, type PartOf, type System } from '../../../models/framework/model/description.ts'
import { slo, takesSlo } from '../../../models/framework/model/latency-keys.ts'
import { callsOf } from '../../../models/framework/model/flat-calls.ts'
import { fallbackMistake } from '../../../models/parts/fallback/calls.ts'
import { callsMistake, isStructured, limits } from '../../../models/framework/systems/parts/check-calls.ts'
import { defaultsName, isService, partsOf, speltOut } from '../../../models/framework/systems/parts/system-parts.ts'
import { perCallerMistake } from '../../../models/framework/systems/parts/per-caller.ts'
import { networkMistake } from '../../../models/framework/systems/parts/placement.ts'
import { hide, variableIn } from '../../inputs/hidden-values.ts'
import { networkOfSystem } from '../network.ts'
import { spreadProblem } from '../../../models/framework/systems/parts/zones.ts'
import { isMix, readCalls, readMix, readName } from './calls.ts'
import { nestedKeys, parametersUnder, readDefaults, readNested, readZone, readZones, withStated } from './services.ts'
import { hasInlineCode, isCodeBox, isInlineCode, keysOfCode } from './code-box.ts'
import { readCount, readMap, readSwitch, withArticle, wrong } from './part-values.ts'
import { choices, isMap, Place } from '../text/place.ts'
import { checkPreset } from './presets.ts'
import { readSql } from './sql-key.ts'
import { readEach } from '../text/study-error.ts'
import { keyAdvice, knownElsewhere } from '../schema/unknown-key.ts'
import { rangeEnds } from '../factors/factors.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { policyFileOf } from '../../../models/framework/model/policy/policy.ts'
import { countLimits } from '../../../models/framework/values/limits.ts'

type Given = Readonly<Record<string, unknown>>
type Kinds = ReadonlyMap<string, PartKind>

/** Keys of a part beside its parameters. */
const keysOfPart = ['part', 'calls', 'together', 'copies', 'only', 'byClass']

/** What a study says of its system, but for the faults. */
export type Layout = Pick<System, 'parts' | 'defaults' | 'zones' | 'network'>

/**
 * Reads the parts, defaults and zones of the system that a study describes.
 * @param kinds of parts that there are, by name
 * @param set names of the parameters that the study sets elsewhere
 * @throws {StudyError} for the problems of all parts, or else the first of how they call each other
 */
export function readParts(place: Place, system: Given, kinds: Kinds, set: readonly string[] = []): Layout {
  const names = Object.keys(system)
  if (names.length === 0)
    throw place.error('the system has no parts; expected some, such as { clients: { part: open-clients } }')
  const root = new Place(place.source, place.path.slice(0, -1))
  const services = names.flatMap((name) => kinds.get(String(place.at(name, 'part').value)) ?? []).filter(isService)
  if (services.length > limits.services)
    throw place.keyError(`the system has ${services.length} services; the limit is ${limits.services}`)
  for (const key of ['zones', 'defaults'].filter((one) => names.includes(one) && root.at(one).value !== undefined))
    throw place.at(key).keyError(`the parameters of "${key}" begin with this name; give the part another`)
  const network = networkOfSystem(root, system, set)
  const zones = readZones(root.at('zones'), network !== undefined)
  const parts = Object.fromEntries(readEach(names, (name) => [name, readPart(place.at(name), system, kinds, zones)]))
  const defaults = withImpliedDefaults(readDefaults(root.at('defaults'), services[0], zones), services[0], set)
  for (const at of ['fix', 'vary'].flatMap((key) => names.map((name) => root.at(key, `${name}.copies`))))
    if ([at.value].flat().includes('per-caller'))
      throw at.error(
        'per-caller is written in the part, under "system". To compare it with a shared part, use "variants"',
      )
  for (const name of set) addImplied(parts, name, kinds)
  const layout = { parts, ...(defaults && { defaults }), ...(zones && { zones }), ...(network && { network }) }
  const all = partsOf(layout, kinds)
  checkCalls(place, parts, kinds)
  const mistake = callsMistake(all) ?? fallbackMistake(parts) ?? perCallerMistake(all) ?? networkMistake(layout, all)
  if (mistake !== undefined) throw placeOfCall(place, mistake.at).error(mistake.text)
  if (!all.some(isStructured)) checkCircles(place, parts, kinds)
  checkClasses(place, parts, kinds)
  for (const part of all) {
    const copies = `${part.name}.copies`
    const isSet = set.includes(copies) || (part.inherited.includes('copies') && set.includes(defaultsName('copies')))
    const problem = isSet ? undefined : spreadProblem(part, { [copies]: part.given.copies })
    if (problem !== undefined) throw place.at(part.name, 'copies').error(problem)
  }
  return layout
}

/** The place of a call. A single step or a mix is a list in the description, and a map in the study. */
const placeOfCall = (system: Place, keys: readonly (string | number)[]): Place =>
  keys.reduce((place, key) => (typeof key === 'number' && !Array.isArray(place.value) ? place : place.at(key)), system)

/** States the defaults that the study sets elsewhere, such as `defaults.service.client.budget`. */
function withImpliedDefaults(
  defaults: System['defaults'],
  kind: PartKind | undefined,
  set: readonly string[],
): System['defaults'] {
  if (kind === undefined) return defaults
  let service = defaults?.service
  for (const key of ['copies', ...Object.keys(kind.parameters)].filter((one) => set.includes(defaultsName(one)))) {
    const usual = key === 'copies' ? 1 : defaultOf(kind.parameters, key, speltOut({ ...service, part: kind.name }))
    service = withStated(service ?? {}, key, usual)
  }
  return service && { service }
}

/** Gives a part a parameter that it has only where it is stated: `web.copies`, `web.cpu`, a pool, or one of a class, `web.batch.work`. */
function addImplied(parts: Record<string, PartOf>, parameter: string, kinds: Kinds): void {
  const [name = '', second = '', key] = parameter.split('.')
  if (!Object.hasOwn(parts, name)) return
  const part = parts[name]!
  if (isService(kinds.get(part.part)!)) {
    if (second === 'pools' && key !== undefined) parts[name] = withStated(part, `pools.${key}`, 'unlimited')
    return
  }
  const { parameters, declare } = kinds.get(part.part)!
  if (
    declare !== undefined &&
    key === undefined &&
    ['cpu', 'cores', 'delay', 'overhead', 'correlation', 'sizeBins', 'rejectWork'].includes(second) &&
    second in parameters
  )
    parts[name] = withStated(part, second, parameters[second]!.default)
  if (second === 'copies' && key === undefined) parts[name] = { ...part, copies: part.copies ?? 1 }
  if (key === undefined) return
  const { kind, classes } = partsOf({ parts }, kinds).find((one) => one.name === name)!
  if (!classes.includes(second) || kind.byClass?.parameters?.includes(key) !== true) return
  const values = { ...part.byClass?.[second] }
  values[key] ??= (part[key] as PlainValue | undefined) ?? defaultOf(kind.parameters, key, part)
  parts[name] = { ...part, byClass: { ...part.byClass, [second]: values } }
}

function readPart(place: Place, system: Given, kinds: Kinds, zones: System['zones']): PartOf {
  const { key: name, value: given } = place
  if (!/^[a-z][a-zA-Z0-9]*$/.test(name))
    throw place.keyError(`"${name}" cannot be the name of a part; expected letters and digits, such as webServer`)
  if (isInlineCode(given))
    throw place.error(`${name} looks like code; write "${name}: |" with the code below it, or put it under "code"`)
  if (!isMap(given))
    throw wrong(place, `a map such as { part: station }${knownElsewhere(place).replace(/(.+)\./, '.$1')}`)
  const isCode = isCodeBox(given)
  const kind = isCode ? kinds.get(codeKindOf(name))! : kindOf(place, given['part'], kinds)
  const { refersTo = {} } = kind
  const parameters = isService(kind) ? parametersUnder('', kind.parameters) : kind.parameters
  const nested = nestedKeys(kind)
  // A part of your own is named by its file.
  const more = given['part'] === kind.name ? `. For details: meanwhile describe ${kind.name}` : ''
  const parameter = (at: Place, others: readonly string[] = []): PlainValue => {
    // Whoever writes "replicas" here means "copies", as in Kubernetes.
    if (isService(kind) && Object.hasOwn(kind.parameters, `client.${at.key}`) && at.key !== 'replicas')
      throw at.keyError(`"${at.key}" says how a service calls others; write client: { ${at.key}: ... } in the caller`)
    if (at.key === 'like') checkPreset(at, kind, kinds)
    if (Object.hasOwn(parameters, at.key)) {
      const value = readOneValue(at, parameters[at.key]!)
      // The system is saved with the results, so it has no open value of a variable, even of one that is varied.
      const variable = variableIn(`${name}.${at.key}`)
      return variable === undefined ? value : hide(variable, value)
    }
    const known = [...Object.keys(parameters), ...others].filter(
      (key) => !isCode || !/^(env\.|part$|together$)/.test(key),
    )
    const owners = [...kinds].flatMap(([other, one]) =>
      !isCodeKind(other) && Object.hasOwn(one.parameters, at.key) ? other : [],
    )
    const ofOthers = owners.length === 0 ? '' : ` Other parts do (${owners.join(', ')}).`
    const advice = keyAdvice(at, known, 'It has:', ofOthers)
    throw at.keyError(`${withArticle(kind.name)} has no "${at.key}".${advice}${more}`)
  }
  const read: Record<string, unknown> = { part: kind.name }
  readEach(Object.keys(given), (key) => {
    const at = place.at(key)
    if (isCode && keysOfCode.includes(key)) return
    if (Object.hasOwn(parameters, key)) read[key] = parameter(at)
    else if (Object.hasOwn(refersTo, key)) read[key] = readReference(at, refersTo[key]!, system)
    else if (key === 'slo' && takesSlo(kind)) read[key] = readOneValue(at, slo)
    else if (key === 'sql') readSql(new Place(place.source, place.path.slice(0, -1)), name)
    else if (key === 'calls') Object.assign(read, readCallsOf(at, kind, given, system))
    else if (nested.includes(key)) read[key] = readNested(at, kind, system)
    else if (key === 'zone' && kind.isCalled !== false) read[key] = readZone(at, zones)
    else if (key === 'together') read[key] = readSwitch(at)
    else if (key === 'copies') read[key] = readCopies(at)
    else if (key === 'only') read[key] = readOnly(at, parameter)
    else if (key === 'byClass') read[key] = readByClass(at, kind, parameter)
    else if (key !== 'part')
      read[key] = parameter(at, [...Object.keys(refersTo), ...(isCode ? keysOfCode : []), ...nested, ...keysOfPart])
  })
  for (const [key, { doc }] of Object.entries(refersTo))
    if (given[key] === undefined) throw place.keyError(`"${key}" is missing; expected the name of ${doc}`)
  if (given['calls'] === undefined && (kind.calls === 'required' || kind.calls === 'choice'))
    throw place.keyError(`"calls" is missing: ${withArticle(kind.name)} calls another part; expected the name of one`)
  if (isService(kind) && 'client' in read && callsOf(read as PartOf).length === 0)
    throw place.at('client').keyError(`${name} makes no calls; "client" belongs in the services that call it`)
  return read as unknown as PartOf
}

function readCopies(place: Place): PartOf['copies'] {
  if (place.value === 'per-caller') return place.value
  if (typeof place.value === 'string' && /^per/i.test(place.value)) throw wrong(place, 'a number, or per-caller')
  return readCount(place, countLimits.copies)
}

/** Reads a parameter of a part. Several values that it would take one at a time are meant as a factor. */
function readOneValue(place: Place, parameter: Parameter): PlainValue {
  const { value, path } = place
  const takes = (one: unknown): boolean => !(caught(ValueProblem, () => parameter.parse(one)) instanceof ValueProblem)
  const levels = Array.isArray(value) ? value : (rangeEnds(value) ?? [])
  if (levels.length < 2 || path.at(-3) !== 'system' || takes(value) || !levels.every(takes))
    return place.readAs(parameter)
  throw place.wrong(`expected one value; to try several, move them to vary: { ${path.slice(-2).join('.')}: ... }`)
}

function readCallsOf(place: Place, kind: PartKind, part: Given, system: Given): Partial<PartOf> {
  if (kind.calls === 'nobody') throw place.keyError(`${withArticle(kind.name)} makes no calls; remove "calls"`)
  if (kind.isCalled !== false || !isMix(place.value, system)) return { calls: readCalls(place, system) }
  if ('class' in part) throw place.keyError('each endpoint of a mix is a class of requests; remove "class"')
  return readMix(place, system)
}

/** Looks at how the parts hang together. */
function checkCalls(place: Place, parts: System['parts'], kinds: Kinds): void {
  const called = new Set<string>()
  for (const [name, part] of Object.entries(parts)) {
    for (const { to, at: keys } of callsOf(part)) {
      called.add(to)
      const at = placeOfCall(place, [name, ...keys])
      const other = parts[to]!
      if (kinds.get(other.part)!.isCalled === false)
        throw at.error(`${to} cannot be called (${other.part}); expected another part`)
      const advice = `put a balancer between them: { part: balancer, calls: ${to} }`
      const isBalanced = isCodeKind(other.part) || [part, other].some((one) => isService(kinds.get(one.part)!))
      if (typeof other.copies === 'number' && !isBalanced && kinds.get(part.part)!.calls !== 'choice')
        throw at.error(`${to} has copies, and ${name} does not choose among them; ${advice}`)
    }
  }
  const box = Object.keys(parts).find((name) => hasInlineCode(place.at(name).value))
  const ofCode = (name: string): string =>
    box === undefined ? '' : `. If ${box} calls it, give that box the keys "calls: ${name}" and "code: |"`
  for (const [name, { part }] of Object.entries(parts))
    if (kinds.get(part)!.isCalled !== false && !isCodeKind(part) && !called.has(name))
      throw place
        .at(name)
        .keyError(`no part calls ${name}; add it to "calls" of another part, or remove it${ofCode(name)}`)
}

/** Rejects cycles of unconditional calls, in which a job would never end. */
function checkCircles(place: Place, parts: System['parts'], kinds: Kinds): void {
  const alwaysCalled = (part: PartOf): string[] => {
    const calls = callsOf(part)
    // Code may leave out a call, and a balancer may choose another: their circles can be left.
    if (isCodeKind(part.part)) return []
    if (kinds.get(part.part)!.calls === 'choice' && calls.length > 1) return []
    return calls.filter(({ share = 1 }) => share >= 1).map(({ to }) => to)
  }
  const circle = findCircle(new Map(Object.entries(parts).map(([name, part]) => [name, alwaysCalled(part)])))
  if (circle === undefined) return
  const problem = `the calls form an endless cycle: ${[...circle, circle[0]].join(' -> ')}`
  throw place.at(circle[0]!, 'calls').error(`${problem}; give one of them a share below 100%`)
}

function kindOf(place: Place, part: unknown, kinds: Kinds): PartKind {
  const names = [...kinds.keys()].filter((name) => !isCodeKind(name))
  if (part === undefined) {
    const misnamed = Object.entries(place.value as Given).find(
      ([key, value]) => /^(type|kind|model|component|parts?)$/i.test(key) && names.includes(value as string),
    )
    if (misnamed !== undefined)
      throw place.at(misnamed[0]).keyError(`"part" is missing; rename "${misnamed[0]}" to "part"`)
    // A variant may change a part without stating its kind.
    const others = Object.keys(new Place(place.source, place.path.slice(0, -1)).value as object)
    const meant = didYouMean(
      place.key,
      others.filter((other) => other !== place.key),
    )
    const hint =
      meant === '' || place.source.variant === undefined ? '' : `. The study has no part "${place.key}".${meant}`
    throw place.keyError(`"part" is missing; expected one of ${names.join(', ')}${hint}`)
  }
  const name = String(part)
  if (kinds.has(name)) return kinds.get(name)!
  throw place.at('part').error(`there is no part "${name}".${choices(name, names, 'Parts:')}`)
}

function readReference(place: Place, { doc, part, hasCopies = false }: Reference, system: Given): string {
  const name = readName(place, system)
  const other = system[name] as Given
  const hasServers = isCodeBox(other) || other['part'] === 'llm-server' || other['part'] === 'service'
  if (part !== undefined && other['part'] !== part && !(part === 'station' && hasServers))
    throw place.error(`${name} is a part of another kind (${String(other['part'])}); expected the name of ${doc}`)
  if (hasCopies && other['copies'] === undefined && other['part'] !== 'service')
    throw place.error(`${name} has no copies; give it some, such as copies: 2`)
  return name
}

function readOnly(place: Place, parameter: (at: Place) => PlainValue): PartOf['only'] {
  const expected = 'a map from copy numbers to parameter overrides, such as { 1: { work: 300ms } }'
  const ofCopy = (at: Place): PlainValue => {
    if (at.key === 'like') throw at.keyError('all copies have the same preset; move "like" out of "only"')
    if (at.key === 'sizeBins') throw at.keyError('all copies have the same bins; move "sizeBins" out of "only"')
    if (policyFileOf(at.value) !== undefined)
      throw at.error(
        `all copies have the same policy file; move "${at.key}" out of "only", and use "only" to give the other copies a built-in policy`,
      )
    return parameter(at)
  }
  return readMap(place, expected, (copy) => {
    if (/^[1-9]\d*$/.test(copy.key)) return readMap(copy, 'a map of parameters', ofCopy)
    throw copy.keyError(`"${copy.key}" is not a copy number; expected an integer >= 1`)
  })
}

/**
 * A circle in which each calls the next, and the last the first; undefined where there is none. The time grows with the number of
 * calls, however they branch and join.
 * @param calls whom each calls
 */
export function findCircle(calls: ReadonlyMap<string, readonly string[]>): string[] | undefined {
  const pairs = [...calls].flatMap(([from, others]) => others.map((to) => ({ from, to })))
  const callers = Map.groupBy(pairs, ({ to }) => to)
  const left = new Map([...calls].map(([name, others]) => [name, others.length]))
  // A part whose callees all terminate is in no cycle; the list grows during the iteration.
  const ended = [...calls.keys()].filter((name) => left.get(name) === 0)
  for (const name of ended) {
    left.delete(name)
    for (const { from } of callers.get(name) ?? []) {
      const others = left.get(from)! - 1
      left.set(from, others)
      if (others === 0) ended.push(from)
    }
  }
  const way: string[] = []
  const places = new Map<string, number>()
  let [name] = left.keys()
  while (name !== undefined && !places.has(name)) {
    places.set(name, way.push(name) - 1)
    name = calls.get(name)!.find((to) => left.has(to))
  }
  return name === undefined ? undefined : way.slice(places.get(name))
}

/**
 * Reads the `byClass` of a part.
 * @param parameter reads the value of any of its parameters
 */
function readByClass(place: Place, kind: PartKind, parameter: (at: Place) => PlainValue): PartOf['byClass'] {
  const keys: readonly string[] = kind.byClass?.parameters ?? []
  if (keys.length === 0)
    throw place.keyError(
      `${withArticle(kind.name)} treats all classes of requests alike; remove "byClass", and give each class its own ${kind.name}`,
    )
  const expected = `a map from classes of requests to their parameters, such as { batch: { ${keys[0]}: ... } }`
  return readMap(place, expected, (one) =>
    readMap(one, `a map of parameters, such as { ${keys[0]}: ... }`, (at) => {
      if (keys.includes(at.key)) return parameter(at)
      throw at.keyError(
        `"${at.key}" of ${withArticle(kind.name)} cannot differ by class.${choices(at.key, keys, 'These can:')}`,
      )
    }),
  )
}

/** Rejects a `byClass` for a class that no client sends. */
function checkClasses(place: Place, parts: System['parts'], kinds: ReadonlyMap<string, PartKind>): void {
  for (const { name, given, kind, classes } of partsOf({ parts }, kinds)) {
    const unknown = Object.keys(given.byClass ?? {}).find((one) => !classes.includes(one))
    if (unknown === undefined) continue
    const who = kind.isCalled === false ? `${name} sends no requests of` : 'no client has'
    const known =
      classes.length === 0 ? ` Give it to some clients: class: ${unknown}` : choices(unknown, classes, 'Classes:')
    throw place.at(name, 'byClass', unknown).keyError(`${who} the class "${unknown}".${known}`)
  }
}
