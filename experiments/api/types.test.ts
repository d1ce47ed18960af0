import { expect, it } from 'vitest'
import chord from '../../models/p2p/chord/model.ts'
import mmc from '../../models/queueing/mmc/model.ts'
import { replicate, simulate, sweep } from './index.ts'

// Programs in JavaScript have no compiler to find these mistakes before the run.

it('refuses an unknown factor', async () => {
  // @ts-expect-error
  await expect(sweep({ model: mmc, vary: { severs: [1] } })).rejects.toThrow('"servers"')
  // @ts-expect-error
  await expect(sweep({ model: chord, vary: { 'network.los': [0] } })).rejects.toThrow('"network.loss"')
})

it('refuses a wrong value, and an unknown parameter of a model that is given by name', async () => {
  // @ts-expect-error
  expect(() => simulate(chord, { parameters: { style: 'recursiv' } })).toThrow('iterative, recursive')
  // @ts-expect-error
  expect(() => simulate(chord, { parameters: { nodes: true } })).toThrow('expected an integer')
  await expect(replicate('p2p/chord', { parameters: { node: 8 } })).rejects.toThrow('"nodes"')
})

it('refuses an unknown factor in an estimate, and an unknown metric in a chart', async () => {
  const run = { warmUp: 0, horizon: 20, replications: 2 }
  const results = await sweep({ model: mmc, vary: { servers: [11, 12] }, run })
  // @ts-expect-error
  expect(() => results.estimate('meanWait', { severs: 11 })).toThrow('"servers"')
  // @ts-expect-error
  await expect(results.chart({ kind: 'line', x: 'servers', y: 'meanWiat' })).rejects.toThrow('meanWait, p99Wait')
})
