/* What the traces show beyond independent requests and times: it is written into the study, or explains why that does not fit. */
import { largest, smallest } from '../../../analysis/extremes.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import { dot, sum } from '../calibrate/matrix.ts'
import { type Call, forEachCall, latencyOf } from './call-trees.ts'
import { endpointOf, isTraining, sampleOf } from './endpoints.ts'
import type { Recording } from './recording.ts'
import { selfTime } from './steps.ts'
import { timeText } from './times.ts'

interface Scored {
  readonly call: Call
  readonly request: Call
  /** Its self time, in deviations from the mean of its endpoint. */
  score: number
}

function scoresOf(requests: readonly Call[]): Scored[] {
  const all: Scored[] = []
  for (const request of sampleOf(requests.filter(isTraining), 2000))
    forEachCall(request, (call) => call.calls && all.push({ call, request, score: selfTime(call) }))
  for (const own of groupBy(all, ({ call }) => call.callee).values()) {
    const mean = sum(own.map(({ score }) => score)) / own.length
    const deviation = Math.sqrt(sum(own.map(({ score }) => (score - mean) * (score - mean))) / own.length)
    for (const one of own) one.score = (one.score - mean) / (deviation + 1e-6)
  }
  return all
}

/** Between the calls of one request; undefined unless it is clear. */
function correlationOf(all: readonly Scored[]): number | undefined {
  const several = Array.from(groupBy(all, ({ request }) => request).values(), (calls) =>
    calls.map(({ score }) => score),
  ).filter(({ length }) => length > 1)
  const products = several.map(
    (scores) => (sum(scores) * sum(scores) - dot(scores, scores)) / (scores.length * (scores.length - 1)),
  )
  const correlation = sum(products) / sum(several.map((scores) => dot(scores, scores) / scores.length))
  return correlation > Math.max(0.1, 3 / Math.sqrt(several.length)) ? correlation : undefined
}

/** The correlation between the self times of the calls of one request, for each part. */
export function correlationsIn(requests: readonly Call[]): Map<string, number | undefined> {
  const byPart = groupBy(scoresOf(requests), ({ call }) => endpointOf(call).part)
  return new Map(Array.from(byPart, ([part, own]) => [part, correlationOf(own)]))
}

/**
 * What the traces show and the study lacks, a sentence each.
 * @param requests of the users, in the order of their start
 * @param hasQueues whether the study has a limit, without which the pattern of arrivals cannot matter
 */
export function misfitCauses(requests: readonly Call[], { stretches }: Recording, hasQueues: boolean): string[] {
  const slices = <T>(all: readonly T[], count: number): T[][] =>
    Array.from({ length: count }, (_, k) => all.slice((k * all.length) / count, ((k + 1) * all.length) / count))
  const variation = (values: readonly number[]): number =>
    (values.length * dot(values, values)) / (sum(values) * sum(values)) - 1
  const gaps = requests
    .slice(1)
    .flatMap(({ start }, i) =>
      stretches.some(([, to]) => to >= requests[i]!.start && to < start) ? [] : start - requests[i]!.start,
    )
  const medians = slices(requests, 5).map((some) => median(sampleOf(some, 1000).map(latencyOf)))
  const halves = slices(requests, 5).map((some) => Float64Array.from(sampleOf(some, 1000), latencyOf).sort())
  const [low, high] = [smallest(medians), largest(medians)]
  // A median lies between the 35th and the 65th percentile of 100 latencies or more, at three deviations.
  const drifts =
    requests.length >= 500 &&
    high > 1.2 * low &&
    largest(halves.map((all) => all[Math.floor(0.35 * all.length)]!)) >
      smallest(halves.map((all) => all[Math.floor(0.65 * all.length)]!))
  // One call of each part in a request, so that what the study has as `correlation` does not count.
  const firsts = [...groupBy(scoresOf(requests), ({ request }) => request).values()].flatMap((own) =>
    Array.from(groupBy(own, ({ call }) => endpointOf(call).part).values(), ([first]) => first!),
  )
  const between = correlationOf(firsts)
  // For Poisson arrivals, both measures of the gaps are 1.
  const dispersion = (variation(slices(gaps, 20).map(sum)) * gaps.length) / 20
  return [
    drifts &&
      `The median latency changes from ${timeText(low)} to ${timeText(high)} within the traces. Export a steady time.`,
    hasQueues && dispersion > 3 && 'The requests come in bursts, or their rate changes. Export a steady time.',
    hasQueues &&
      variation(gaps) < 0.5 &&
      'The requests come more evenly than those of independent users, as from a load test. Trace real users, or calibrate the study.',
    between !== undefined &&
      `The times of different services rise together (correlation ${between.toFixed(2)}), as on a shared machine. The study draws them independently.`,
  ].filter((text) => text !== false)
}
