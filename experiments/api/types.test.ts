import { describe, expect, it } from 'vitest'
import type { Metrics, Model, Parameters } from '../../models/definition.ts'
import chord from '../../models/p2p/chord/model.ts'
import mmc from '../../models/queueing/mmc/model.ts'
import { replicate, type Results, simulate, type StudyObject, sweep } from './index.ts'

// `npm run types` checks what the compiler accepts here, and what it refuses.

const run = { warmUp: 0, horizon: 20, replications: 2 }
const line = { kind: 'line', x: 'servers' } as const
const results = await sweep({ model: mmc, vary: { servers: [11, 12] }, run })

describe('the compiler and the run both refuse', () => {
  it('an unknown name in a study', async () => {
    // @ts-expect-error
    await expect(sweep({ model: mmc, vary: { severs: [1] } })).rejects.toThrow('"servers"')
    // @ts-expect-error
    await expect(sweep({ model: mmc, fix: { severs: 1 } })).rejects.toThrow('"servers"')
    // @ts-expect-error
    await expect(sweep({ model: mmc, measure: ['meanWiat'] })).rejects.toThrow('"meanWait"')
    // @ts-expect-error
    await expect(sweep({ model: mmc, varry: {} })).rejects.toThrow('"vary"')
    // @ts-expect-error
    await expect(sweep({ model: chord, vary: { 'network.los': [0] } })).rejects.toThrow('"network.loss"')
  })

  it('an unknown parameter of a single setting', async () => {
    // @ts-expect-error
    expect(() => simulate(mmc, { parameters: { severs: 1 } })).toThrow('"servers"')
    // @ts-expect-error
    await expect(replicate(chord, { parameters: { 'network.los': 0 } })).rejects.toThrow('"network.loss"')
  })

  it('an unknown metric in results', () => {
    // @ts-expect-error
    expect(() => results.estimate('meanWiat', { servers: 11 })).toThrow('"meanWait"')
  })
})

it('a run refuses a wrong value, and an unknown parameter of a model that is given by name', async () => {
  expect(() => simulate(chord, { parameters: { style: 'recursiv' } })).toThrow('iterative, recursive')
  expect(() => simulate(chord, { parameters: { nodes: true } })).toThrow('expected an integer')
  await expect(replicate('p2p/chord', { parameters: { node: 8 } })).rejects.toThrow('"nodes"')
})

it('results refuse an unknown factor, and an unknown metric in a chart', async () => {
  expect(() => results.estimate('meanWait', { severs: 11 })).toThrow('"servers"')
  await expect(results.chart({ ...line, y: 'meanWiat' })).rejects.toThrow('meanWait, p99Wait')
})

// These functions only have to compile.

export async function namesOfANetwork(): Promise<void> {
  await replicate(chord, { parameters: { 'network.latency': '1ms', 'network.server.upload': '1Mbps' } })
  const found = await sweep({ model: chord, fix: { 'network.latency': '1ms' }, vary: { 'network.loss': [0] } })
  found.estimate('network.drops', { 'network.loss': 0 })
  found.estimate('network.utilisation', { link: 'a-b' })
}

export async function namesThatTheModelDoesNotDeclare(): Promise<void> {
  await sweep({ model: mmc, vary: { size: [1] }, derive: { servers: ({ size }) => size! } })
  await sweep({ model: mmc, vary: { size: [1] }, where: 'size > 0' })
  const variants = await sweep({ model: mmc, variants: { a: { derive: { servers: 'size' } } }, vary: { size: [1] } })
  variants.estimate('meanWait', { variant: 'a' })
  const ofPolicy = await sweep({ model: chord, vary: { 'fingerChoice.samples': [1] } })
  await ofPolicy.chart({ ...line, y: ['fingerChoice.probes', 'p95Latency', 'network.utilisation[a-b]'] })
}

export async function namesInVariables<Name extends string>(name: string, generic: Name): Promise<Results> {
  results.estimate('meanWait', { [name]: 1 })
  await results.chart({ ...line, y: name })
  await results.chart({ ...line, y: generic })
  await results.chart({ ...line, y: `mean${name}` })
  return await sweep({ model: mmc, vary: { [name]: [1] } })
}

export async function resultsOfTwoStudiesInOneVariable(): Promise<void> {
  let found = await sweep({ model: mmc })
  found = await sweep({
    model: mmc,
    vary: { size: [1] },
    derive: { servers: 'size' },
    metrics: { twice: '2 * meanWait' },
  })
  found.estimate('meanWait', { size: 1 })
  await found.chart({ ...line, y: 'twice' })
}

interface Size {
  readonly servers: number
}

export async function studiesOfOtherTypes<P extends Parameters, M extends Metrics>(
  model: Model<P, M>,
  study: StudyObject,
  size: Size,
): Promise<void> {
  const generic = await sweep({ model, vary: { any: [1] } })
  generic.estimate('p95Wait', { any: 1 })
  const explicit = await sweep<typeof mmc.parameters, typeof mmc.metrics>({ model: mmc, fix: size })
  explicit.estimate('meanWait', { any: 1 })
  for (const found of [await sweep(study), await sweep('a.yaml'), await sweep({ system: {} })])
    await found.chart({ ...line, y: 'any' })
}
