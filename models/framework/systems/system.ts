/**
 * Turns a system, a description of parts and their calls, into an ordinary model. The model has the parameters and
 * metrics of all parts, under names such as `web.servers`.
 * `parts/` has what a kind of part declares, `wiring.ts` creates and connects the parts of one run, and `calls/` has
 * what passes between them. `capacity/` derives overloads, warnings and the run length from the declared flows.
 * The kinds themselves are in `models/parts/`. They are passed in and never imported here.
 * @module
 */
import { defineModel, type Model } from '../model/definition.ts'
import type { Metric, Sign } from '../metrics/metric.ts'
import { slo, takesSlo, withLatencyKeys } from '../model/latency-keys.ts'
import type { Observed } from '../model/declaration.ts'
import type { Parameter, PlainValue } from '../parameters/parameter.ts'
import { type RunLength, steadyRun, untilDone } from '../run-length/run-length.ts'
import { oncePerPoint } from '../model/resolve.ts'
import { spectatorOf } from '../model/spectator.ts'
import { bottlenecks, isSaturatedOnPurpose } from './capacity/bottleneck.ts'
import { type System, hasCode } from '../model/description.ts'
import { crossingMetrics, observeCrossings } from './calls/port.ts'
import { addedByFaults } from './parts/faults-of-system.ts'
import { reportCpuBacklog } from './capacity/cpu-backlog.ts'
import { flowGraph, registerParts } from './capacity/flow.ts'
import {
  burstWarnings,
  deadlockWarnings,
  rejectionWarnings,
  backlogWarnings,
  stormWarnings,
} from './capacity/warnings.ts'
import { idleInSystem } from './parts/idle-in-system.ts'
import type { Values } from '../model/load.ts'
import type { NetworkUse } from '../network/keys.ts'
import { overloads } from './capacity/overload.ts'
import {
  ignoresBacklogs,
  jobsFailAlone,
  jobTimes,
  scriptOf,
  slowTimes,
  steadyRate,
  timelessParameters,
  hasScript,
} from './capacity/time-scales.ts'
import { withParallelRepeats } from '../model/flat-calls.ts'
import { refuseMisspelt } from './parts/options.ts'
import { Occupied } from './calls/service.ts'
import { onRunEnd } from '../metrics/run-end.ts'
import type { PartInstance, PartKind } from './parts/part.ts'
import { presetProblem } from './parts/presets.ts'
import { isPulled } from './parts/pulled-queues.ts'
import { metricsOf, ownValues, parametersOf, partsOf, type SystemPart, valuesByClass } from './parts/system-parts.ts'
import { callsMistake, classProblem } from './parts/check-calls.ts'
import { perCallerMistake, perCallerProblem } from './parts/per-caller.ts'
import { holdCallsInPauses } from './parts/pauses.ts'
import { networkMistake, networkUseOf, placementProblem, Placements } from './parts/placement.ts'
import { openChannels } from './parts/grpc-channels.ts'
import { spreadProblem, zoneParameters } from './parts/zones.ts'
import { endsByItself, instancesOf, sourcesOf, stopWhenDone, wire } from './wiring.ts'
import { fieldOfPart, fieldsProblem, partsAt } from './parts/part-fields.ts'

/** The keys in a part's description that give its kind and placement, and are not parameters of the kind. */
const placingKeys = new Set(['part', 'copies', 'zone', 'zones'])

/**
 * Makes a model of a system: its parameters are `web.servers`, `web.copies` and so on, its metrics `web.utilisation`. Where faults
 * happen, `faults` and their `intensity` are parameters too, and each part measures its `recovery`.
 * @param kinds by name
 * @throws when a part cannot be made as it is described
 */
export function modelOfSystem(described: System, kinds: ReadonlyMap<string, PartKind>): Model {
  const system = { ...described, parts: withParallelRepeats(described.parts) }
  const { name, title, faults, run } = system
  const parts = partsOf(system, kinds)
  for (const part of parts) refuseMisspeltKey(part)
  const mistake = callsMistake(parts) ?? perCallerMistake(parts) ?? networkMistake(system, parts)
  if (mistake !== undefined) throw new RangeError(`${mistake.at.join('.')}: ${mistake.text}.`)
  registerParts(system, parts)
  const parameters: Record<string, Parameter> = {}
  if (system.zones !== undefined)
    for (const [key, parameter] of Object.entries(zoneParameters(system.zones))) parameters[`zones.${key}`] = parameter
  const added: Record<string, PlainValue> = {}
  const metrics: Record<string, Metric> = {}
  const signs: Record<string, Sign> = {}
  const metricsByPart = parts.map(metricsOf)
  for (const { name: full, metric } of metricsByPart.flat()) metrics[full] = metric
  for (const part of parts) {
    const { name: partName, kind } = part
    Object.assign(parameters, parametersOf(part))
    for (const [key, before] of Object.entries(kind.added ?? {})) added[`${partName}.${key}`] = before!
    for (const [key, sign] of Object.entries(kind.signs ?? {})) signs[`${partName}.${key}`] = sign!
  }
  const faultSupport = faults === undefined ? undefined : addedByFaults(parts, faults)
  Object.assign(metrics, faultSupport?.metrics, system.network && crossingMetrics)
  const seenByClients = metricsOfClients(parts, metrics)
  const analysis = oncePerPoint((p: Values) => {
    const graph = flowGraph(parts, p)
    return { graph, predicted: overloads(graph, p) }
  })
  const ends = oncePerPoint((p: Values) => endsByItself(parts, p))
  const model = defineModel({
    name,
    title,
    source: 'Built from parts.',
    system,
    ...(system.network && { network: networkUseOf(parts) as NetworkUse & { optional: true } }),
    signs,
    parameters: Object.assign(parameters, faultSupport?.parameters),
    added,
    metrics,
    ...(seenByClients.length > 0 && { seenByClients }),
    run: run ?? defaultRun(parts, parameters),
    fieldOfPart: (field) => fieldOfPart(parts, field),
    check: (p) =>
      problemOfParts(system, parts, p) ??
      fieldsProblem(parts, p) ??
      placementProblem(system, parts, p) ??
      faultSupport?.check(p),
    laws: {
      ends,
      // The user's code may have timers of its own.
      scripted: (p, warmUp) => hasScript(parts, p, warmUp) || (hasCode(system) ? undefined : false),
      script: oncePerPoint((p: Values) => scriptOf(flowGraph(parts, p), p, sourcesOf(parts))),
      slow: oncePerPoint((p: Values) => (ends(p) ? [] : slowTimes(parts, p))),
      jobTimes: oncePerPoint((p: Values) => (ends(p) ? [] : jobTimes(flowGraph(parts, p), p))),
      independent: oncePerPoint((p: Values) => !hasCode(system) && jobsFailAlone(parts, p)),
      steadyRate: oncePerPoint((p: Values) => steadyRate(flowGraph(parts, p), p)),
      patience: (p) => (ignoresBacklogs(flowGraph(parts, p), p) ? Infinity : 0),
    },
    overloads: (p, horizon) => overloads(flowGraph(parts, p), p, horizon),
    always: (p) => alwaysInSystem(parts, p, faults !== undefined),
    idle: (values, isStated) => idleInSystem(partsAt(parts, values), values, isStated),
    timeless: oncePerPoint((values) => timelessParameters(parts, values)),
    ofWaits(shown) {
      const { graph, predicted } = analysis(shown.p)
      const findings = { ...shown, graph, predicted, bottlenecksOf: bottlenecks(graph, shown, predicted) }
      const remarks = [deadlockWarnings, stormWarnings, backlogWarnings, rejectionWarnings, burstWarnings].flatMap(
        (find) => find(findings),
      )
      return remarks.filter(({ causes }) => causes?.every((part) => isSaturatedOnPurpose(part, findings)) !== true)
    },
    build(sim, p, network) {
      const placements = network && new Placements(network, parts, p)
      const made = wire(sim, partsAt(parts, p), p, placements)
      if (ends(p)) stopWhenDone(sim, parts, made)
      for (const [partName, part] of made) {
        reportCpuBacklog(sim, partName, () => instancesOf(part))
        onRunEnd(sim, { jobs: { name: partName, open: () => jobsInside(instancesOf(part)) } })
      }
      // The copies of a part share their monitors. The first copy is kept now, since it may be gone by the end.
      const observers = parts.map(({ name: partName }) => instancesOf(made.get(partName)!)[0]!)
      const recoveries = faultSupport?.begin(sim, [...made.values()], p, network)
      spectatorOf(sim)?.parts?.([...made.values()])
      placements?.connect(made.values())
      if (network === undefined && faults !== undefined) holdCallsInPauses(parts, made, p)
      openChannels(sim, parts, made, p)
      return () => {
        const responses: Record<string, Observed> = {}
        for (const [i, observer] of observers.entries())
          for (const { name: full, key, of } of metricsByPart[i]!)
            responses[full] = (of === undefined ? observer.seen : observer.seenOf?.(of))?.[key]
        if (system.network)
          for (const metric of Object.keys(crossingMetrics) as (keyof typeof crossingMetrics)[])
            responses[metric] = placements && observeCrossings(sim, 'network')[metric]
        return Object.assign(responses, recoveries?.())
      }
    },
  })
  const slos = parts.filter(({ kind, given }) => given['slo'] !== undefined && takesSlo(kind))
  const stated = slos.map((part) => [`${part.name}.slo`, { ...slo, default: slo.parse(part.given['slo']) }])
  return withLatencyKeys(model, Object.fromEntries(stated))
}

const jobsInside = (copies: readonly PartInstance[]): number =>
  copies.reduce((sum, copy) => sum + (copy instanceof Occupied ? copy.inside : 0), 0)

/** @throws {RangeError} if a key looks like a misspelt parameter */
function refuseMisspeltKey({ name, kind, given }: SystemPart): void {
  const isOption = (key: string): boolean => !placingKeys.has(key) && typeof given[key] !== 'object'
  const options = Object.keys(given).map((key) => [key, isOption(key) ? given[key] : undefined])
  refuseMisspelt(name, kind.parameters, Object.fromEntries(options))
}

/** The metrics that clients see: all metrics of request sources, and the time and dead letters of message queues. */
function metricsOfClients(parts: readonly SystemPart[], metrics: Readonly<Record<string, Metric>>): string[] {
  const isSource = ({ kind }: SystemPart): boolean =>
    Object.values(kind.metrics).some((metric) => metric.kind === 'success')
  const sources = parts.filter(isSource).map(({ name }) => `${name}.`)
  if (sources.length === 0) return []
  const queueMetrics = parts.flatMap(({ name, kind }) =>
    kind.name === 'queue' ? [`${name}.meanTime`, `${name}.dead`] : [],
  )
  return Object.keys(metrics).filter(
    (name) => queueMetrics.includes(name) || sources.some((source) => name.startsWith(source)),
  )
}

/** The default run length of a system, chosen from the parameter values in its description. */
function defaultRun(parts: readonly SystemPart[], parameters: Readonly<Record<string, Parameter>>): RunLength {
  const mayStop = parts.filter(({ kind }) => kind.stops !== undefined)
  const values = mayStop.flatMap((part) =>
    Object.entries(ownValues(part, parameters)).map(([key, parameter]) => [
      `${part.name}.${key}`,
      parameter.resolve(parameter.parse(parameter.default)),
    ]),
  )
  return endsByItself(parts, Object.fromEntries(values)) ? untilDone : steadyRun
}

/** Checks the parameters of each part, and returns the first problem, with the name of its part. */
function problemOfParts(system: System, parts: readonly SystemPart[], p: Values): string | undefined {
  const kindsCalled = ({ calls }: SystemPart): string[] => calls.map(({ to }) => system.parts[to]!.part)
  for (const part of parts) {
    const partValues = ownValues(part, p)
    const problem = presetProblem(part.kind.parameters, partValues) ?? part.kind.check?.(partValues, kindsCalled(part))
    if (problem !== undefined) return `${part.name}.${problem}`
    const copiesProblem = perCallerProblem(part, parts, p) ?? lawOfCopyProblem(part)
    if (copiesProblem !== undefined) return copiesProblem
    const zoneOrClassProblem = spreadProblem(part, p) ?? classProblem(part, p)
    if (zoneOrClassProblem !== undefined) return `${zoneOrClassProblem}.`
    for (const [name, values] of Object.entries(valuesByClass(part, p))) {
      const problemInClass = part.kind.check?.({ ...partValues, ...values }, kindsCalled(part))
      if (problemInClass !== undefined) return `${part.name}.${name}.${problemInClass}`
    }
  }
  return undefined
}

/** What is wrong with a distribution under `only`, which is no parameter of the model unless a study sets it. */
function lawOfCopyProblem({ name, kind, given }: SystemPart): string | undefined {
  for (const [copy, values] of Object.entries(given.only ?? {}))
    for (const [key, value] of Object.entries(values)) {
      const parameter = kind.parameters[key]
      if (parameter?.kind !== 'law') continue
      const problem = parameter.problem?.(parameter.resolve(parameter.parse(value)), `${name}.only.${copy}.${key}`)
      if (problem !== undefined) return problem
    }
  return undefined
}

/** The fractions that are always 0 or 1: see `PartKind.always`. Skips the parts whose copies or classes differ. */
function alwaysInSystem(parts: readonly SystemPart[], p: Values, hasFaults: boolean): Record<string, 0 | 1> {
  const effects = parts.flatMap((part) => part.kind.affects?.(ownValues(part, p)) ?? [])
  const dropsWaiting = effects.some((one) => one.dropsWaiting)
  const failsClosed = effects.some((one) => one.failsClosed)
  const known = parts.flatMap((part) => {
    if ((part.given.only ?? part.given.byClass) !== undefined || isPulled(part, p)) return []
    const shares = part.kind.always?.(ownValues(part, p), hasFaults, {
      dropsWaiting,
      failsClosed,
      changesCopies: part.callsScaled,
    })
    return Object.entries(shares ?? {}).map(([key, value]) => [`${part.name}.${key}`, value])
  })
  return Object.fromEntries(known)
}
