// What the compiler accepts, and what it refuses.
import { replicate, type Results, simulate, type StudyInput, type StudyObject, sweep } from 'meanwhile/experiments'
import type { Metrics, Model, Parameters } from 'meanwhile/models'
import chord from 'meanwhile/models/p2p/chord'
import mmc from 'meanwhile/models/queueing/mmc'
import type { System } from 'meanwhile/parts'
import type { BalancedServer } from 'meanwhile/policies'

const line = { kind: 'line', x: 'servers' } as const
const results = await sweep({ model: mmc, vary: { servers: [1, '2'], arrivalRate: '1..5 step 1' } })

// @ts-expect-error
await sweep({ model: mmc, fix: { severs: 1 } })
// @ts-expect-error
await sweep({ model: mmc, measure: ['meanWiat'] })
// @ts-expect-error
await sweep({ model: mmc, varry: {} })
// @ts-expect-error
simulate(mmc, { parameters: { severs: 1 } })
// @ts-expect-error
await replicate(chord, { parameters: { 'network.los': 0 } })
// @ts-expect-error
results.estimate('meanWiat', { servers: 1 })

export async function values(): Promise<void> {
  simulate(chord, { parameters: { nodes: '1k', churn: 'true', latency: 0.01, fingerChoice: './near.ts' } })
  await sweep({ model: mmc, vary: { servers: { log: '1..8', factor: 2 }, arrivalRate: { range: '1..2', step: 1 } } })
  await sweep({ model: 'threads/thread-pool', vary: { discipline: ['fifo', (job: { work: number }) => job.work] } })
  await sweep({ model: 'threads/thread-pool', fix: { discipline: (job) => job.work, size: 1 }, where: 'size > 0' })
  await replicate('p2p/chord', { parameters: { fingerChoice: './near.ts', 'fingerChoice.samples': 2 } })
}

export async function namesOfANetwork(): Promise<void> {
  simulate(chord, { parameters: { 'network.latency': '1ms' } })
  await replicate(chord, { parameters: { 'network.latency': '1ms', 'network.server.upload': '1Mbps' } })
  const found = await sweep({ model: chord, fix: { 'network.latency': '1ms' }, vary: { 'network.loss': [0] } })
  found.estimate('network.drops', { 'network.loss': 0 })
  found.estimate('network.utilisation', { link: 'a-b' })
  found.estimate('network.utilisation[a-b]')
}

export async function namesOfAnObjective(): Promise<void> {
  const found = await sweep({
    model: chord,
    fix: { failures: 'as-slowest' },
    vary: { slo: ['1s'] },
    measure: ['goodput'],
  })
  found.estimate('goodput', { slo: 1 })
  const one = await replicate('rpc/retries', { parameters: { slo: '50ms' } })
  one.estimate('goodput')
  simulate(chord, { parameters: { slo: '1s' } })
}

export async function namesThatTheModelDoesNotDeclare(): Promise<void> {
  const free = await sweep({ model: mmc, vary: { size: [1] }, derive: { servers: ({ size }) => size! } })
  free.estimate('p95Wait', { size: 1 })
  const own = await sweep({ model: mmc, metrics: { twice: '2 * meanWait' } })
  own.estimate('twice')
  const variants = await sweep({ model: mmc, variants: { a: {}, b: { model: chord } } })
  variants.estimate('meanHops', { variant: 'b' })
  const ofPolicy = await sweep({ model: chord, vary: { 'fingerChoice.samples': [1] } })
  ofPolicy.estimate('fingerChoice.probes', { 'fingerChoice.samples': 1 })
  await ofPolicy.chart({ ...line, y: ['fingerChoice.probes', 'p95Latency'] })
}

export async function namesInVariables(name: string): Promise<Results> {
  results.estimate('meanWait', { [name]: 1 })
  results.estimate('meanWait', results.summary[0]!.factors)
  await replicate(name, { parameters: { any: 1 } })
  return await sweep({ model: chord, vary: { [name]: [1] } })
}

interface Size {
  readonly servers: number
}

export async function studiesOfOtherTypes<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  study: StudyObject,
  input: StudyInput,
  size: Size,
  ofMmc: StudyObject<typeof mmc.parameters, typeof mmc.metrics>,
): Promise<Results> {
  await sweep(ofMmc satisfies StudyObject)
  await sweep<typeof mmc.parameters, typeof mmc.metrics>({ model: mmc, fix: size })
  await sweep({ ...input, model: 'queueing/mmc' })
  await sweep({ ...input, model: './own.ts' })
  for (const found of [await sweep(study), await sweep('a.yaml'), await sweep({ system: {} })])
    await found.chart({ ...line, y: 'any' })
  return await sweep({ model })
}

export const ofEachCaller: System['parts'] = { retry: { part: 'retry', copies: 'per-caller' } }

export const standIn: BalancedServer = {
  name: 'a',
  id: 1,
  inside: 2,
  weight: 1,
  fullWeight: 1,
  zone: 'b',
  work: 3,
  probe() {},
}

export const probe = (server: BalancedServer): void => server.probe()
