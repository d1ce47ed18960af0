/**
 * Builds a study from distributed traces, and measures how well the study reproduces them.
 * 1. `call-trees.ts` repairs the spans and reduces them to calls. `endpoints.ts` groups the calls, and holds out half
 *    of the requests for validation.
 * 2. `draft.ts` learns from the other half the calls (`steps.ts`) and self times (`times.ts`) of each endpoint. It adds
 *    the capacity that is known: copies and CPU (`sizes.ts`), and pools (`concurrency.ts`). Rates, CPU time and pools
 *    need all traces.
 * 3. Recorded times include waits for the CPU, which a simulation adds again. `fit-times.ts` takes them out.
 * 4. `errors.ts` compares a run of the study (`study-text.ts`) with the requests that were held out.
 *
 * Invariants: the study that is simulated is the one that is written, except for the busiest pod's CPU time above the
 * mean. Time without evidence of CPU usage is a delay, and sets no capacity. Where the evidence leaves a choice, the
 * lower capacity is taken.
 * Left out: failures, and any dependence between the times of different services. Nothing here touches the disk.
 * @module
 */
import { parseSketch } from '../../../analysis/statistics/sketch.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { Spans } from '../../../experiments/inputs/measurements/traces/spans.ts'
import {
  demandsOf,
  type Imported,
  limitsOf,
  missingCapacity,
  throttledText,
  unevenText,
} from '../../../experiments/study/imported.ts'
import { sum } from '../../../analysis/statistics/matrix.ts'
import { hasFailed } from './call-trees.ts'
import { draftOf, type EndpointDraft, type Evidence, type ServiceDraft } from './draft.ts'
import { endpointOf, nameOf } from './endpoints.ts'
import { compare, type Comparison, overallFit, tolerances } from './errors.ts'
import { studyText } from './study-text.ts'
import { p99Of } from './times.ts'
import { fitTimes, run } from './fit-times.ts'
import { percentText, toDigits } from '../../../models/framework/values/numbers.ts'

export interface ImportResult {
  readonly text: string
  readonly fit: Imported['fit']
  /** Why it does not fit, as far as the traces show. */
  readonly cause: string | undefined
  readonly requests: number
  /** Request rate of the users, 1/s. */
  readonly rate: number
  /** The users first, then the endpoints that they call, then the others. */
  readonly comparisons: readonly Comparison[]
  /** The tightest limit of each service that has one, and the multiple of the traced load at which it saturates, the lowest first. */
  readonly limits: readonly {
    readonly part: string
    readonly parameter: string
    readonly copies: number
    readonly fullAt: number
  }[]
  /** What to measure of each service without a capacity. */
  readonly unmeasured: Readonly<Record<string, string>>
  /** The workloads of each part in the metrics and in the manifests. */
  readonly joins: readonly ({ readonly part: string } & ServiceDraft['joins'])[]
  /** The names in the traces of parts and endpoints whose names in the study do not show them. */
  readonly names: Readonly<Record<string, string>>
  readonly notes: readonly string[]
}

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
  await fitTimes(draft, async () => (await read(studyText(draft))).model)
  const { model } = await read(studyText(draft))
  const { sketches, responses } = run(model, draft, 6)
  const sketchOf = (name: string) => parseSketch(sketches![`${name}.p99Latency`]!)
  const { requests, rate } = clients[0]!
  const count = sum(clients.map((one) => one.requests.length))
  const mix = Map.groupBy(requests, endpointOf)
  const pooled = new Set(services.flatMap(({ pools }) => pools.map(({ to }) => to)))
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
  const { resolved } = resolveParameters(model, {})
  const unmeasured = missingCapacity(
    services.map(({ part }) => part),
    resolved,
  )
  const failed = requests.filter(hasFailed).length / requests.length
  if (failed > 0)
    notes.push(
      `Failures: ${percentText(failed, 4)} of the requests failed. They count with their calls and times, and succeed in the study.`,
    )
  const failing = 1 - (responses['users.success'] ?? 0)
  // Failures are few, so only twice as many and half a per cent more count as a difference.
  const failsMore = failing > 2 * failed + 0.005
  const fit = failsMore ? 'does not fit' : overallFit(comparisons)
  const cause = failsMore
    ? `The model fails ${percentText(failing, 4)} of the requests, and the traces ${percentText(failed, 4)}. Check the stated time-outs.`
    : draft.correlation === undefined
      ? undefined
      : `The times of different services rise together (correlation ${draft.correlation.toFixed(2)}), as in a warm-up or on a shared machine. The study draws them independently.`
  // Throttling that the work does not explain gives the delay a tail. It matters beyond the tolerance of the fit.
  const hasTail = ({ times: { work, delay } }: EndpointDraft): boolean =>
    p99Of(delay) - delay[0]! > tolerances.p99 * (p99Of(work) + p99Of(delay))
  const throttled = services.filter((one) => responses[`${one.part}.throttled`]! > 0.1 && one.endpoints.some(hasTail))
  if (throttled.length > 0) notes.push(throttledText(throttled.map(({ part }) => part)))
  const cores = throttled.map(({ part, sizes }) => [part, toDigits(sizes.cpu![0] * sizes.copies[0], 4)])
  const uneven = services.filter(({ sizes }) => sizes.isUneven)
  if (uneven.length > 0) notes.push(unevenText(uneven.map(({ part }) => part)))
  const demands = demandsOf(model, resolved)
  const perCopy = new Map(demands.map(({ part, wanted, copies }) => [part, wanted / copies]))
  const others: [part: string, rate: string][] = []
  const limits = demands.map((demand) => {
    const { part, capacity, wanted, copies } = demand
    const { sizes, otherFullAt = Infinity } = services.find((one) => one.part === part) ?? {}
    const skew = sizes?.skew ?? 1
    const present = sizes?.copies[0] ?? 1
    const [parameter = ''] = limitsOf(demand, model)
    const fullAt = parameter === '' ? Infinity : capacity / wanted / skew
    // The study gives all copies the CPU time of the busiest, but spreads calls over their pools evenly.
    const other = Math.min(
      (otherFullAt * copies) / present,
      skew > 1.05 && !/^(?:cpu|cores)$/.test(parameter) ? fullAt : Infinity,
    )
    if (other < Infinity) others.push([part, roundedQuantity((other * wanted) / copies, '1/s')])
    return other < fullAt / 1.05
      ? { part, parameter: 'other', copies, fullAt: other }
      : { part, parameter, copies, fullAt }
  })
  const text = studyText(draft, {
    fit,
    rates: Object.fromEntries(clients.map((one) => [one.part, roundedQuantity(one.rate[0], '1/s')])),
    unmeasured: Object.fromEntries(
      Object.keys(unmeasured).map((part) => [part, roundedQuantity(perCopy.get(part) || 0, '1/s')]),
    ),
    ...(uneven.length > 0 && { uneven: Object.fromEntries(uneven.map(({ part, sizes }) => [part, sizes.copies[0]])) }),
    ...(others.length > 0 && { otherLimits: Object.fromEntries(others) }),
    ...(cores.length > 0 && { throttled: Object.fromEntries(cores) }),
    ...(failed >= 0.001 && { failed: percentText(failed, 4) }),
  })
  const names = endpoints.flatMap(({ endpoint }) => [
    [endpoint.part, endpoint.service] as const,
    [nameOf(endpoint), `${endpoint.service} ${endpoint.name}`] as const,
  ])
  return {
    text,
    fit,
    cause: fit === 'does not fit' ? cause : undefined,
    requests: count,
    rate: rate[0],
    comparisons,
    limits: limits.filter(({ fullAt }) => fullAt < Infinity).sort((a, b) => a.fullAt - b.fullAt),
    unmeasured,
    joins: services.map(({ part, joins }) => ({ part, ...joins })),
    names: Object.fromEntries(names.filter(([, name]) => /[^\P{L}\p{Script=Latin}]/u.test(name))),
    notes,
  }
}
