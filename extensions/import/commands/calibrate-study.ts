import { moreNames, type ThreadOptions } from '../../../cli/options/options.ts'
import { basename, dirname, join, relative } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { pathsOfChart } from '../../../analysis/manifest.ts'
import { checkResults } from '../../../analysis/write-guard.ts'
import { commandLine } from '../../../analysis/command-line.ts'
import { displayUnit, formatValue } from '../../../analysis/format.ts'
import { calibrate, type Calibration, type Comparison, errorOf } from '../calibrate/calibrate.ts'
import { calibratedText, comparisonStudy, writtenValues } from '../calibrate/calibrated-study.ts'
import { starterOf } from '../calibrate/starter.ts'
import { loadMeasurements } from '../../../experiments/inputs/measurements/files/load-measurements.ts'
import { unitQuestion } from '../../../experiments/inputs/measurements/logs/latency-unit.ts'
import type { LogOptions } from '../../../experiments/inputs/measurements/logs/log-format.ts'
import type { MeasuredLoad, Measurements } from '../../../experiments/inputs/measurements/measured-load.ts'
import { copyInputs } from '../../../experiments/study/files/copy-inputs.ts'
import { readTextFile } from '../../../experiments/study/files/library.ts'
import { loadWholeStudy, parseStudy } from '../../../experiments/study/files/load-study.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { sweep, type SweepOptions } from '../../../experiments/run/sweep/sweep.ts'
import { assignments } from '../../../cli/options/assignments.ts'
import { chosenExecutor } from '../../../cli/options/chosen-executor.ts'
import { interruption } from '../../../cli/terminal/interrupt.ts'
import { givenCommand } from '../../../cli/terminal/shell.ts'
import { exitCodes, note, print, stop, warn } from '../../../cli/terminal/terminal.ts'
import { many } from '../../../analysis/words.ts'
import { type Estimate, loadText } from '../calibrate/intervals.ts'
import { noCapacityText } from '../../../experiments/study/calibrated.ts'
import { right, table } from '../../../cli/terminal/table.ts'
import { percent } from '../../../models/framework/values/numbers.ts'
import { onlyDesignOf } from '../../../experiments/study/resolved.ts'

export interface CalibrateOptions extends ThreadOptions, LogOptions {
  readonly measured: readonly string[]
  readonly unknown?: readonly string[]
  readonly servers?: number
  readonly vary?: string
  readonly set: readonly string[]
  readonly out?: string
  readonly results?: string
  readonly chart?: boolean
  readonly requests?: number
  readonly seed?: string
  readonly json?: boolean
}

/** The user's study, or the one that is made in its absence. */
interface Given {
  readonly study: Study
  readonly text: string
  readonly unknowns: readonly string[]
  readonly loads: readonly MeasuredLoad[]
  /** The files that the study reads. */
  readonly files: readonly string[]
  /** Only in a starter study: a latency objective for the `meanwhile plan` command that is proposed at the end. */
  readonly objective?: string
}

const isYaml = (file: string): boolean => /\.ya?ml$/i.test(file)
const fewestRequests = 2000
const mostRequests = 100_000_000

/**
 * `meanwhile calibrate`: fits the unknown parameters of a study to measurements of a real system, and prints them with
 * the model's errors. Without `name`, it makes a starter study from the measurements.
 */
export async function calibrateStudy(name: string | undefined, options: CalibrateOptions): Promise<void> {
  const { out, vary: load, seed, requests } = options
  checkOptions(name, options)
  const set = assignments(options.set)
  const read = new Set<string>()
  const refusal = `${name} has variants, and measurements belong to one system. Calibrate a study of that system, then add the variants.`
  const study = name === undefined ? undefined : onlyDesignOf(await loadWholeStudy(name, {}, read), refusal)
  const logs = logsOf(study, options)
  const measurements = loadMeasurements(options.measured, '.', logs)
  requireRequestTimes(measurements, options.measured)
  measurements.notes.forEach((text) => note(text))
  const given =
    study === undefined ? await starter(measurements, options) : own(study, [...read], measurements, options)
  const { limits } = given.study.rules
  const executor = await chosenExecutor(Infinity, { ...options, limits, expectsOverload: true })
  const results = options.results ?? join('results', `${given.study.name}-calibration`)
  if (options.chart !== false) checkResults(results, pathsOfChart('calibration'))
  const { signal, forget } = interruption()
  try {
    const running = { executor, signal, folder: join(results, '.search'), notice: note }
    const found = await calibrate(given.study, given.loads, {
      unknowns: given.unknowns,
      load,
      set,
      seed,
      requests,
      ...running,
    })
    found.notes.forEach((text) => note(text))
    print(options.json === true ? calibrationJson(found) : calibrationText(found, name === undefined))
    found.warnings.forEach(warn)
    if (found.calibrated.fit !== 'fits') process.exitCode = exitCodes.incomplete
    if (out !== undefined) write(out, given, found, options, logs)
    if (options.chart !== false)
      await draw(found, options.measured, logs, { out: results, executor, signal, command: givenCommand() })
    signal.throwIfAborted()
    if (given.objective !== undefined) proposePlan(found, given.objective, out)
  } catch (problem) {
    if (!signal.aborted) throw problem
    stop(`The finished runs are saved in ${results}; run the same command to resume.`)
  } finally {
    forget()
    await executor.close?.()
  }
}

/** A plan for more load rests on the capacity, so it is proposed only where a model that fits has seen it. */
function proposePlan(
  { calibrated: { fit, showsCapacity, range } }: Calibration,
  objective: string,
  out?: string,
): void {
  if (fit !== 'fits' || !showsCapacity) return
  const plan = commandLine(['meanwhile', 'plan', out ?? 'shop.yaml', '--load', '2x', '--until', objective])
  const next = out === undefined ? 'Add --out shop.yaml to keep the study. Then' : 'Next'
  note(`\n${next}, for twice the load (an extrapolation, since the measurements end at ${range[1]}):\n  ${plan}`)
}

function checkOptions(name: string | undefined, { measured, unknown, servers, out, requests }: CalibrateOptions): void {
  const study = [...measured, ...(unknown ?? [])].find(isYaml)
  if (study !== undefined)
    throw new Error(
      `Give the study before the options: ${commandLine(['meanwhile', 'calibrate', study])} --measured ...`,
    )
  if (requests !== undefined && (requests < fewestRequests || requests > mostRequests))
    throw new Error(`--requests ${requests}: expected ${fewestRequests} to ${mostRequests}.`)
  if (name === undefined && unknown !== undefined)
    throw new Error('--unknown names parameters of a study: meanwhile calibrate shop.yaml --measured ... --unknown ...')
  if (name !== undefined && servers !== undefined)
    throw new Error(`--servers is for use without a study. With one, name the part: --set web.servers=${servers}`)
  if (out === undefined) return
  if (!isYaml(out)) throw new Error(`--out ${out}: expected the name of a study file, such as calibrated.yaml.`)
}

/** How to read logs. `--pattern` and `--unit` override the key `logs` of the study. */
function logsOf(study: Study | undefined, { pattern, unit }: LogOptions): LogOptions | undefined {
  const logs = { ...study?.content.logs, ...(pattern && { pattern }), ...(unit && { unit }) }
  return Object.keys(logs).length > 0 ? logs : undefined
}

function requireRequestTimes({ requests, format, notes }: Measurements, [file]: readonly string[]): void {
  if (requests === undefined || requests.latencies !== undefined) return
  const question = unitQuestion(notes)
  if (question !== undefined) throw new Error(question)
  const nginx = `For nginx, put this into its http block:
  log_format timed '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent" rt=$request_time';
  access_log /var/log/nginx/access.log timed;
For Apache, add %D to the end of its LogFormat.
If the time is already one of several numbers in a line, choose it with --pattern.`
  const advice = /log/i.test(format) ? ` Log them, reload the server, and collect a busy period. ${nginx}` : ''
  throw new Error(`${file} has no request times, which a calibration needs.${advice}`)
}

async function starter({ loads }: Measurements, { servers, out = 'shop.yaml' }: CalibrateOptions): Promise<Given> {
  const made = starterOf(loads, servers)
  const study = await parseStudy({ name: basename(out).replace(/\.\w+$/, ''), file: basename(out) }, made.text)
  return { ...made, text: made.text + made.run, study, files: [] }
}

function own(study: Study, files: string[], { loads }: Measurements, { unknown = [], out }: CalibrateOptions): Given {
  const unknowns = unknown.flatMap((names) => moreNames(names))
  if (unknowns.length === 0)
    throw new Error(`Name the parameters to find with --unknown, such as web.work,database.servers.`)
  if (out !== undefined && !isYaml(study.file))
    throw new Error(`--out needs a study in YAML, and ${study.file} is a module. Leave it out, and copy the values.`)
  const isVaried = (one: string): boolean =>
    Object.keys(study.content.vary ?? {}).some((name) => one === name || one.startsWith(`${name}.`))
  const varied = unknowns.find(isVaried)
  if (out !== undefined && varied !== undefined)
    warn(
      `${out} will lack the calibrated value of ${varied}, because ${study.file} varies it. To have it, take it out of "vary".`,
    )
  return { study, text: readTextFile(study.file, 'study '), unknowns, loads, files }
}

const from = (study: string, files: readonly string[]): string[] => files.map((file) => relative(dirname(study), file))

function write(
  out: string,
  { text, study, files }: Given,
  found: Calibration,
  options: CalibrateOptions,
  logs?: LogOptions,
): void {
  const further = { set: assignments(options.set), measured: from(out, options.measured), logs }
  writeWholeFile(out, calibratedText(text, study, found, further))
  const missing = copyInputs(study.file, files, dirname(out))
  if (missing.length > 0) warn(`${out} reads ${missing.join(', ')}, which could not be copied to its folder.`)
  note(`Study: ${out}`)
}

/** The values are printed by now, so a chart that cannot be drawn is only a warning. */
async function draw(
  found: Calibration,
  measured: readonly string[],
  logs: LogOptions | undefined,
  options: SweepOptions,
): Promise<void> {
  try {
    const study = await comparisonStudy(found, from(found.problem.subject.study.file, measured), logs)
    const { complete, out } = await sweep(study, options)
    if (complete) note(`Chart: ${join(out, 'charts', 'calibration.svg')}`)
  } catch (problem) {
    warn(`There is no chart: ${(problem as Error).message}`)
  }
}

/** @param isStarter whether the study was made for the measurements */
function calibrationText(found: Calibration, isStarter: boolean): string {
  const { calibrated, undetermined } = found
  const isVague = undetermined.some(({ unknowns }) => unknowns.includes('web.servers'))
  const doubts = undetermined.map(({ text }) => text)
  if (isStarter && isVague) doubts.push('If you know the number of workers or threads, add --servers N.')
  const first = [`${verdicts[calibrated.fit]} ${headline(found)}`]
  if (!calibrated.showsCapacity) first.push(noCapacityText(calibrated, 'higher loads or fewer servers'))
  return [first.join('\n'), estimatesTable(found), ...doubts, comparisonTable(found)].join('\n\n')
}

const verdicts = {
  fits: 'The model fits.',
  'does not fit': 'The model does not fit.',
  undecided: 'It is undecided whether the model fits.',
}

function headline({ leftOut, problem: { subject } }: Calibration): string {
  if (leftOut === undefined)
    return 'Only one load was measured, so the model could not be checked at another: measure at several loads.'
  const { meanError, worst } = leftOut
  const at = `${worst.metric} at ${loadText(subject, worst.load)}`
  if (meanError === Infinity) return `Error at loads left out of the fit: unknown, because there is no value of ${at}.`
  return `Error at loads left out of the fit: ${percent(meanError, 2)} on average, at worst ${signed(errorOf(worst, worst.predicted!))} (${at}).`
}

function estimatesTable(found: Calibration): string {
  const written = writtenValues(found)
  const rows = found.estimates.map((estimate, i) => {
    const { kind, parameter } = found.problem.unknowns[i]!
    const shown = (value: number): string => formatValue(value, kind === 'integer' ? '' : estimate.unit, 3)
    const law = kind === 'mean' || kind === 'cv' ? written[parameter]! : ''
    return [estimate.name, shown(estimate.start), shown(estimate.value), intervalText(estimate, shown), law]
  })
  const law = rows.some((row) => row[4] !== '') ? 'distribution' : ''
  return table(['unknown', right('start'), right('found'), '95 % interval', law], rows)
}

function intervalText({ low, high }: Estimate, shown: (value: number) => string): string {
  if (low === null) return high === null ? 'not determined' : `at most ${shown(high)}`
  if (high === null) return `at least ${shown(low)}`
  return low === high ? `exactly ${shown(low)}` : `${shown(low)} to ${shown(high)}`
}

function comparisonTable({ comparisons, leftOut, problem: { subject, loads }, runs, reused }: Calibration): string {
  const metrics = [...new Set(comparisons.map(({ metric }) => metric))]
  const cell = (one: Comparison | undefined): string =>
    one === undefined
      ? '-'
      : `${formatValue(one.measured, displayUnit(subject.study.model.metrics[one.metric] ?? { unit: one.unit }), 3)} ${signed(errorOf(one, one.predicted ?? one.simulated)).padStart(7)}`
  const rows = [...Map.groupBy(comparisons, ({ load, place }) => `${load} ${place}`).values()].map((group) => [
    loadText(subject, group[0]!.load),
    ...metrics.map((name) => cell(group.find(({ metric }) => metric === name))),
  ])
  const heads = metrics.map((name) => right(name.startsWith(subject.prefix) ? name.slice(subject.prefix.length) : name))
  const what = leftOut === undefined ? 'the error of the fit' : 'the error of a fit to the other loads'
  const earlier = reused === 0 ? '' : `, ${reused} of them reused`
  return `Measured values, each with ${what} (${many(loads.length, 'load')}, ${runs} runs${earlier}):\n${table([right('load'), ...heads], rows)}`
}

function signed(error: number): string {
  if (!Number.isFinite(error)) return 'n/a'
  return `${error < 0 ? '-' : '+'}${Math.abs(100 * error).toFixed(Math.abs(error) < 0.0995 ? 1 : 0)} %`
}

/** Numbers are in base units; one that does not exist is null. `calibrated` and `values` are as in a study. */
function calibrationJson(found: Calibration): string {
  const { leftOut = null, estimates, undetermined, comparisons, calibrated, warnings, notes, runs, reused } = found
  const { load } = found.problem.subject
  const values = writtenValues(found)
  const all = { calibrated, leftOut, estimates, values, undetermined, load, comparisons, warnings, notes, runs, reused }
  return JSON.stringify(all, undefined, 2)
}
