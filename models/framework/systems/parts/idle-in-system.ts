import type { Law } from '../../../../engine/index.ts'
import { type Idle, idleParameters, type Stated, surplusEntries, type Trait } from '../../parameters/dependencies.ts'
import type { Parameter, PlainValue } from '../../parameters/parameter.ts'
import { hasRollout } from '../../model/has-services.ts'
import { hasNetwork } from '../../network/stated.ts'
import { faultsOf } from './faults-of-system.ts'
import { idleConsumers } from './pulled-queues.ts'
import { defaultsName, isService, ownValues, servicesOf, type SystemPart, valuesByClass } from './system-parts.ts'
import { zoneParameters } from './zones.ts'

/** Attributes of requests: the client parameter that sets each, its name, and advice for when all are equal. */
const traits = {
  key: {
    parameter: 'keys',
    noun: 'key',
    alike: 'are for the same key',
    advice: 'Set keys: "zipf(10000, 0.9)" for many keys, or keys: 0 for this one,',
  },
  priority: {
    parameter: 'priority',
    noun: 'priority',
    alike: 'have the same priority',
    advice: 'To make some less urgent than the default 0, set priority: 1',
  },
  size: { parameter: 'size', noun: 'size', alike: 'have no size', advice: 'To give them a size, set size: 1kB' },
  write: { parameter: 'writes', noun: 'kind', alike: 'are reads', advice: 'To add writes, set writes: 10%' },
} as const satisfies Record<Exclude<Trait, 'tokens'>, object>

/** Settings of a system that have no effect, because they need another setting or a part that uses them. */
export function idleInSystem(
  parts: readonly SystemPart[],
  values: Readonly<Record<string, PlainValue>>,
  isStated?: Stated,
): Idle[] {
  const all = parts.map((part) => {
    const { name, kind } = part
    const partValues = ownValues(part, values)
    const called = part.callsScaled ? undefined : servicesOf(part, values)
    // Its values for each class of requests that has some of its own.
    const classes = Object.values(valuesByClass(part, values)).map((ofClass) => ({ ...partValues, ...ofClass }))
    const resolved = [partValues, ...classes].map((one) =>
      Object.fromEntries(Object.entries(one).map(([key, value]) => [key, resolve(kind.parameters[key]!, value)])),
    )
    const used = resolved.flatMap((p) => Object.entries(kind.looksAt?.(p) ?? {}))
    const looksAt: Partial<Record<Trait, string | true>> | undefined = kind.looksAt && Object.fromEntries(used)
    const states: Stated = (key) => isStated !== undefined && (key in part.given || isStated(`${name}.${key}`))
    return { name, kind, states, own: partValues, classes, resolved, called, looksAt }
  })
  const clients = all.filter(({ own, kind }) => 'keys' in own || (kind.isCalled === false && 'priority' in own))
  const isKnown = all.every(({ looksAt }) => looksAt !== undefined)
  const ofTraits = (Object.keys(traits) as (keyof typeof traits)[]).flatMap((trait): Idle[] => {
    const { parameter, noun, alike, advice } = traits[trait]
    const concerned = all.filter(({ looksAt }) => looksAt?.[trait] !== undefined)
    const senders = clients.filter(({ own }) => parameter in own)
    // A network counts the bytes of each request.
    const isCarried = trait === 'size' && parts.some(({ isRole }) => isRole) && hasNetwork(values)
    const sizedCalls = trait === 'size' ? parts.filter(({ calls }) => calls.some(({ size }) => size !== undefined)) : []
    if (concerned.length === 0 && isKnown && !isCarried)
      return senders
        .filter(({ own, classes, kind }) =>
          [own, ...classes].some((one) => one[parameter] !== kind.parameters[parameter]!.default),
        )
        .map(({ name }) => ({
          name: `${name}.${parameter}`,
          text: `"${name}.${parameter}" has no effect: no part uses the ${noun} of a request.`,
        }))
        .concat(
          sizedCalls.map(({ name }) => ({
            name,
            text: `The size of a call of ${name} has no effect: no part uses it, and there is no network.`,
          })),
        )
    const sent = senders.flatMap(({ resolved }) => resolved.map((p) => p[parameter]))
    // Clients without `keys` give each task a key of its own.
    if (trait === 'key' && senders.length < clients.length) return []
    // Requests may be alike on purpose, as for one popular page.
    if (senders.some(({ states }) => states(parameter))) return []
    if (sent.length === 0 || sizedCalls.length > 0 || !areAlike(trait, sent)) return []
    // The same priority in all clients would leave the requests alike.
    const who = senders.map(({ name }) => name).join(trait === 'priority' ? ' or ' : ' and ')
    return concerned.flatMap(({ name, looksAt }) => {
      const consequence = looksAt![trait]!
      return consequence === true
        ? []
        : [{ name, trait, consequence, text: `All requests ${alike}, so ${name} ${consequence}. ${advice} in ${who}.` }]
    })
  })
  // The user's code, of which nothing is known, states tokens too.
  const statesTokens =
    !isKnown ||
    all.some(({ kind, resolved }) => kind.isCalled === false && resolved.some((p) => p['promptTokens'] !== undefined))
  const ofTokens = all.flatMap(({ name, looksAt }): Idle[] => {
    const consequence = looksAt?.tokens
    if (statesTokens || typeof consequence !== 'string' || clients.length === 0) return []
    const who = clients.map((one) => one.name).join(' and ')
    return [
      {
        name,
        trait: 'tokens',
        text: `No request states its tokens, so ${name} ${consequence}. Set promptTokens: 1000 in ${who}.`,
      },
    ]
  })
  const ofParts = all.flatMap(({ name, kind, states, own, classes, called }) => {
    const [usual = [], ...ofClasses] = [own, ...classes].map((one) => idleParameters(kind, one, `${name}.`, states))
    const ineffective = usual.filter((one) =>
      ofClasses.every((others) => others.some((other) => other.name === one.name)),
    )
    const isIneffective = (one: Idle): boolean => ineffective.some((other) => other.name === one.name)
    const surplus = surplusEntries(kind, own, `${name}.`, called)
    return [...ineffective, ...surplus.filter((one) => !isIneffective(one))]
  })
  return [
    ...oncePerDefault(ofParts, parts, values),
    ...idleZones(parts, values),
    ...parts.flatMap((part) => idleCores(part, values)),
    ...replacedCopies(parts, values),
    ...idleConsumers(parts, values),
    ...ofTraits,
    ...ofTokens,
  ]
}

/** A part knows only the names of its built-in policies. The user's is an object, which may read anything of a job. */
const resolve = (parameter: Parameter, value: PlainValue): unknown =>
  parameter.decision && !parameter.choices.includes(String(value)) ? {} : parameter.resolve(value)

/** A default of the services has no effect only if that is so in all that have its value, and is then reported once. */
function oncePerDefault(
  found: readonly Idle[],
  parts: readonly SystemPart[],
  values: Readonly<Record<string, PlainValue>>,
): Idle[] {
  const names = new Set(found.map(({ name }) => name))
  return found.flatMap((idle) => {
    const key = idle.name.slice(idle.name.indexOf('.') + 1)
    const name = defaultsName(key)
    const heirs = parts
      .flatMap((part) => (part.inherited.includes(key) ? `${part.name}.${key}` : []))
      .filter((one) => values[one] === values[name])
    if (!heirs.includes(idle.name)) return idle
    return idle.name === heirs[0] && heirs.every((one) => names.has(one))
      ? { ...idle, name, text: idle.text.replace(idle.name, name) }
      : []
  })
}

/** Only the direct calls of services know zones. */
function idleZones(parts: readonly SystemPart[], values: Readonly<Record<string, PlainValue>>): Idle[] {
  if (!('zones.routing' in values)) return []
  const named = (name: string): SystemPart => parts.find((part) => part.name === name)!
  const hasSites = hasNetwork(values) && values['network.latency'] === 'none'
  const isInZone = ({ zones, isRole }: SystemPart): boolean => zones.length > 0 || (hasSites && isRole)
  const called = parts.flatMap((part) =>
    isService(part.kind) && isInZone(part) ? part.calls.map(({ to }) => named(to)) : [],
  )
  const between = called.find(({ kind, calls }) => !isService(kind) && calls.some(({ to }) => isInZone(named(to))))
  if (called.length > 0 && between === undefined) return []
  const why = between
    ? ` on the calls of ${between.name}: only a service knows the zone of a copy`
    : ': no service in a zone makes calls'
  return Object.entries(zoneParameters())
    .filter(([key, one]) => values[`zones.${key}`] !== one.parse(one.default))
    .map(([key]) => ({ name: `zones.${key}`, text: `"zones.${key}" has no effect${why}.` }))
}

/** A job runs on one core, so a station needs a server for each. */
function idleCores({ name, kind }: SystemPart, values: Readonly<Record<string, PlainValue>>): Idle[] {
  const [cores, servers, most] = ['cores', 'servers', 'maxServers'].map((key) => Number(values[`${name}.${key}`]))
  if (kind.name !== 'station' || !(cores! > Math.max(servers!, most!))) return []
  const text = `"${name}.cores" has no effect: with servers: ${servers}, some of its ${cores} cores are always idle. Give it servers: ${cores}, or unlimited.`
  return [{ name: `${name}.cores`, text }]
}

/** A rollout gives the copies new numbers. */
function replacedCopies(parts: readonly SystemPart[], values: Readonly<Record<string, PlainValue>>): Idle[] {
  if (!hasRollout(values['faults'])) return []
  const faults = faultsOf(parts).resolve(values['faults']!)
  return faults.flatMap(({ at = 0, parts: names }) =>
    names.flatMap((name) => {
      const [part = '', copy] = name.split('.')
      const isLate = faults.some((one) => one.kind === 'rollout' && one.parts.includes(part) && (one.at ?? 0) < at)
      const text = `The fault of ${name} has no effect once the rollout has replaced that copy. Write part: ${part}, pick: 1.`
      return isLate && Number(copy) <= Number(values[`${part}.copies`]) ? { name: 'faults', text } : []
    }),
  )
}

/**
 * Whether all requests are equal in an attribute.
 * @param values per client part: a distribution, or the write fraction
 */
function areAlike(trait: Trait, values: readonly unknown[]): boolean {
  if (trait === 'write') return values.every((share) => share === 0)
  const laws = values as readonly Law[]
  // Keys that vary no more than uniform(0, 1), whose variance is 1/12, count as one: rounded down, those are all equal.
  if (trait === 'key') return laws.every(({ variance }) => variance <= 1 / 12)
  if (!laws.every(({ variance }) => variance === 0)) return false
  return laws.every(({ mean }) => mean === (trait === 'size' ? 0 : laws[0]!.mean))
}
