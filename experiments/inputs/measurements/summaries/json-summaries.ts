import { excerpt } from '../../../../models/framework/parameters/data/input-texts.ts'
import { type Json, objectsIn } from '../../table/json-rows.ts'
import { MeasurementError, type Measurements } from '../measured-load.ts'
import { latencyMetric } from '../tables/column-roles.ts'
import { type Causes, isLimitedBy } from './littles-law.ts'
import { loadOfRun, notesOfLoads, type RunSummary } from './run-summary.ts'

/**
 * Reads the result of one run.
 * @param above the text before it, which may have the command
 */
type Reader = (result: Json, place: string, notes: string[], above: string) => RunSummary

/** A load tester that writes its result as JSON. */
interface Tool extends Causes {
  readonly format: string
  /** The keys by which it is recognised. */
  readonly has: readonly string[]
  readonly read: Reader
}

const objectAt = (value: unknown): Json => (typeof value === 'object' && value !== null ? (value as Json) : {})
const numberAt = (value: unknown): number =>
  typeof value === 'number' || (typeof value === 'string' && /^[\d.]+$/.test(value)) ? Number(value) : NaN

/**
 * The percentiles among keys such as `p99`, `p99_9`, `p(95)` and `med`.
 * @param perSecond units of the values in a second
 */
function percentilesOf(values: Json, perSecond: number): RunSummary['percentiles'] {
  return Object.entries(values).map(([key, value]) => [
    key === 'med' ? 50 : Number(/^p\(?([\d._]+)\)?$/.exec(key)?.[1]!.replace('_', '.')),
    numberAt(value) / perSecond,
  ])
}

const autocannon: Reader = (result, place, notes) => {
  const latency = objectAt(result.latency)
  const answered = numberAt(objectAt(result.requests).total)
  const duration = numberAt(result.duration)
  const errors = numberAt(result.errors) || 0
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

/** Whether a rate is within 0.5 % of one that people choose: 100, 150, 200, 250 and so on. */
function isRound(rate: number): boolean {
  const leading = Number(rate.toExponential().split('e')[0])
  return Math.abs(Math.round(2 * leading) / (2 * leading) - 1) < 0.005
}

const ohaConnections = 50

const oha: Reader = (result, place, notes, above) => {
  const summary = objectAt(result.summary)
  const count = (counts: unknown, isCounted: (key: string) => boolean): number =>
    Object.entries(objectAt(counts)).reduce((sum, [key, value]) => sum + (isCounted(key) ? numberAt(value) : 0), 0)
  // Requests that were under way when the time was up did not fail.
  const aborted = count(result.errorDistribution, (error) => error.includes('deadline'))
  const errors = count(result.errorDistribution, () => true) - aborted
  const requests = errors + count(result.statusCodeDistribution, () => true)
  const duration = numberAt(summary.total)
  const mean = numberAt(summary.average)
  // Little's law: without a rate, all connections are busy all the time.
  const busy = (requests / duration) * mean
  // At the deadline, each busy connection has one request aborted. Without those, assume they were 98 % busy.
  const clients = aborted > 0 ? aborted : Math.round(busy / 0.98)
  // At a fixed rate the requests in flight can be any number, so a round rate counts for more. With -n, the time
  // includes the last response.
  const rates = [numberAt(summary.requestsPerSec), ...(aborted > 0 ? [] : [requests / (duration - mean)])]
  const isPaced = rates[0]! > 0 && rates.some(isRound) && Math.abs(busy / ohaConnections - 0.99) > 0.02
  const isClosed = !isPaced && busy > 0.9 * clients && busy < 1.02 * clients
  const stated = loadOfOha(above)
  const found = isClosed ? `${clients} connections (closed loop)` : 'a fixed rate (open loop)'
  const remedy = 'To state it, put the command above the result, as in "oha -q 100" or "oha -c 20".'
  if (stated === undefined)
    notes.push(`${place}: oha does not record its load; throughput and latency indicate ${found}. ${remedy}`)
  const percentiles = result.latencyPercentilesSuccessful ?? result.latencyPercentiles ?? result.latencyDistribution
  return {
    place,
    load: stated ?? (isClosed ? { clients } : { rate: requests / duration }),
    duration,
    requests,
    failed: errors + count(result.statusCodeDistribution, (status) => Number(status) >= 400),
    mean,
    percentiles: percentilesOf(objectAt(percentiles), 1),
  }
}

/** The load that a command of oha sets; undefined for other text. */
function loadOfOha(text: string): RunSummary['load'] | undefined {
  const command = text.split('\n').findLast((line) => /(?:^|[\s/])oha\s/.test(line))
  if (command === undefined) return undefined
  const option = (letter: string): number => Number(new RegExp(`\\s-${letter}[ =]?([\\d.]+)`).exec(command)?.[1])
  return option('q') > 0 ? { rate: option('q') } : { clients: (option('c') || ohaConnections) * (option('p') || 1) }
}

/** Reads the output of `--summary-export`, and of `handleSummary`, which has the numbers under `values`. */
const k6: Reader = (result, place, notes) => {
  const metrics = objectAt(result.metrics)
  const metric = (name: string): Json => objectAt(objectAt(metrics[name]).values ?? metrics[name])
  const requests = numberAt(metric('http_reqs').count)
  const rate = numberAt(metric('http_reqs').rate)
  const successful = 'http_req_duration{expected_response:true}'
  const latency = metric(successful in metrics ? successful : 'http_req_duration')
  const clients = numberAt(metric('vus_max').max)
  const duration = requests / rate
  // Little's law: in a closed loop with a constant number of VUs, all of them are in an iteration.
  const busy = (numberAt(metric('iterations').rate) * numberAt(metric('iteration_duration').avg)) / 1000
  const isClosed = busy > 0.9 * clients && !('dropped_iterations' in metrics)
  const blocked = numberAt(metric('http_req_blocked').avg)
  if (blocked > 0.2 * numberAt(latency.avg))
    notes.push(
      `${place}: k6's latencies leave out ${Math.round(blocked)}ms of waiting for a connection (http_req_blocked).`,
    )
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

/** Reads the output of `vllm bench serve --save-result`. */
const vllm: Reader = (result, place) => {
  const times = Object.entries(result).flatMap(([key, value]) => {
    const metric = key.endsWith('_ms') ? latencyMetric(key) : undefined
    return metric === undefined ? [] : [[metric, numberAt(value) / 1000] as const]
  })
  const duration = numberAt(result.duration)
  const completed = numberAt(result.completed)
  const requests = numberAt(result.num_prompts) || completed + (numberAt(result.failed) || 0)
  // Without a limit, the rate is "inf" and the concurrency is null.
  const rate = numberAt(result.request_rate)
  const clients = numberAt(result.max_concurrency)
  if (!(rate > 0 || clients > 0))
    throw new MeasurementError(place, 'all prompts were sent at once; measure with --request-rate or --max-concurrency')
  const mean = times.find(([metric]) => metric === 'meanLatency')?.[1] ?? NaN
  const load = rate > 0 && !isLimitedBy(clients, rate, requests / duration, mean) ? { rate } : { clients }
  return { place, load, duration, requests, failed: requests - completed, mean: NaN, percentiles: [], times }
}

/** Reads `vegeta report -type=json`. Its times are in ns, and `wait` is the time for the last response. */
const vegeta: Reader = (result, place) => {
  const latencies = objectAt(result.latencies)
  const requests = numberAt(result.requests)
  return {
    place,
    load: { rate: numberAt(result.rate) },
    duration: (numberAt(result.duration) + numberAt(result.wait)) / 1e9,
    requests,
    failed: Math.round(requests * (1 - numberAt(result.success))),
    mean: numberAt(latencies.mean) / 1e9,
    percentiles: [50, 90, 95, 99].map((percent) => [percent, numberAt(latencies[`${percent}th`]) / 1e9]),
  }
}

const tools: readonly Tool[] = [
  { format: 'autocannon JSON', has: ['connections', 'latency', 'requests'], read: autocannon },
  { format: 'oha JSON', has: ['summary.requestsPerSec'], read: oha, tooFew: 'oha may have run at a fixed rate (-q)' },
  { format: 'vegeta report', has: ['latencies', 'status_codes'], read: vegeta },
  {
    format: 'k6 summary',
    has: ['metrics.http_reqs'],
    read: k6,
    tooMany: 'each VU may send requests in parallel, as with http.batch',
  },
  {
    format: 'vLLM benchmark',
    has: ['request_throughput', 'completed'],
    read: vllm,
    tooFew: 'the test may have too few prompts to keep them busy',
  },
]

const hasKey = (result: Json, key: string): boolean =>
  key.split('.').reduce<unknown>((value, name) => objectAt(value)[name], result) !== undefined

/** Results in JSON: one, a list of them, or several one after another; undefined for text that is not JSON. */
export function readJsonSummaries(path: string, text: string): Measurements | undefined {
  if (!/^[^\S\r\n]*(?:\[ *)?\{\s*"/m.test(text.slice(0, 65_536))) return undefined
  const notes: string[] = []
  const objects = objectsIn(text, (line, problem) => new MeasurementError(`${path}:${line}`, problem))
  const runs = objects.map(({ value, line, above }) => {
    const place = `${path}:${line}`
    const tool = tools.find(({ has }) => has.every((key) => hasKey(value, key)))
    if (tool !== undefined) return { tool, load: loadOfRun(tool.read(value, place, notes, above)) }
    const keys = Object.keys(value).slice(0, 8).map(excerpt).join(', ')
    const expected =
      'the output of k6, autocannon, oha, vegeta or vLLM, or an access log with a time and a status on each line'
    throw new MeasurementError(place, `JSON with the keys ${keys} is unknown; expected ${expected}`)
  })
  const { tool } = runs[0]!
  const loads = runs.map(({ load }) => load)
  return { format: tool.format, loads, notes: [...notes, ...notesOfLoads(loads, tool)] }
}
