import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { fewestValues, fitLaws, type Verdict } from '../../../analysis/fit/fit-laws.ts'
import { toJson } from '../../../analysis/json.ts'
import { planOf } from '../../../experiments/study/design/plan.ts'
import { type MeasuredCall, measureWork } from '../real/measure.ts'
import { checkHasCode, filesAreReal } from '../real/real-executor.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { settingOf, type SettingOptions } from '../../../cli/options/options.ts'
import { interruptible } from '../../../cli/terminal/interrupt.ts'
import { exitCodes, note, print, stop, warn } from '../../../cli/terminal/terminal.ts'
import { average } from '../../../analysis/statistics/moments.ts'
import { parseLaw, Simulation } from '../../../engine/index.ts'
import { scaledToLoad, type UnderLoad } from '../real/under-load.ts'
import { lawText } from '../../../cli/commands/fit/study-line.ts'
import { roundedPercent, toDigits } from '../../../models/framework/values/numbers.ts'

export interface MeasureCommandOptions extends SettingOptions {
  readonly calls: number
  readonly timeLimit: number
  readonly utilisation: number
  readonly samples?: string
  readonly json?: boolean
}

/** More requests than this tell no more of a distribution. */
const mostCalls = 100_000

/** The processor time per request of a box, which is a part of a system that runs the user's code. */
interface BoxWork extends RequestWork {
  /** YAML to paste into the box's entry in the study: `work`, and perhaps `workPerCall` and `byClass`. */
  readonly line: string
  readonly failed: number
  /** Absent if the times are those of single requests. */
  readonly underLoad?: UnderLoad | undefined
  /** Present where its requests have several classes. */
  readonly byClass?: Readonly<Record<string, RequestWork>>
}

/** Measures the boxes of a study, prints their laws and sets the exit code. */
export async function measureAndReport(file: string, options: MeasureCommandOptions): Promise<void> {
  const { calls, timeLimit, utilisation: load, samples } = options
  if (calls < fewestValues || calls > mostCalls)
    throw new Error(`--calls ${calls}: expected ${fewestValues} to ${mostCalls}.`)
  const study = await settingOf(file, { ...options, replications: 1 })
  checkHasCode(study.model, file)
  note(
    `Running the code for real, with one request at a time and then under load: up to ${time(3 * timeLimit)} for each box. ${filesAreReal}`,
  )
  const found = await interruptible((signal) =>
    measureWork(study.model, planOf(study).specs[0]!, { calls, timeLimit, load, signal }),
  )
  if (found === undefined) return stop('Stopped.')
  const { all, doubts } = scaledToLoad(found)
  const boxes = all
    .filter(([, { length }]) => length >= fewestValues)
    .map(([name, of, underLoad]) => [name, { ...boxWork(of), underLoad }] as const)
  if (options.json === true) print(toJson({ unit: 's', boxes: Object.fromEntries(boxes) }))
  else if (boxes.length > 0) print(boxes.map(([name, work]) => described(name, work)).join('\n\n'))
  for (const text of [...found.warnings, ...doubts]) warn(text)
  for (const [name, { failed, values }] of boxes)
    if (failed > 0) warn(`${failed} of the ${values} measured requests to ${name} failed; their times are included.`)
  for (const [name, { length }] of all) {
    if (length === 0) warn(`${name} gets no request by HTTP or as a call of a function, so it has no work to measure.`)
    else if (length < fewestValues)
      warn(`${name} got ${length} requests, and a fit needs ${fewestValues}: raise --time-limit or --calls.`)
  }
  for (const [name, of] of all) {
    const rare = [...Map.groupBy(of, (call) => call.class)].filter(([, { length }]) => length < fewestValues)
    if (rare.length > 0 && of.length >= fewestValues)
      warn(
        `${name} got too few requests of these classes to give them their own times: ${rare.map(([kind]) => kind || 'none').join(', ')}. Raise --calls.`,
      )
  }
  for (const name of found.cutShort)
    warn(`The time limit ended the warm-up of ${name} early, so its times may be too high. Raise --time-limit.`)
  if (boxes.length === 0) process.exitCode = exitCodes.incomplete
  if (samples === undefined) return
  const rows = all.flatMap(([name, of]) =>
    of.map((call) => `${name},${call.class},${(1000 * call.work).toPrecision(5)},${call.failed}\n`),
  )
  writeWholeFile(samples, `box,class,work (ms),failed\n${rows.join('')}`)
  note(`Samples: ${samples}`)
}

const time = (seconds: number): string => roundedQuantity(seconds, 's')

function boxWork(calls: readonly MeasuredCall[]): BoxWork {
  const whole = { ...requestWork(calls), failed: calls.filter(({ failed }) => failed).length }
  const keys = ({ inTurns, law }: RequestWork): string[] => {
    const laws =
      inTurns === undefined ? { work: law } : { work: inTurns.work.law, workPerCall: inTurns.workPerCall.law }
    return Object.entries(laws).map(([key, one]) => `${key}: ${one.includes('(') ? JSON.stringify(one) : one}`)
  }
  const line = keys(whole).join('\n')
  const groups = [...Map.groupBy(calls, (call) => call.class)]
  const classes = groups.filter(([name, { length }]) => name !== '' && length >= fewestValues)
  if (groups.length < 2 || classes.length === 0) return { line, ...whole }
  const laws = classes.map(([name, some]) => [name, requestWork(some)] as const)
  // A class whose time is not divided must not inherit the box's time for calls.
  const ownKeys = (work: RequestWork): string[] =>
    whole.inTurns !== undefined && work.inTurns === undefined ? [...keys(work), 'workPerCall: 0s'] : keys(work)
  const byClass = laws.map(([name, work]) => `${name}: { ${ownKeys(work).join(', ')} }`).join(', ')
  return { line: `${line}\nbyClass: { ${byClass} }`, ...whole, byClass: Object.fromEntries(laws) }
}

/** The processor time of whole requests. */
interface RequestWork extends WorkLaw {
  /** Where they call parts: the same time, divided into that before the first answer and that for each call. */
  readonly inTurns?: { readonly work: WorkLaw; readonly workPerCall: WorkLaw; readonly callsPerRequest: number }
}

export function requestWork(requests: readonly Pick<MeasuredCall, 'work' | 'turns' | 'calls'>[]): RequestWork {
  const whole = workLaw(Float64Array.from(requests, ({ work }) => work))
  const calls = requests.reduce((sum, one) => sum + one.calls, 0)
  const later = requests.flatMap(({ turns }) => turns.slice(1)).filter((turn) => turn > 0)
  if (Math.min(calls, later.length) < fewestValues) return whole
  const work = workLaw(Float64Array.from(requests, ({ turns }) => turns[0]!))
  // Several answers can come in one turn, and one in several: the sum is kept.
  const workPerCall = workLaw(Float64Array.from(later, (turn) => (turn * later.length) / calls))
  return { ...whole, inTurns: { work, workPerCall, callsPerRequest: calls / requests.length } }
}

function described(name: string, { line, values, mean, median, p99, verdict, inTurns, underLoad }: BoxWork): string {
  const head = `${name}: ${values} requests, processor time ${time(mean)} on average, median ${time(median)}, 99th percentile ${time(p99)}`
  const scope =
    underLoad === undefined
      ? ''
      : `\n\nMeasured at ${toDigits(underLoad.rate, 3)} requests per second, a utilisation of ${roundedPercent(underLoad.utilisation)}. The times are ${underLoad.factor.toFixed(2)} of those of single requests.`
  const lines = line.replaceAll(/^/gm, '  ')
  if (inTurns !== undefined) {
    const isRough = inTurns.work.verdict === 'none' || inTurns.workPerCall.verdict === 'none'
    const doubt = isRough ? ['No distribution fits closely; these are the nearest with the same means.'] : []
    return (
      [`${head}; ${Number(inTurns.callsPerRequest.toFixed(2))} calls per request`, lines, ...doubt].join('\n\n') + scope
    )
  }
  const doubt =
    'No distribution fits closely; this is the nearest with the same mean. For the measured values themselves, use --samples and empirical(...).'
  return [head, lines, ...(verdict === 'none' ? [doubt] : [])].join('\n\n') + scope
}

/** By how much the mean of a law may differ from the measured one, which decides the capacity of a box. */
const tolerance = 0.02

/** Measured processor times, s. */
interface WorkLaw {
  /** As studies write it. */
  readonly law: string
  readonly verdict: Verdict
  readonly values: number
  readonly mean: number
  readonly median: number
  readonly p99: number
}

/**
 * The best distribution among those that keep the mean of all values; the mean itself if there is none.
 * @param values at least ten, s
 */
export function workLaw(values: Float64Array): WorkLaw {
  const sorted = values.toSorted()
  const at = (share: number): number => sorted[Math.ceil(share * sorted.length) - 1]!
  const mean = average([...values])
  const figures = { values: values.length, mean, median: at(0.5), p99: at(0.99) }
  const constant = roundedQuantity(mean, 's', 4)
  if (sorted[0] === sorted.at(-1)) return { law: constant, verdict: 'fits', ...figures }
  const stream = new Simulation({ seed: 'fit' }).stream('samples')
  const make = (family: string, law: readonly number[]) => {
    const made = parseLaw(`${family}(${law.join(', ')})`, Number)
    return { mean: made.mean, variance: made.variance, draw: () => made.sample(stream) }
  }
  const fit = fitLaws(values, { mayCount: false, make })
  // A normal distribution would give negative times.
  const best = fit.candidates.find(
    ({ family, law }) => family.name !== 'normal' && Math.abs(make(family.name, law).mean / mean - 1) <= tolerance,
  )
  const verdict = best === fit.candidates[0] ? fit.verdict : 'none'
  return { law: best === undefined ? constant : lawText(best, fit.sample, 's'), verdict, ...figures }
}
