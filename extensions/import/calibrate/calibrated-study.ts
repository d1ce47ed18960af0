import { isMap, isScalar, parseDocument, stringify } from 'yaml'
import type { LogOptions } from '../../../experiments/inputs/measurements/logs/log-format.ts'
import type { Settings } from '../../../analysis/command-line.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import type { Study } from '../../../experiments/study/study.ts'
import type { Calibration } from './calibrate.ts'
import { windowAt } from './simulator.ts'
import { withContent } from './subject.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'

/** Simulated requests in a run of the chart, at a middle load. */
const requests = 5000
const evenLevels = 8

/** The calibrated values as people write them. */
export function writtenValues({ values, problem }: Calibration): Settings {
  const { parameters } = problem.subject.study.model
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, parameters[name]!.format(value)]))
}

/**
 * The keys of a study that draw the measured points over a sweep of the load.
 * @param measured paths from the study's folder
 */
function sweepOf({ problem: { subject, loads } }: Calibration, measured: readonly string[]): Record<string, unknown> {
  const high = loads.at(-1)!.level
  const low = loads[0]!.level < high ? loads[0]!.level : high / 2
  const even = Array.from({ length: evenLevels }, (_, i) => low + (i * (high - low)) / (evenLevels - 1))
  const levels = [...new Set(even.map((one) => (subject.isClosed ? Math.ceil(one) : toDigits(one, 3))))]
  const targets = loads.flatMap((load) => load.targets).filter(({ isTrivial }) => !isTrivial)
  const all = [...new Set(targets.map(({ metric }) => metric))]
  const usual = all.filter((name) => /(^|\.)(throughput|(mean|p50|p99)[A-Z]\w*)$/.test(name))
  const y = (usual.length > 1 ? usual : all).slice(0, 4)
  return {
    vary: { [subject.load]: levels },
    measured: measured.length === 1 ? measured[0] : measured,
    charts: [{ id: 'calibration', kind: 'line', x: subject.load, y }],
  }
}

/** The calibrated setting under a range of loads, with a chart of the measured points over its curves. */
export function comparisonStudy(found: Calibration, measured: readonly string[], logs?: LogOptions): Promise<Study> {
  const { subject, loads } = found.problem
  const { study } = subject
  const { calibrated } = found
  const windows = loads.slice(loads.length >> 1).map((load) => windowAt(subject, load, requests))
  const warmUp = largest(windows.map((one) => one.warmUp))
  const horizon = largest(windows.map((one) => one.horizon))
  const { [subject.load]: _load, ...fix } = { ...study.content.fix, ...writtenValues(found) }
  const run = { warmUp, horizon, replications: 8, seed: study.description.seed }
  const content = {
    ...study.content,
    fix,
    run,
    calibrated: subject.load === calibrated.load ? calibrated : undefined,
    ...sweepOf(found, measured),
    ...(logs && { logs }),
  }
  return withContent({ ...study, name: `${study.name}-calibration` }, content)
}

/**
 * The text of a study with the calibrated values in place of its own, and the key `calibrated`; comments and layout stay. A study that
 * varies nothing gets the sweep and the chart that compare it with the measurements.
 * @param set further values to write
 */
export function calibratedText(
  text: string,
  { content, model }: Study,
  found: Calibration,
  { set, measured, logs }: { set: Settings; measured: readonly string[]; logs?: LogOptions | undefined },
): string {
  const { load } = found.problem.subject
  const isField = (name: string): boolean => found.problem.subject.study.model.parameters[name]?.field !== undefined
  const values = Object.entries({ ...set, ...writtenValues(found) }).filter(
    ([name]) => (Object.hasOwn(model.parameters, name) || isField(name)) && !Object.hasOwn(content.vary ?? {}, name),
  )
  const written = values.reduce((before, [name, value]) => withValue(before, name, value, isField(name)), text)
  const document = parseDocument(written)
  const hasOtherLogs = content.logs !== undefined && JSON.stringify(content.logs) !== JSON.stringify(logs)
  if (
    content.calibrated !== undefined ||
    hasOtherLogs ||
    (isMap(document.contents) && document.contents.flow === true)
  ) {
    if (logs !== undefined) document.set('logs', logs)
    document.set('calibrated', found.calibrated)
    return document.toString({ lineWidth: 0 })
  }
  const isPlain = ['vary', 'derive', 'design', 'also', 'charts', 'claims', 'measure', 'measured'].every(
    (key) => !Object.hasOwn(content, key),
  )
  const sweeps = isPlain && Object.hasOwn(model.parameters, load) && !Object.hasOwn(content.fix ?? {}, load)
  const lines = (keys: object, indent = ''): string[] =>
    Object.entries(keys).map(([key, value]) => `${indent}${key}: ${inLine(value)}`)
  const keys = { ...(sweeps && sweepOf(found, measured)), ...(logs && !content.logs && { logs }) }
  const added = [...lines(keys), 'calibrated:', ...lines(found.calibrated, '  ')]
  return `${written.trimEnd()}\n${added.join('\n')}\n`
}

const inLine = (value: unknown): string =>
  stringify([value], { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 }).trim().slice(1, -1).trim()

/** A value goes where the study has it, or else into its part, or else under `fix`, where a field always goes. */
function withValue(text: string, name: string, written: string, isField: boolean): string {
  const document = parseDocument(text)
  const value = String(Number(written)) === written ? Number(written) : written
  const [part = '', ...rest] = name.split('.')
  const stated = [
    [part, ...rest],
    ['system', part, ...rest],
    ['system', part, 'endpoints', ...rest],
  ]
  const ofPart = stated.slice(document.hasIn(['system', part]) ? 1 : 0).find((path) => document.hasIn(path)) ?? [
    'system',
    part,
    ...(rest.length === 2 ? ['byClass'] : []),
    ...rest,
  ]
  // What has an anchor may be shared with other parts.
  const isOwn = (path: readonly string[]): boolean =>
    path.slice(0, -1).every((_, i) => {
      const node = document.getIn(path.slice(0, i + 1), true)
      return isMap(node) && node.anchor === undefined
    }) && (document.getIn(path, true) as { anchor?: string } | undefined)?.anchor === undefined
  const key = ['fix', 'derive'].find((one) => document.hasIn([one, name]))
  const path = key === undefined && !isField && rest.length > 0 && isOwn(ofPart) ? ofPart : [key ?? 'fix', name]
  const node = document.getIn(path, true)
  if (isScalar(node) && node.range && !node.type?.startsWith('BLOCK'))
    return text.slice(0, node.range[0]) + inLine(value) + text.slice(node.range[1])
  document.setIn(path, value)
  return document.toString({ lineWidth: 0 })
}
