import { objectOf } from '../logs/lines.ts'
import { MeasurementError, type Measurements } from '../measured-load.ts'
import { loadOfRun, notesOfFailures, type RunSummary } from './run-summary.ts'

type Json = Readonly<Record<string, unknown>>
/** Reads the result of one tool; undefined for that of another. */
type Tool = (result: Json, place: string, notes: string[]) => RunSummary | undefined

const objectAt = (value: unknown): Json => (typeof value === 'object' && value !== null ? (value as Json) : {})
const numberAt = (value: unknown): number => (typeof value === 'number' ? value : NaN)

/** The percentiles among keys such as `p99`, `p99_9`, `p(95)` and `med`. @param perSecond units of the values in a second */
function percentilesOf(values: Json, perSecond: number): RunSummary['percentiles'] {
  return Object.entries(values).map(([key, value]) => [
    key === 'med' ? 50 : Number(/^p\(?([\d._]+)\)?$/.exec(key)?.[1]!.replace('_', '.')),
    numberAt(value) / perSecond,
  ])
}

const autocannon: Tool = (result, place, notes) => {
  if (!('connections' in result && 'latency' in result && 'requests' in result)) return undefined
  const latency = objectAt(result.latency)
  const answered = numberAt(objectAt(result.requests).total)
  const [duration, errors] = [numberAt(result.duration), numberAt(result.errors) || 0]
  const clients = numberAt(result.connections) * (numberAt(result.pipelining) || 1)
  const mean = numberAt(latency.mean ?? latency.average) / 1000
  // At a given rate it adds latencies of its own to correct for coordinated omission, or else its connections are often idle.
  const isCorrected = numberAt(latency.totalCount) > 1.05 * answered + clients
  const isPaced = isCorrected || (mean > 0.005 && (answered / duration) * mean < 0.6 * clients)
  if (isPaced)
    notes.push(`${place}: autocannon seems to have run at a fixed rate, which it sends in a burst each second.`)
  if (isCorrected)
    notes.push(`${place}: its latencies include estimated ones; measure with --ignoreCoordinatedOmission.`)
  if (mean < 0.005) notes.push(`${place}: autocannon records whole milliseconds, which is coarse for these latencies.`)
  return {
    place,
    load: isPaced ? { rate: (answered + errors) / duration } : { clients },
    duration,
    requests: answered + errors,
    failed: errors + (numberAt(result.non2xx) || 0) - (numberAt(result['3xx']) || 0),
    mean,
    percentiles: percentilesOf(latency, 1000),
  }
}

const oha: Tool = (result, place, notes) => {
  const summary = objectAt(result.summary)
  if (!('requestsPerSec' in summary)) return undefined
  const count = (counts: unknown, isCounted: (key: string) => boolean): number =>
    Object.entries(objectAt(counts)).reduce((sum, [key, value]) => sum + (isCounted(key) ? numberAt(value) : 0), 0)
  // Requests that were under way when the time was up did not fail.
  const aborted = count(result.errorDistribution, (error) => error.includes('deadline'))
  const errors = count(result.errorDistribution, () => true) - aborted
  const requests = errors + count(result.statusCodeDistribution, () => true)
  const [duration, mean] = [numberAt(summary.total), numberAt(summary.average)]
  // Little's law: without a rate, all connections are busy all the time.
  const busy = (requests / duration) * mean
  // At the deadline, each busy connection has one request aborted. Without those, assume they were 98 % busy.
  const clients = aborted > 0 ? aborted : Math.round(busy / 0.98)
  const isClosed = busy > 0.9 * clients && busy < 1.02 * clients
  const found = isClosed ? `${clients} connections (closed loop)` : 'a fixed rate (open loop)'
  notes.push(`${place}: oha does not record its load; throughput and latency indicate ${found}.`)
  const percentiles = result.latencyPercentilesSuccessful ?? result.latencyPercentiles ?? result.latencyDistribution
  return {
    place,
    load: isClosed ? { clients } : { rate: requests / duration },
    duration,
    requests,
    failed: errors + count(result.statusCodeDistribution, (status) => Number(status) >= 400),
    mean,
    percentiles: percentilesOf(objectAt(percentiles), 1),
  }
}

/** Of `--summary-export`, and of `handleSummary`, which has the numbers under `values`. */
const k6: Tool = (result, place, notes) => {
  const metrics = objectAt(result.metrics)
  if (!('http_reqs' in metrics)) return undefined
  const metric = (name: string): Json => objectAt(objectAt(metrics[name]).values ?? metrics[name])
  const [requests, rate] = [numberAt(metric('http_reqs').count), numberAt(metric('http_reqs').rate)]
  const successful = 'http_req_duration{expected_response:true}'
  const latency = metric(successful in metrics ? successful : 'http_req_duration')
  const clients = numberAt(metric('vus_max').max)
  const duration = requests / rate
  // Little's law: in a closed loop with a constant number of VUs, all of them are in an iteration.
  const busy = (numberAt(metric('iterations').rate) * numberAt(metric('iteration_duration').avg)) / 1000
  const isClosed = busy > 0.9 * clients && !('dropped_iterations' in metrics)
  if (!isClosed)
    notes.push(`${place}: a summary of k6 gives one mean rate; for a test with stages, save --out csv instead.`)
  return {
    place,
    load: isClosed ? { clients } : { rate },
    duration,
    requests,
    // The rate counts how often "failed" was true.
    failed: numberAt(metric('http_req_failed').passes) || 0,
    mean: numberAt(latency.avg) / 1000,
    percentiles: percentilesOf(latency, 1000),
  }
}

const tools = { 'autocannon JSON': autocannon, 'oha JSON': oha, 'k6 summary': k6 }

/** Results in JSON: one, a list of them, or several one after another; undefined for text that is not JSON. */
export function readJsonSummaries(path: string, text: string): Measurements | undefined {
  if (!/^\s*\[?\s*\{\s*"/m.test(text.slice(0, 65_536))) return undefined
  const notes: string[] = []
  const runs = objectsIn(text).map(({ written, line }) => {
    const place = `${path}:${line}`
    const result = objectOf(written)
    if (result === undefined)
      throw new MeasurementError(place, 'this JSON is incomplete or invalid; save the whole output')
    for (const [format, tool] of Object.entries(tools)) {
      const summary = tool(result, place, notes)
      if (summary !== undefined) return { format, load: loadOfRun(summary) }
    }
    const expected = 'the output of k6, autocannon or oha, or an access log with a time and a status on each line'
    throw new MeasurementError(
      place,
      `JSON with the keys ${Object.keys(result).slice(0, 8).join(', ')} is unknown; expected ${expected}`,
    )
  })
  const loads = runs.map(({ load }) => load)
  return { format: runs[0]!.format, loads, notes: [...notes, ...notesOfFailures(loads)] }
}

/** The outermost objects of a text, and the line on which each begins. */
function objectsIn(text: string): { written: string; line: number }[] {
  const objects: { written: string; line: number }[] = []
  let [depth, from, line, first] = [0, 0, 1, 1]
  for (const { 0: mark, index } of text.matchAll(/"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[{}\n]/g)) {
    if (mark === '\n') line++
    else if (mark === '{' && depth++ === 0) [from, first] = [index, line]
    else if (mark === '}' && depth > 0 && --depth === 0)
      objects.push({ written: text.slice(from, index + 1), line: first })
  }
  return depth > 0 ? [...objects, { written: text.slice(from), line: first }] : objects
}
