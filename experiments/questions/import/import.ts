/**
 * Makes a study of traces, and measures how far it can be trusted.
 * 1. `call-trees.ts` repairs the spans and reduces them to calls. `endpoints.ts` groups these, and sets half of the requests aside.
 * 2. `draft.ts` learns from the other half the `steps.ts` and the self `times.ts` of each endpoint. It adds the capacity that is known, from
 *    `cpu-demand.ts`, `concurrency.ts` and the manifests. Rates, CPU time and pools need all traces.
 * 3. Recorded times include waits for the CPU, which a simulation adds again. This file takes them out, in a few rounds of simulation.
 * 4. `errors.ts` compares a run of the final `study-text.ts` with the requests that were set aside.
 *
 * Invariants: what is simulated is the text that is written; time without evidence of CPU usage is delay, and gives no capacity.
 * Left out: failures, and any dependence between the times of different services. Nothing here touches the disk.
 * @module
 */
import { groupBy } from '../../../analysis/group-by.ts'
import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { parseSketch } from '../../../analysis/statistics/sketch.ts'
import { resolveParameters } from '../../../models/contract/model/resolve.ts'
import { getOrInsert } from '../../../models/contract/values/maps.ts'
import { roundedQuantity } from '../../../models/contract/values/quantity.ts'
import type { Model } from '../../../models/definition.ts'
import type { EndpointStation } from '../../../models/parts/station/endpoint-station.ts'
import { type RunObserver, type RunResult, simulate } from '../../../models/simulate.ts'
import { Copies } from '../../../models/systems/calls/copies.ts'
import { flowsOf } from '../../../models/systems/capacity/flow.ts'
import { traffic } from '../../../models/systems/capacity/traffic.ts'
import { type ModelObserver, showTo } from '../../../models/systems/parts/spectator.ts'
import type { Spans } from '../../inputs/measurements/traces/spans.ts'
import { type Imported, missingCapacity } from '../../study/imported.ts'
import { sum } from '../calibrate/matrix.ts'
import { hasFailed, latencyOf } from './call-trees.ts'
import { type Draft, draftOf, type Evidence } from './draft.ts'
import { endpointOf, nameOf, sampleOf } from './endpoints.ts'
import { compare, type Comparison, overallFit } from './errors.ts'
import { percentText, studyText } from './study-text.ts'
import { corrected, curveOf } from './times.ts'

export interface ImportResult {
  readonly text: string
  readonly fit: Imported['fit']
  readonly requests: number
  /** Of the users, 1/s. */
  readonly rate: number
  /** The users first, then the endpoints that they call, then the others. */
  readonly comparisons: readonly Comparison[]
  /** The tightest limit of each service that has one, and the multiple of the traced load at which it saturates, the lowest first. */
  readonly limits: readonly { readonly part: string; readonly parameter: string; readonly fullAt: number }[]
  /** What to measure of each service without a capacity. */
  readonly unmeasured: Readonly<Record<string, string>>
  readonly notes: readonly string[]
}

const fittingRounds = 6
/** The most requests and calls in a round of fitting. The check has four times as many. */
const runSize = { requests: 5000, calls: 80_000 }

/**
 * @param read gives the model of the text of a study
 * @throws RangeError that says what is wrong with the evidence
 */
export async function importTraces(
  spans: Spans,
  read: (text: string) => Promise<{ readonly model: Model }>,
  evidence: Evidence = {},
): Promise<ImportResult> {
  const draft = draftOf(spans, evidence)
  const { clients, services, notes } = draft
  const endpoints = services.flatMap((service) => service.endpoints)
  const working = endpoints.filter(({ cpu }) => cpu !== undefined)
  for (let round = 0; round < fittingRounds && working.length > 0; round++) {
    const simulated = selfTimesIn((await read(studyText(draft))).model, draft)
    for (const one of working) {
      const times = simulated.get(nameOf(one.endpoint)) ?? []
      if (times.length >= 30) one.times = corrected(one.times, one.recorded, curveOf(times))
    }
  }
  const { model } = await read(studyText(draft))
  const { sketches } = run(model, draft, 4)
  const sketchOf = (name: string) => parseSketch(sketches![`${name}.p99Latency`]!)
  const { requests, rate } = clients[0]!
  const count = sum(clients.map((one) => one.requests.length))
  const mix = groupBy(requests, endpointOf)
  const pooled = new Set(services.flatMap(({ pools }) => [...pools.keys()]))
  const ofEndpoints = endpoints.flatMap(({ endpoint }) => {
    // The latency of a service does not include the wait for its caller's pool.
    const calls = endpoint.calls.filter(({ hasWaited }) => !hasWaited || !pooled.has(endpoint.part))
    return compare(
      nameOf(endpoint),
      (mix.get(endpoint)?.length ?? 0) / requests.length,
      calls,
      sketchOf(nameOf(endpoint)),
      count / 2,
    )
  })
  const comparisons = [
    ...compare('users', 1, requests, sketchOf('users')),
    ...ofEndpoints.sort((a, b) => b.share - a.share || b.calls - a.calls),
  ]
  const fit = overallFit(comparisons)
  const { resolved } = resolveParameters(model, {})
  const unmeasured = missingCapacity(
    services.map(({ part }) => part),
    resolved,
  )
  const failed = requests.filter(hasFailed).length / requests.length
  if (failed > 0)
    notes.push(
      `Failures: ${percentText(failed)} of the requests failed. They count with their calls and times, and succeed in the study.`,
    )
  const text = studyText(draft, {
    fit,
    rates: Object.fromEntries(clients.map((one) => [one.part, roundedQuantity(one.rate[0], '1/s')])),
    unmeasured: Object.keys(unmeasured),
    ...(failed >= 0.001 && { failed: percentText(failed) }),
  })
  const limits = traffic(flowsOf(model, resolved), resolved)().flatMap(
    ({ part, capacity, wanted, limits: [tightest] }) =>
      tightest !== undefined && capacity / wanted < Infinity
        ? { part, parameter: tightest.parameter, fullAt: capacity / wanted }
        : [],
  )
  return {
    text,
    fit,
    requests: count,
    rate: rate[0],
    comparisons,
    limits: limits.sort((a, b) => a.fullAt - b.fullAt),
    unmeasured,
    notes,
  }
}

/** @param size as a multiple of `runSize` */
function run(model: Model, { clients, services }: Draft, size: number, observer?: RunObserver): RunResult {
  const calls = sum(services.flatMap(({ endpoints }) => endpoints.map(({ endpoint }) => endpoint.calls.length)))
  const requests = Math.min(runSize.requests, (runSize.calls * sum(clients.map((one) => one.requests.length))) / calls)
  const length = (size * requests) / sum(clients.map(({ rate }) => rate[0]))
  // Slow requests must have had the time to end.
  const slowest = sampleQuantile(sampleOf(clients[0]!.requests, 5000).map(latencyOf), 0.999)
  const warmUp = Math.min(10 * length, Math.max(length / 20, 2 * slowest))
  return simulate(
    model,
    { parameters: {}, seed: 'import', replication: size, warmUp, horizon: warmUp + length },
    observer,
  )
}

/** The simulated self times of each endpoint, s. */
function selfTimesIn(model: Model, draft: Draft): Map<string, number[]> {
  const times = new Map<string, number[]>()
  const parts: ModelObserver['parts'] = (all) => {
    for (const part of all)
      if (part instanceof Copies)
        (part as Copies<EndpointStation>).forEach((copy) => {
          copy.onWorked = ({ endpoint }, seconds) =>
            getOrInsert(times, `${part.name}.${endpoint}`, () => []).push(seconds)
        })
  }
  run(model, draft, 1, { begins: (sim) => showTo(sim, { parts }) })
  return times
}
