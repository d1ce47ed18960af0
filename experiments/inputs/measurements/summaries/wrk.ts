import { parseQuantity } from '../../../../models/contract/values/quantity.ts'
import { MeasurementError, type Measurements } from '../measured-load.ts'
import { loadOfRun, notesOfFailures, type RunSummary } from './run-summary.ts'

const beginning = /(\d+) threads and (\d+) connections/g
const time = String.raw`([\d.]+)(us|ms|s|m|h)\b`

const secondsOf = (number?: string, unit?: string): number =>
  number === undefined ? NaN : parseQuantity(`${number}${unit === 'm' ? 'min' : unit}`, 's')

/** What wrk and wrk2 print, of any number of runs; undefined for other text. */
export function readWrk(path: string, text: string): Measurements | undefined {
  const starts = [...text.matchAll(beginning)]
  if (starts.length === 0) return undefined
  const notes: string[] = []
  const isWrk2 = (run: string): boolean => /Thread calibration|HdrHistogram/.test(run)
  const loads = starts.flatMap(({ index, 2: connections }, i) => {
    const place = `${path}:${text.slice(0, index).split('\n').length}`
    const run = text.slice(index, starts[i + 1]?.index)
    const summary = summaryOf(run)
    if (summary === undefined) {
      notes.push(`${place}: this run did not finish and is left out.`)
      return []
    }
    // The rate is not printed, but the command may stand above its output.
    const above = text.slice(starts[i - 1]?.index ?? 0, index)
    const [, asked, prefix] = [...above.matchAll(/\s(?:-R ?|--rate[ =])(\d+)([kM]?)\b/g)].at(-1) ?? []
    const achieved = summary.requests / summary.duration
    if (isWrk2(run) && asked === undefined)
      notes.push(
        `${path}: wrk2 does not print its rate, so the achieved rate is used; put the command above each run to give -R.`,
      )
    const rate = asked === undefined ? achieved : parseQuantity(`${asked}${prefix}/s`, '1/s')
    const load = isWrk2(run) || asked !== undefined ? { rate } : { clients: Number(connections) }
    if (/timeout [1-9]/.test(run)) notes.push(`${place}: requests timed out, and the latencies of wrk leave them out.`)
    return loadOfRun({ ...summary, place, load })
  })
  if (loads.length === 0)
    throw new MeasurementError(path, 'no run of wrk has its line "... requests in ..."; save the whole output')
  return { format: isWrk2(text) ? 'wrk2 output' : 'wrk output', loads, notes: [...notes, ...notesOfFailures(loads)] }
}

function summaryOf(run: string): Omit<RunSummary, 'place' | 'load'> | undefined {
  const [, count, length, unit] = new RegExp(String.raw`(\d+) requests in ${time}`).exec(run) ?? []
  if (count === undefined) return undefined
  const numberAt = (form: RegExp): number => Number(form.exec(run)?.[1] ?? 0)
  // A length such as 1.00m has fewer digits than the rate.
  const perSecond = numberAt(/Requests\/sec:\s*([\d.]+)/)
  const unanswered = numberAt(/Socket errors:.* read (\d+)/) + numberAt(/Socket errors:.* write (\d+)/)
  const [, mean, meanUnit] = new RegExp(String.raw`Latency\s+${time}`).exec(run) ?? []
  // With -U, wrk2 goes on with latencies that are not corrected for coordinated omission.
  const rows = run.split('Uncorrected Latency')[0]!.matchAll(new RegExp(String.raw`^\s*([\d.]+)%\s+${time}`, 'gm'))
  return {
    duration: perSecond > 0 ? Number(count) / perSecond : secondsOf(length, unit),
    requests: Number(count) + unanswered,
    failed: unanswered + numberAt(/Non-2xx or 3xx responses:\s*(\d+)/),
    mean: secondsOf(mean, meanUnit),
    percentiles: Array.from(rows, ([, percent, value, its]) => [Number(percent), secondsOf(value, its)]),
  }
}
