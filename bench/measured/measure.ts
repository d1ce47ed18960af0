import { cpus } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { closedLoop, httpClient, openLoop, type Timed } from './load-generator.ts'
import { loads, type Service } from './plan.ts'
import { Processes } from './processes.ts'

/** What was observed of a service. */
export interface Observed {
  /** Idle fraction of the processors before the service started. */
  readonly idleBefore: number
  /** Throughput with `saturatingClients` requests always in progress, per second. */
  readonly capacity: number
  /** In the order of the plan, each with the idle fraction of the processors under it. */
  readonly loads: readonly { readonly duration: number; readonly idle: number; readonly requests: readonly Timed[] }[]
}

export const saturatingClients = 48
/** However short or slow a run is, each load has about this many requests. */
const fewestRequests = 10

/**
 * Starts a service, warms up its code, finds its capacity, and applies each load of the plan.
 * @param scale multiplies all durations
 */
export async function measure(service: Service, scale: number): Promise<Observed> {
  const [, idleBefore] = await withIdle(() => sleep(1000 * scale))
  using processes = new Processes()
  using client = httpClient(await service.start(processes))
  await closedLoop(client.send, saturatingClients, 3 * scale)
  const capacity = await closedLoop(client.send, saturatingClients, 4 * scale)
  if (capacity === 0) throw new Error(`Every request to ${service.name} failed.`)
  const observed = []
  for (const load of loads) {
    const rate = load.share * capacity
    const period = { warmUp: scale, duration: Math.max(load.duration * scale, fewestRequests / rate) }
    const seed = `${service.name} ${load.share}`
    const [requests, idle] = await withIdle(() => openLoop(client.send, rate, period, seed))
    observed.push({ duration: period.duration, idle, requests })
  }
  return { idleBefore, capacity, loads: observed }
}

/** The result of an action, and the fraction of its time for which the processors were idle. */
async function withIdle<T>(action: () => Promise<T>): Promise<[T, number]> {
  const idle = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0) / cpus().length
  const [before, start] = [idle(), performance.now()]
  const result = await action()
  return [result, Math.min(1, (idle() - before) / (performance.now() - start))]
}
