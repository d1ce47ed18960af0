/*
 * A self time is work, delay and the wait for the CPU, and the metrics give only the mean of the work. So each of a few shapes is tried for
 * the work, and the delay makes up the rest. Each service keeps what came closest in a simulation.
 */
import { sampleQuantile } from '../../../analysis/statistics/sample-quantile.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import type { EndpointStation } from '../../../models/parts/station/endpoint-station.ts'
import { type RunObserver, type RunResult, simulate } from '../../../models/framework/model/simulate.ts'
import { Copies } from '../../../models/framework/systems/calls/copies.ts'
import { type ModelObserver, showTo } from '../../../models/framework/model/spectator.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { sum } from '../../../analysis/statistics/matrix.ts'
import { latencyOf } from './call-trees.ts'
import type { Draft, EndpointDraft, ServiceDraft } from './draft.ts'
import { nameOf, sampleOf } from './endpoints.ts'
import { corrected, type Curve, curveOf, distance, exponentialCurve, lognormalCurve, meanOf, scaled } from './times.ts'

/** The most requests and calls in a round. */
const runSize = { requests: 10_000, calls: 50_000 }
/** The share of its error by which the delay is corrected after each round of a shape. */
const steps = [1, 0.6, 0.5, 0]
/**
 * A delay can imitate any wait for the CPU, but it neither grows with the load nor strikes many calls at once. So its share of the self time
 * counts as an error, with about half the weight of all percentiles in `distance`.
 */
const costOfDelay = 15

/**
 * Sets the times of the endpoints whose CPU time is known.
 * @param modelOf gives the model of the draft as it is now
 */
export async function fitTimes(draft: Draft, modelOf: () => Promise<Model>): Promise<void> {
  const services = draft.services.filter(({ sizes }) => sizes.demand !== undefined)
  const best = new Map<ServiceDraft, { error: number; times: EndpointDraft['times'][] }>()
  if (services.length === 0) return
  for (const shape of [undefined, lognormalCurve(0), lognormalCurve(0.5), exponentialCurve, lognormalCurve(2)]) {
    if (shape !== undefined)
      for (const one of services.flatMap(({ endpoints }) => endpoints)) one.times = startWith(shape, one)
    for (const step of steps) {
      const simulated = selfTimesIn(await modelOf(), draft)
      for (const service of services) {
        const times = service.endpoints.map((one) => one.times)
        const error = sum(service.endpoints.map((one) => correct(one, step, simulated.get(nameOf(one.endpoint)))))
        if (error < (best.get(service)?.error ?? Infinity)) best.set(service, { error, times })
      }
    }
  }
  for (const [{ endpoints }, { times }] of best) endpoints.forEach((one, i) => (one.times = times[i]!))
}

function startWith(shape: Curve, { times }: EndpointDraft): EndpointDraft['times'] {
  return { work: scaled(shape, meanOf(times.work)), delay: scaled(shape, 0) }
}

/**
 * Corrects the delay of an endpoint.
 * @returns its error before, weighted by its calls
 */
function correct(one: EndpointDraft, step: number, times: readonly number[] = []): number {
  const {
    recorded,
    times: { work, delay },
    endpoint,
  } = one
  // An endpoint this rare in the run is taken not to wait.
  const simulated = times.length >= 30 ? curveOf(times) : work.map((time, i) => time + delay[i]!)
  one.times = { work, delay: corrected(delay, recorded, simulated, step) }
  return (
    endpoint.calls.length * (distance(recorded, simulated) + (costOfDelay * meanOf(delay)) / (meanOf(recorded) + 1e-6))
  )
}

/**
 * Simulates the traced load.
 * @param size as a multiple of `runSize`
 */
export function run(model: Model, { clients, services }: Draft, size: number, observer?: RunObserver): RunResult {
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
