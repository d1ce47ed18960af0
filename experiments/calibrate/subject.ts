import { dirname } from 'node:path'
import type { Settings } from '../../analysis/command-line.ts'
import { list } from '../../analysis/methods/words.ts'
import { median } from '../../analysis/statistics/sample-quantile.ts'
import { roundedQuantity } from '../../models/contract/quantity.ts'
import { didYouMean } from '../../models/contract/suggest.ts'
import type { MeasuredLoad } from '../measurements/measured-load.ts'
import { onDisk } from '../study/files/library.ts'
import { readStudy, type Study } from '../study/study.ts'
import { withSettings } from '../study/with-settings.ts'

/** What is calibrated: one setting of a study, and how measured loads are put on it. */
export interface Subject {
  /** Without factors and faults, and with clients of the measured kind. */
  readonly study: Study
  /** Whether a load is a number of clients, and not a rate. */
  readonly isClosed: boolean
  /** The parameter that a load sets. */
  readonly load: string
  /** What stands before the metrics of the clients: `clients.`; empty in a model. */
  readonly prefix: string
  readonly notes: readonly string[]
}

export interface SubjectOptions {
  /** The parameter that a load sets, where it is not evident. */
  readonly load?: string | undefined
  readonly set?: Settings
  readonly seed?: string | undefined
}

type Part = Readonly<Record<string, unknown>>

/** Keys that only one kind of clients has. */
const keysOfKind = { 'open-clients': ['rate', 'pace'], 'closed-clients': ['number', 'think', 'starts'] } as const

/** @throws when the loads are of both kinds, or it is unclear which parameter they set */
export async function subjectOf(
  given: Study,
  loads: readonly MeasuredLoad[],
  options: SubjectOptions,
): Promise<Subject> {
  const isClosed = areClosed(loads)
  const { title, model, system, fix = {}, faults, run = {} } = given.content
  const notes: string[] = []
  if (faults !== undefined && faults !== 'none') notes.push("The study's faults are left out of the calibration.")
  const clients = system === undefined ? undefined : clientsOf(given, options.load)
  const kind = isClosed ? 'closed-clients' : 'open-clients'
  const part = clients === undefined ? undefined : (system![clients] as Part)
  const isOther = part !== undefined && part['part'] !== kind
  const dropped: readonly string[] = isOther ? keysOfKind[isClosed ? 'open-clients' : 'closed-clients'] : []
  const think = isOther && isClosed ? { think: thinkTime(loads) } : {}
  if (isOther)
    notes.push(
      `The measured load is ${isClosed ? 'a number of clients' : 'a rate'}, so ${clients} is simulated as ${kind}${think.think === undefined ? '' : ` with think: ${think.think}`}.`,
    )
  const parts = isOther ? { ...system, [clients!]: { ...without(part, dropped), part: kind, ...think } } : system
  const content = {
    title,
    ...(system === undefined ? { model } : { system: parts }),
    fix: without(fix, ['faults', 'intensity', ...dropped.map((key) => `${clients}.${key}`)]),
    run: {
      warmUp: given.description.warmUp,
      ...(run.horizon !== undefined && { horizon: run.horizon }),
      seed: options.seed ?? given.description.seed,
    },
  }
  const study = await withContent(given, content, options.set)
  const load = clients === undefined ? loadOf(study, isClosed, options.load) : `${clients}.${keysOfKind[kind][0]}`
  const unvaried = Object.keys({ ...given.content.vary, ...given.content.derive })
    .filter((name) => name !== load && Object.hasOwn(study.points[0]!, name) && options.set?.[name] === undefined)
    .map((name) => `${name}=${study.model.parameters[name]!.format(study.points[0]![name]!)}`)
  if (unvaried.length > 0)
    notes.push(`The calibration is of one setting, with ${list(unvaried)}: use --set if another was measured.`)
  return { study, isClosed, load, prefix: clients === undefined ? '' : `${clients}.`, notes }
}

/** The same file with other content: what is wrong is still shown at its place. */
export function withContent({ name, file, source }: Study, content: unknown, set: Settings = {}): Promise<Study> {
  const changed = { file, content, error: source.error.bind(source), place: source.place.bind(source) }
  return readStudy(name, withSettings(changed, set), onDisk(dirname(file)))
}

const without = (map: Part, keys: readonly string[]): Part =>
  Object.fromEntries(Object.entries(map).filter(([key]) => !keys.includes(key)))

function areClosed(loads: readonly MeasuredLoad[]): boolean {
  const closed = loads.find(({ clients }) => clients !== undefined)
  const open = loads.find(({ clients }) => clients === undefined)
  if (closed === undefined || open === undefined) return open === undefined
  throw new Error(
    `${closed.place} has a number of clients as its load, and ${open.place} has a rate: calibrate with one kind of load at a time.`,
  )
}

/** The part that stands for the load generator. */
function clientsOf({ file, model }: Study, load: string | undefined): string {
  const { parts } = model.system!
  const all = Object.keys(parts).filter((name) => Object.hasOwn(keysOfKind, parts[name]!.part))
  if (all.length === 0) throw new Error(`${file} has no open-clients or closed-clients to put the measured load on.`)
  const named = load === undefined ? all : all.filter((name) => name === load.split('.')[0])
  if (named.length !== 1)
    throw new Error(`${file} has the clients ${list(all)}. Say which were measured: --load ${all[0]}`)
  const [name] = named as [string]
  if ((parts[name]!.copies ?? 1) === 1) return name
  throw new Error(`${file}: ${name} has copies, and the measured load is that of all clients: remove its "copies".`)
}

function loadOf({ model }: Study, isClosed: boolean, load: string | undefined): string {
  const numbers = Object.keys(model.parameters).filter((name) => {
    const { kind, unit } = model.parameters[name]!
    return isClosed ? kind === 'integer' : kind === 'real' && unit === '1/s'
  })
  const wanted = load === undefined ? (isClosed ? ['clients'] : ['arrivalRate', 'rate']) : [load]
  const found = wanted.find((name) => numbers.includes(name))
  if (found !== undefined) return found
  const what = isClosed ? 'a number of clients' : 'a rate'
  if (numbers.length === 0) throw new Error(`The measured load is ${what}, and ${model.name} has no such parameter.`)
  throw new Error(
    `The measured load is ${what}. Name its parameter with --load, one of: ${numbers.join(', ')}.${load === undefined ? '' : didYouMean(load, numbers)}`,
  )
}

/** The think time by Little's law, clients = throughput × (latency + think). A small remainder is the noise of the measurement. */
function thinkTime(loads: readonly MeasuredLoad[]): string {
  const times = loads.flatMap(({ clients, metrics: { throughput, success, meanLatency, p50Latency } }) => {
    const latency = (meanLatency ?? p50Latency)?.value
    if (!throughput?.value || latency === undefined) return []
    const cycle = (clients! * (success?.value ?? 1)) / throughput.value
    return cycle - latency > (meanLatency === undefined ? 0.5 : 0.1) * cycle ? cycle - latency : 0
  })
  const time = times.length === 0 ? 0 : median(times)
  return time === 0 ? '0s' : `exponential(${roundedQuantity(time, 's')})`
}
