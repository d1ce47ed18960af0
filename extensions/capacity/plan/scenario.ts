/**
 * The scenario of a capacity plan: the system of a study under its usual load, and the same system under the planned
 * load. The scenario also lists the faults and peaks of the study that fall outside the planned load.
 */
import { commandLine, type Settings } from '../../../analysis/command-line.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import { withFiles } from '../../../models/framework/parameters/data/input-texts.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { rolloutTime } from '../../../models/framework/systems/capacity/time-scales.ts'
import { activeFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import type { Values } from '../../../models/framework/model/load.ts'
import type { PartKind } from '../../../models/framework/systems/parts/part.ts'
import { steadyWindow } from '../../../models/framework/model/default-window.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { isCodeBox } from '../../../experiments/study/system/code-box.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import { changingLoads, isMeasured } from './peaks.ts'
import { onDisk } from '../../../experiments/study/files/library.ts'
import { loadChosen } from '../../../experiments/study/files/load-study.ts'
import { inputReader, type TextReader } from '../../../experiments/study/input-reader.ts'
import { changedSource, Place } from '../../../experiments/study/text/place.ts'
import { settingOfStudy } from '../../../experiments/study/setting.ts'
import type { SingleRunOptions, SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { readStudy, type Study, systemsFor } from '../../../experiments/study/study.ts'
import { scaledParameterOf, scaledValue } from '../limit/load-factor.ts'
import { type RequestedLoad, scaleDurations, type PlannedLoad, lateLoads, loadOfFaults, peakOf } from './load.ts'
import { folderOfStudy } from '../../../experiments/study/files/saved-study.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** What a system is planned for. */
export interface Scenario {
  readonly study: Study
  readonly kinds: ReadonlyMap<string, PartKind>
  /** The parts that generate load. */
  readonly clients: readonly string[]
  /** The system as it is, under its usual load. */
  readonly usual: SingleRunStudy
  /** Total request rate under the usual load, with each client at its peak; undefined if some are closed-loop. */
  readonly usualRate: number | undefined
  /** The system under the planned load, measured while that load lasts. */
  readonly setting: SingleRunStudy
  readonly load: PlannedLoad
  /** What the load changes, in words. */
  readonly scaled: readonly string[]
  /** Faults of the study that do not happen while the load lasts. */
  readonly leftOut: readonly PartFault[]
  /** Peaks of the usual load that do not come while the planned load lasts, a sentence each. */
  readonly missedPeaks: readonly string[]
  /** Paths of all files that the study reads, its own among them. */
  readonly files: readonly string[]
}

/** Options for the load, the parameters and the runs. */
export interface ScenarioOptions extends Omit<SingleRunOptions, 'parameters' | 'measure'> {
  readonly load?: RequestedLoad | undefined
  /** How long the planned load lasts, s. */
  readonly lasts?: number | undefined
  readonly set?: Settings
}

/**
 * Reads a study with a system, and replaces the load in its file with the planned load. A permanent load multiplies
 * the rate of open-loop clients and the number of closed-loop clients. A temporary load is a fault of the kind `load`.
 * @throws when the study has no system, or no client whose load can change
 */
export async function scenarioOf(file: string, options: ScenarioOptions): Promise<Scenario> {
  const { seed, replications, warmUp, horizon } = options
  const filesRead = new Set<string>()
  const [chosen, set] = await loadChosen(file, options.set ?? {}, filesRead)
  let study = chosen
  const { content, name } = study
  if (content.system === undefined)
    throw new Error(
      `A plan needs a system of parts, but ${file} uses the model ${study.model.name}. To find a model's highest load: ${commandLine(['meanwhile', 'limit', file])} --vary PARAMETER --until CONDITION`,
    )
  const library = onDisk(folderOfStudy(study.file), filesRead)
  const { kinds } = await systemsFor(new Place(study.source, ['system']), library)
  const { parts } = study.model.system!
  const kindOf = (part: string): PartKind => kinds.get(parts[part]!.part)!
  const clients = Object.keys(parts).filter((part) => kindOf(part).suffers?.includes('load'))
  if (clients.length === 0) throw new Error(`${file}: the system has no client part whose load could change.`)

  const reader = inputReader(orFromWorkingDirectory(library.readText), content.logs)
  const settingWith = (window: Pick<SingleRunOptions, 'warmUp' | 'horizon'>): SingleRunStudy =>
    withFiles(reader, () => settingOfStudy(study, { parameters: set, seed, replications, ...window }))
  const rereadWith = async (more: object): Promise<void> => {
    const source = changedSource(study.source, { content: { ...(study.source.content as object), ...more } })
    study = await readStudy(name, source, library)
  }
  if (Object.values(content.system).some(isCodeBox)) await rereadWith({ system: withCopies(content.system) })
  let usual = settingWith({ warmUp, horizon })
  const needsFault = options.lasts !== undefined || clients.some((part) => scaledParameterOf(usual, part) === undefined)
  if (needsFault && content.faults === undefined) {
    await rereadWith({ faults: 'none' })
    usual = settingWith({ warmUp, horizon })
  }

  const resolved = resolvedPoint(study.model, usual.values)
  const { faults: written, intensity } = activeFaults(resolved)
  if (needsFault && intensity === 0)
    throw new Error(
      'This load is injected as a fault, and intensity 0 turns faults off: use --set faults=none in its place.',
    )
  const faults = scaleDurations(written, intensity)
  const usualRate = totalArrivalRate(usual, kinds)
  const { stated, description } = usual
  // A temporary load begins once the system has settled.
  const window = description.terminating ? { ...steadyWindow(study.model, usual.values), ...stated } : description
  const asked = loadOfFaults(faults, { ...options, clients, window, stated, usualRate })
  const known = { study, kinds, clients, usual, usualRate, load: asked, files: [...filesRead].sort() }
  const measured = asked.isPermanent ? usual : settingWith({ warmUp: `${asked.at}s`, horizon: `${asked.until}s` })
  const setting = measured.at(underLoad(known, asked.by))
  const load = { ...asked, at: setting.description.warmUp, until: setting.description.horizon }

  const missed = missedFaults(faults, load, stated, resolved)
  const isLoadFromStudy = (options.load ?? options.lasts) === undefined
  const late = isLoadFromStudy ? lateLoads(faults, stated) : []
  const isTimedByStudy = stated.horizon !== undefined && faults.some(({ kind }) => kind === 'load')
  const loaded = loadedParts(clients, load)
  return {
    ...known,
    setting,
    load,
    leftOut: [...missed, ...late],
    missedPeaks: load.isPermanent || isTimedByStudy ? [] : missedPeaks(resolved, load, stated.horizon),
    scaled: load.by === 1 ? [] : loaded.map((part) => scaledText(known, setting, part)),
  }
}

/** A reader that looks in the working directory for a file that `first` does not find. */
function orFromWorkingDirectory(first: TextReader): TextReader {
  const second = onDisk('.').readText
  const readText = (path: string) => first(path) ?? second(path)
  const parts = (path: string) => first.parts!(path) ?? second.parts!(path)
  return Object.assign(readText, { parts })
}

/** The parts whose load the plan changes. */
function loadedParts(clients: readonly string[], load: PlannedLoad): readonly string[] {
  if (load.isPermanent) return clients
  const candidates = new Set([...clients, ...load.of])
  return [...candidates].filter((part) => peakOf(load.faults, part) !== 1 || load.of.includes(part))
}

/**
 * The faults, other than loads, that happen within the study's own window but not while a temporary load lasts.
 * @param stated the ends of that window that the study or an option states, s
 */
function missedFaults(
  faults: readonly PartFault[],
  load: PlannedLoad,
  stated: SingleRunStudy['stated'],
  resolved: Values,
): PartFault[] {
  const isOutside = ({ at = 0, ...fault }: PartFault, from: number, to: number): boolean => {
    if (at >= to) return true
    if (fault.kind === 'rollout' && at + rolloutTime(fault, resolved) < from) return true
    // A fault that does not repeat is over once its duration has passed.
    return typeof fault.for === 'number' && !('every' in fault) && at + fault.for <= from
  }
  const missesLoad = (fault: PartFault): boolean => isOutside(fault, load.at, load.until) && !load.isPermanent
  const isInStudy = (fault: PartFault): boolean => !isOutside(fault, stated.warmUp ?? 0, stated.horizon ?? Infinity)
  return faults.filter((fault) => fault.kind !== 'load' && missesLoad(fault) && isInStudy(fault))
}

/**
 * The peaks of the usual load that the planned load does not coincide with.
 * @param horizon the end of the study's window, s; later peaks do not count
 */
function missedPeaks(resolved: Values, { at, until }: PlannedLoad, horizon = Infinity): string[] {
  return changingLoads(resolved).flatMap(({ name, period, highest, peaks }) => {
    const start = period < Infinity ? at % period : at
    // The planned load may reach into the next period, so it is also tried one period earlier.
    const starts = period < Infinity ? [start, start - period] : [start]
    const coincides = starts.some((warmUp) =>
      peaks.some((peak) => isMeasured(peak, { warmUp, horizon: warmUp + until - at })),
    )
    const coversPeriod = period <= until - at
    if (coincides || coversPeriod || peaks[0]!.from >= horizon) return []
    const peakValue = toDigits(highest, 4)
    return `The planned load does not coincide with ${peaks[0]!.what}. To plan for both together: --set ${name}=${peakValue}.`
  })
}

/** The value of the parameter `faults` that gives these durations once `intensity` is applied. */
export function faultsValue({ model, values }: SingleRunStudy, faults: readonly PartFault[]): PlainValue {
  const written = scaleDurations(faults, 1 / Number(values['intensity']))
  return model.parameters['faults']!.parse(faults.length === 0 ? 'none' : written)
}

type Loaded = Pick<Scenario, 'study' | 'usual' | 'load' | 'clients'>

/** The parameters that change under a multiple of the usual load, for as long as the planned load lasts. */
export function underLoad({ study, usual, load, clients }: Loaded, by: number): Assignment {
  const { values } = usual
  // A load that the study derives from a size is pinned, or it would grow with each size that is tried.
  const pinned = clients
    .flatMap((part) => ['rate', 'number', 'agents'].map((key) => `${part}.${key}`))
    .filter((name) => Object.hasOwn(study.content.derive ?? {}, name))
    .map((name) => [name, values[name]!] as const)
  const scalesParameters = load.isPermanent && by !== 1
  const loadParameters = scalesParameters ? clients.flatMap((part) => scaledParameterOf(usual, part) ?? []) : []
  const scaled = loadParameters.map((name) => [name, scaledValue(usual, name, by)] as const)
  const assignment = Object.fromEntries([...pinned, ...scaled])
  // A fault injects the load if the load is temporary, or if the part has no parameter to scale.
  const parts = load.of.filter((part) => !load.isPermanent || scaledParameterOf(usual, part) === undefined)
  if (parts.length === 0) return assignment
  const extra = load.isPermanent ? { by, at: 0 } : { by: by / load.by, at: load.at, for: load.until - load.at }
  const extraFaults = extra.by === 1 ? [] : [{ kind: 'load' as const, parts, ...extra }]
  return { ...assignment, faults: faultsValue(usual, [...load.faults, ...extraFaults]) }
}

/** How the planned load changes one part, in words. */
function scaledText({ usual, load }: Loaded, { values }: SingleRunStudy, part: string): string {
  const scale = scaledParameterOf(usual, part)
  const factor = load.of.includes(part) ? load.by : peakOf(load.faults, part)
  const by = toDigits(factor, 3)
  if (scale?.endsWith('.pace') === true) return `the arrival rate of ${part} is multiplied by ${by}`
  if (load.isPermanent && scale !== undefined) return `${scale} is ${values[scale]} in place of ${usual.values[scale]}`
  if (keyOf(part, 'closed-clients.number') in values)
    return `the think time of ${part} is divided by ${by}, and their number stays`
  return `the load of ${part} is multiplied by ${by}`
}

/** Gives each box of code `copies: 1` unless the study states a number, since a plan sizes a box by its copies. */
const withCopies = (system: Readonly<Record<string, unknown>>): object =>
  Object.fromEntries(
    Object.entries(system).map(([name, part]) => [name, isCodeBox(part) ? { copies: 1, ...(part as object) } : part]),
  )

/** Requests per second of all clients, each at its peak; undefined if some are closed-loop. */
function totalArrivalRate(
  { model, values, description }: SingleRunStudy,
  kinds: ReadonlyMap<string, PartKind>,
): number | undefined {
  const resolved = resolvedPoint(model, values)
  let sum = 0
  for (const [name, { part }] of Object.entries(model.system!.parts)) {
    const { suffers, flow, parameters } = kinds.get(part)!
    if (suffers?.includes('load') !== true) continue
    const partValues = Object.keys(parameters).map((key) => [key, resolved[`${name}.${key}`]] as const)
    const { begins: arrivalRate, pattern } = flow?.(Object.fromEntries(partValues)) ?? {}
    if (arrivalRate === undefined) return undefined
    const toPeak = pattern === undefined ? 1 : pattern.peak(description.horizon).rate / pattern.rate
    const copies = Number(values[`${name}.copies`] ?? 1)
    sum += arrivalRate * toPeak * copies
  }
  return sum
}
