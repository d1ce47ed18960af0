import type { Simulation } from '../../../engine/index.ts'
import { isAuditOn } from '../model/audit.ts'
import { spectatorOf } from '../model/spectator.ts'
import { defaultOf } from '../parameters/defaults.ts'
import { auditCalls } from './calls/call-audit.ts'
import { calledBy } from './calls/calls.ts'
import { Copies, inTurn } from './calls/copies.ts'
import { perCallerParts } from './calls/ring-streams.ts'
import { Path, wireSteps } from './calls/steps.ts'
import { getOrInsert } from '../values/maps.ts'
import type { Called } from './calls/fault-gate.ts'
import type { Host } from '../network/host.ts'
import { restartWith } from './parts/per-caller.ts'
import type { Placements } from './parts/placement.ts'
import { placeCopy } from './parts/zones.ts'
import { endpointsOf, isCodeKind } from '../model/description.ts'
import type { Values } from '../model/load.ts'
import type { ClientConnections, PartInstance, WiredCalls } from './parts/part.ts'
import { isPulled } from './parts/pulled-queues.ts'
import type { Service } from './calls/service.ts'
import { copiesOf, isService, ownValues, type SystemPart, valuesByClass } from './parts/system-parts.ts'

/** A part or a copy that makes calls. */
interface Caller {
  readonly host: Host | undefined
  /** Its copies of the parts with `copies: per-caller`, by their names. */
  readonly perCallerCopies: Map<string, Service>
}

/**
 * Makes the parts of one run, each after the parts that it calls or refers to.
 * @param placements present on a network
 * @returns the parts by name, in that order
 */
export function wire(
  sim: Simulation,
  parts: readonly SystemPart[],
  p: Values,
  placements?: Placements,
): ReadonlyMap<string, PartInstance | Copies> {
  const partsByName = new Map(parts.map((part) => [part.name, part]))
  const instances = new Map<string, PartInstance | Copies>()
  const begun = new Set<string>()
  /** For each part with `copies: per-caller`: makes the copy of a caller on a host. */
  const copyMakers = new Map<string, (host: Host | undefined) => Service>()
  /** For each box of code with copies: the one service that all its callers share. */
  const clusters = new Map<string, Service>()
  /** Makes the copies that a cycle of calls has put off. */
  const deferredCopies: (() => void)[] = []

  const copying = spectatorOf(sim)?.copying
  const pulled = parts.filter((part) => isPulled(part, p))
  const queuesOf = (name: string): SystemPart[] => pulled.filter(({ puller }) => puller!.part === name)

  /** The parts that have yet to be made before a part. */
  function* missingFor({ name, given, kind, calls }: SystemPart): Generator<string, void> {
    begun.add(name)
    for (const { to } of calls) if (!begun.has(to)) yield to
    const referred = Object.keys(kind.refersTo ?? {}).map((word) => String(given[word]))
    for (const other of [...referred, ...queuesOf(name).map((queue) => queue.name)])
      if (!instances.has(other)) yield other
  }

  /** Depth first, with an explicit stack: the call stack is too small for a chain of some thousand parts. */
  function makeFrom(first: SystemPart): void {
    const stack = [{ part: first, missing: missingFor(first) }]
    while (stack.length > 0) {
      const { part, missing } = stack.at(-1)!
      const { done, value } = missing.next()
      if (done) {
        instances.set(part.name, make(part))
        stack.pop()
      } else stack.push({ part: partsByName.get(value)!, missing: missingFor(partsByName.get(value)!) })
    }
  }

  function make(part: SystemPart): PartInstance | Copies {
    const { name, given, kind, calls, isPerCaller } = part
    if (isPerCaller) perCallerParts(sim).add(name)
    const entrances = new Map<string, Service>()
    const callsPerCallerPart = calls.some(({ to }) => partsByName.get(to)!.isPerCaller)
    const differsByCopy = callsPerCallerPart || (placements !== undefined && part.isRole)
    const shared = differsByCopy
      ? undefined
      : connections(part, entrances, { host: undefined, perCallerCopies: new Map() })
    const others = Object.keys(kind.refersTo ?? {}).map((word) => [word, instances.get(String(given[word]))!] as const)
    const queues = queuesOf(name)
    const options = Object.assign(ownValues(part, p), {
      name,
      ...shared,
      together: given.together,
      others: Object.fromEntries(others),
      ...(queues.length > 0 && { queues: queues.flatMap((queue) => instancesOf(instances.get(queue.name)!)) }),
      ...(part.classes.length > 0 && { classes: part.classes, byClass: valuesByClass(part, p) }),
      ...(kind.isCalled === false && given.copies !== undefined && { isCopy: true }),
    })
    /** The host of the caller whose copy is being made. */
    let hostOfCaller: Host | undefined
    const place = (copy: object, present: () => readonly Service[]): PartInstance => {
      const host = placements && (placements.hostFor(part, present()) ?? hostOfCaller ?? placements.onlyHostOf(part))
      const caller: Caller = { host, perCallerCopies: new Map() }
      const copyOptions = Object.assign({}, options, differsByCopy && connections(part, entrances, caller), copy)
      const site = part.isRole ? host?.site : undefined
      const instance =
        part.zones.length === 0 && site === undefined
          ? audited(kind.make(sim, copyOptions))
          : placeCopy(sim, part, site ?? present(), p, (placement) =>
              audited(kind.make(sim, { ...copyOptions, ...(isService(kind) && { placement }) })),
            )
      if (host !== undefined) placements!.settle(part, instance, host)
      if (callsPerCallerPart) restartWith(instance as PartInstance & Called, caller.perCallerCopies)
      return instance
    }
    if (given.copies === undefined && !isPerCaller) return place({}, () => [])
    const copies: Copies = new Copies(name, (copy) => {
      const only = given.only?.[Number(copy.slice(name.length + 1))]
      const implied = only && impliedBy(only, part, options)
      return place({ ...implied, ...only, name: copy }, () => copies.members) as PartInstance & Service
    })
    if (isPerCaller) copyMakers.set(name, (host) => ((hostOfCaller = host), copies.add()))
    else
      for (let i = 0, count = copiesOf(name, p); i < count; i++) {
        copying?.(name, i, count)
        copies.add()
      }
    return copies
  }

  /**
   * What a part or one of its copies calls.
   * @param entrances which all its copies share
   */
  function connections(
    part: SystemPart,
    entrances: Map<string, Service>,
    caller: Caller,
  ): WiredCalls | Pick<ClientConnections, 'connect'> {
    const { name, given, kind } = part
    const chooses = kind.calls === 'choice'
    const find = (called: string): Service => {
      const { entrance } = partsByName.get(called)!.kind
      // A part that chooses among the copies of a single service needs no entrance.
      if (entrance === undefined || (chooses && typeof given.calls === 'string'))
        return chooses ? reach(called, caller) : asOneService(called, caller)
      return getOrInsert(entrances, called, () =>
        reach(called, caller, (copies) => entrance(sim, name, copies as Copies)),
      )
    }
    const connect: ClientConnections['connect'] = (client) => {
      const clients = new Map<string, Service>()
      return wireCalls(sim, part, (called) => getOrInsert(clients, called, () => reach(called, caller, client)))
    }
    if (isService(kind)) return { connect }
    const { host } = caller
    if (host === undefined || chooses || !part.isRole) return wireCalls(sim, part, find)
    // Jobs that begin in the part are on its host.
    return wireCalls(sim, part, (called) => {
      const next = find(called)
      return new Path(next, (job) => ((job.host ??= host), next.call(job)))
    })
  }

  function audited(part: PartInstance): PartInstance {
    if (isAuditOn()) auditCalls(sim, part)
    return part
  }

  /** The part of this name for a caller that does not choose: the copies of a box of code take its calls in turn. */
  function asOneService(name: string, caller: Caller): Service {
    const { kind, given } = partsByName.get(name)!
    if (!isCodeKind(kind.name) || given.copies === undefined) return reach(name, caller)
    return getOrInsert(clusters, name, () => inTurn(name, () => instances.get(name) as Copies))
  }

  /**
   * The part of this name, or what stands for it while it is being made: calls may go in a circle.
   * @param client makes what the caller has in front of it
   */
  function reach(name: string, caller: Caller, client = (called: Service | Copies) => called as Service): Service {
    let service: Service | undefined
    const { isPerCaller } = partsByName.get(name)!
    const called = (): Service | Copies =>
      isPerCaller
        ? getOrInsert(caller.perCallerCopies, name, () => copyMakers.get(name)!(caller.host))
        : (instances.get(name) as Service | Copies)
    const getService = (): Service => (service ??= client(called()))
    if (instances.has(name)) return getService()
    if (isPerCaller) deferredCopies.push(getService)
    return {
      name,
      get inside() {
        return getService().inside
      },
      call: (job) => getService().call(job),
    }
  }

  for (const part of parts) if (!instances.has(part.name)) makeFrom(part)
  for (const finish of deferredCopies) finish()
  return instances
}

/**
 * The values of one copy that follow from the values under `only`.
 * @param usual the values of the other copies
 */
function impliedBy(only: Values, { given, kind: { parameters } }: SystemPart, usual: Values): Values {
  const implied: Record<string, unknown> = {}
  for (const [key, parameter] of Object.entries(parameters)) {
    if (parameter.inherits !== undefined && parameter.inherits in only) implied[key] = only[parameter.inherits]
    // A discipline implies whether jobs are preempted, unless the part says so itself.
    const follows = only['discipline'] !== undefined && parameter.defaultBy?.[0]?.name === 'discipline'
    if (follows && given[key] === undefined && usual[key] === parameter.resolve(defaultOf(parameters, key, usual)))
      implied[key] = defaultOf(parameters, key, only)
  }
  return implied
}

/**
 * The calls of a part and of its endpoints.
 * @param find gives the service for the name of a part
 */
function wireCalls(sim: Simulation, { name, given }: SystemPart, find: (name: string) => Service): WiredCalls {
  const endpoints = Object.entries(endpointsOf(given)).map(([key, { calls, together }]) => {
    const caller = `${name}.${key}`
    return [key, calls && calledBy(sim, { name: caller, calls: wireSteps(sim, caller, calls, find), together })]
  })
  return {
    calls: given.calls === undefined ? undefined : wireSteps(sim, name, given.calls, find),
    ...(endpoints.length > 0 && { endpoints: Object.fromEntries(endpoints) }),
  }
}

/** The copies of a part, or the part itself. */
export const instancesOf = (part: PartInstance | Copies): readonly PartInstance[] =>
  part instanceof Copies ? (part.members as unknown as readonly PartInstance[]) : [part]

/** The parts at which jobs start: they call others, and nobody calls them. */
export function sourcesOf(parts: readonly SystemPart[]): SystemPart[] {
  const called = new Set(parts.flatMap(({ calls }) => calls.map(({ to }) => to)))
  return parts.filter(({ name, calls }) => calls.length > 0 && !called.has(name))
}

/**
 * Whether all clients of a system stop by themselves.
 * @param p resolved values, at least those of parts that can stop
 */
export function endsByItself(parts: readonly SystemPart[], p: Values): boolean {
  const { sources, finiteSources } = countSources(parts, p)
  return sources > 0 && finiteSources === sources
}

/** How many sources a system has, and how many of them stop by themselves. */
export function countSources(parts: readonly SystemPart[], p: Values): { sources: number; finiteSources: number } {
  const sources = sourcesOf(parts)
  const finite = sources.filter((part) => part.kind.stops?.(ownValues(part, p)) === true)
  return { sources: sources.length, finiteSources: finite.length }
}

/** Ends the run when the last clients have stopped, whatever timers the other parts have set. */
export function stopWhenDone(
  sim: Simulation,
  parts: readonly SystemPart[],
  instances: ReadonlyMap<string, PartInstance | Copies>,
): void {
  const sources = sourcesOf(parts).flatMap(({ name }) => instancesOf(instances.get(name)!))
  let running = sources.length
  for (const source of sources)
    source.onDone = () => {
      if (--running === 0) sim.stop()
    }
}
