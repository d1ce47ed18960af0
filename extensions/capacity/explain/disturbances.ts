import { largest } from '../../../models/framework/values/extremes.ts'
import { formatValue } from '../../../analysis/format.ts'
import { openWindows, type RandomStream, type Schedule, Simulation, streamLabels } from '../../../engine/index.ts'
import type { ArrivalPattern } from '../../../models/framework/parameters/arrivals/arrival-kinds.ts'
import { type PartFault, withCopiesNamed } from '../../../models/framework/parameters/faults/part-faults.ts'
import { isChanging } from '../../../models/framework/parameters/arrivals/population.ts'
import { writePick } from '../../../models/framework/parameters/faults/language.ts'
import { choosesHosts, isInert, type SiteFault } from '../../../models/framework/network/site-fault.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { firstOf, type Observed, type TimelineEntry } from './timeline.ts'
import { seedOptions } from '../../../models/framework/model/run.ts'
import { withFieldsApplied } from '../../../models/framework/model/resolve.ts'
import { percent, toDigits } from '../../../models/framework/values/numbers.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

/** A stretch of time, s; `until` is Infinity where it lasts to the end of the run. */
export interface Window {
  readonly from: number
  readonly until: number
}

/** More load than the run began with: steps, ramps and bursts. */
export interface Rise {
  readonly kind: 'rise'
  readonly parts: readonly [clients: string]
  /** The peak within the run. */
  readonly to: number
  readonly unit: '1/s' | 'clients'
}

/** A fault or a rise of load, and when it is in effect in one run. */
export interface Disturbance {
  readonly cause: PartFault | Rise
  readonly windows: readonly Window[]
  /** It comes and goes within its one window: too often to list, or for each copy at other times. */
  readonly isIntermittent: boolean
}

/** Windows that are listed one by one. */
const maxWindows = 60

/**
 * What disturbs one run of a system, in order of time. Random times are those of the run: each comes from a named stream of its own, so it
 * can be drawn again without the run.
 * @param rollouts those of its record
 */
export function disturbancesOf(model: Model, spec: RunSpec, rollouts?: Observed['rollouts']): Disturbance[] {
  const { parameters, horizon } = spec
  const newRun = (): Simulation => new Simulation(seedOptions(spec))
  const intensity = Number(parameters['intensity'] ?? 1)
  const faults = intensity === 0 ? [] : faultsAt(model, parameters)
  const labels = streamLabels(faults)
  const all = [
    ...faults.map((cause, i) => ({
      cause,
      windows:
        cause.kind === 'rollout'
          ? [windowOfRollout(cause, rollouts)]
          : isInert(cause)
            ? []
            : windowsOfFault(cause, labels[i]!, newRun(), intensity, horizon),
    })),
    ...Object.keys(model.system?.parts ?? {}).flatMap((part) => riseOf(part, model, spec, newRun)),
  ]
  return all
    .map(({ cause, windows }): Disturbance => {
      const listed = windows.length > maxWindows ? [{ from: windows[0]!.from, until: Infinity }] : windows
      return {
        cause,
        windows: listed
          .filter(({ from }) => from < horizon)
          .map(({ from, until }) => ({ from, until: until < horizon ? until : Infinity })),
        isIntermittent: windows.length > maxWindows || cause.kind === 'churn',
      }
    })
    .filter(({ windows }) => windows.length > 0)
    .toSorted((a, b) => a.windows[0]!.from - b.windows[0]!.from)
}

/** A rollout of several parts lasts until the last is done. */
function windowOfRollout({ parts, at = 0 }: PartFault, rollouts: Observed['rollouts'] = []): Window {
  const ends = parts.map((name) => rollouts.find(({ part, from }) => part === name && from === at)?.until ?? Infinity)
  return { from: at, until: largest(ends) }
}

/** Whether a fault strikes every part that is in its zones. */
function strikesWholeZones({ zones, parts }: PartFault, model: Model): boolean {
  const all = model.parameters['faults']!
  return (
    zones !== undefined &&
    (all.resolve(all.parse([{ kind: 'crash', zones }])) as PartFault[])[0]!.parts.every((part) => parts.includes(part))
  )
}

/** A rollout often fails requests too briefly for a symptom, so its line counts them. */
function rolloutText(fault: PartFault, model: Model, { series, horizon, rollouts }: Observed): string {
  const { from, until } = windowOfRollout(fault, rollouts)
  const successes = Object.keys(model.signs ?? {}).flatMap((metric) =>
    model.metrics[metric]!.kind === 'success' ? [series[metric]!] : [],
  )
  const failing = (successes[0] ?? []).filter(
    (_, i, { length }) =>
      (i + 1) * horizon > from * length &&
      i * horizon <= until * length &&
      successes.some((values) => (values[i] ?? 1) < 1),
  )
  const end = until === Infinity ? 'not finished by the end' : `until ${formatValue(until, 's', 3)}`
  return `rollout of ${firstOf(fault.parts)}, ${end}${failing.length > 0 ? `; requests fail in ${failing.length} of its intervals` : ''}`
}

function windowsOfFault(fault: PartFault, label: string, sim: Simulation, intensity: number, end: number): Window[] {
  const { at = 0 } = fault
  if (fault.kind === 'churn') return [{ from: at, until: at + (fault.for ?? Infinity) }]
  const windows: { from: number; until: number }[] = []
  const effect = {
    begin: () => void (windows.push({ from: sim.now, until: Infinity }) > maxWindows && sim.stop()),
    end: () => void (windows.at(-1)!.until = sim.now),
  }
  openWindows(sim, effect, fault, { at, intensity, stream: sim.stream(`faults.${label}`) })
  sim.run(end)
  return windows
}

function riseOf(part: string, model: Model, { parameters, horizon }: RunSpec, newRun: () => Simulation) {
  const resolved = (name: string): unknown => model.parameters[name]?.resolve(parameters[name]!)
  const number = resolved(keyOf(part, 'closed-clients.number'))
  const rate = resolved(keyOf(part, 'open-clients.rate')) as Partial<ArrivalPattern> | undefined
  const schedule = isChanging(number) ? number.clients : rate?.rates
  // Only a replayed log has an end. Its rate always fluctuates, so no rise is reported.
  if (schedule === undefined || (rate?.end ?? Infinity) < Infinity) return []
  const changes = changesOf(schedule, horizon, rate?.isDrawn ? newRun().stream(`${part}.arrivals.bursts`) : undefined)
  const first = changes[0]![1]
  const windows: { from: number; until: number }[] = []
  for (const [time, level] of changes) {
    const isRaised = windows.at(-1)?.until === Infinity
    if (level > first && !isRaised) windows.push({ from: time, until: Infinity })
    else if (level <= first && isRaised) windows.at(-1)!.until = time
  }
  const to = largest(changes.map(([, level]) => level)) * Number(parameters[keyOf(part, 'open-clients.pace')] ?? 1)
  const cause: Rise = { kind: 'rise', parts: [part], to, unit: isChanging(number) ? 'clients' : '1/s' }
  return [{ cause, windows }]
}

/**
 * The levels of a run, each with its start.
 * @param turns draws how long each lasts, where the schedule has only the means
 */
function changesOf({ changes, period }: Schedule, horizon: number, turns?: RandomStream): [number, number][] {
  const found: [number, number][] = []
  let time = 0
  for (let i = 0; time < horizon && i <= changes.length * (maxWindows + 1); i++) {
    const [from, level] = changes[i % changes.length]!
    found.push([time, level])
    const length = (changes[(i % changes.length) + 1]?.[0] ?? period) - from
    time += turns?.exponential(length) ?? length
  }
  return found
}

/** The faults of a system at one design point. */
function faultsAt(model: Model, values: ParameterValues): readonly PartFault[] {
  const parameter = model.parameters['faults']
  if (parameter === undefined || model.system?.faults === undefined) return []
  return (parameter.resolve(withFieldsApplied(model, values)['faults']!) as readonly PartFault[]).map(withCopiesNamed)
}

/** Faults that come at a known time, once. */
export function faultEntries(model: Model, values: ParameterValues, run?: Observed): TimelineEntry[] {
  const intensity = Number(values['intensity'] ?? 1)
  return (intensity === 0 ? [] : faultsAt(model, values)).flatMap((fault) => {
    if (fault.kind === 'churn' || fault.every !== undefined || isInert(fault)) return []
    const { at: time = 0, zones, parts, pick } = fault
    if (fault.kind === 'rollout')
      return run && time < run.horizon ? [{ time, text: rolloutText(fault, model, run) }] : []
    const copies = `${pick === undefined ? 'all' : writePick(pick)} of the copies${strikesWholeZones(fault, model) ? '' : ` of ${firstOf(parts)}`}`
    const named = `${pick === undefined ? '' : `${writePick(pick)} of `}${parts.join(', ')}`
    const struck = zones === undefined ? named : `${copies} in zone ${zones.join(' and ')}`
    const by = 'by' in fault ? ` by ${String(fault.by)}` : ''
    const share =
      'share' in fault && fault.share !== undefined ? `, ${percent(Number(fault.share), 3)} of the calls` : ''
    const duration = typeof fault.for === 'number' ? toDigits(fault.for * intensity, 12) : fault.for
    const lasts = duration === undefined ? '' : `, for ${String(duration)} s`
    return [{ time, text: `fault: ${fault.kind} ${struck}${by}${share}${lasts}` }]
  })
}

/** Faults of a model's network that come at a known time, once. */
export function networkFaultEntries(model: Model, values: ParameterValues): TimelineEntry[] {
  const list = withFieldsApplied(model, values)['network.faults']!
  const faults = (model.parameters['network.faults']?.resolve(list) ?? []) as readonly SiteFault[]
  return faults.flatMap((fault) => {
    const { kind, at: time = 0, role, hosts, where, pick, sites, groups, between, from, to } = fault
    if (kind === 'churn' || fault.every !== undefined || isInert(fault)) return []
    const chosen = `${role ?? 'hosts'}${Array.isArray(hosts) ? `[${hosts.join(', ')}]` : ''}`
    const words = [
      `fault: ${kind}`,
      choosesHosts(fault) && `of ${pick === undefined ? '' : `${writePick(pick)} of `}${chosen}`,
      where && `where ${where}`,
      groups && `between ${groups.map((group) => (group === 'rest' ? 'the rest' : firstOf(group))).join(' and ')}`,
      between && `between ${between.join(' and ')}`,
      sites && `at ${firstOf(sites)}`,
      from && `from ${firstOf(from)}`,
      to && `to ${firstOf(to)}`,
    ]
    const lasts = typeof fault.for === 'number' ? `, for ${formatValue(fault.for, 's', 3)}` : ''
    return [{ time, text: words.filter(Boolean).join(' ') + lasts }]
  })
}
