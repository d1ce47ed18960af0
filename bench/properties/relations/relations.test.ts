import { describe, expect, it } from 'vitest'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { checkModel } from './check.ts'
import { mainModels } from './subjects.ts'

const breachesIn = ({ outcomes }: ReturnType<typeof checkModel>) =>
  [...outcomes].flatMap(([relation, { breaches }]) => breaches.map((breach) => `${relation}: ${breach}`))

it.each(Object.keys(mainModels))('the relations hold on a few settings of %s', async (name) => {
  expect(breachesIn(checkModel(await loadModel(name), 'quick', 4))).toEqual([])
})

describe('the check finds', async () => {
  const pool = await loadModel('threads/thread-pool')
  const withChange = (change: (p: any) => object) => ({
    ...pool,
    build: (sim: any, p: any) => pool.build(sim, { ...p, ...change(p) }),
  })

  it.each([
    ['scaled times', 'a time that is fixed in the code', withChange(() => ({ contextSwitch: 0.001 })), 2],
    ['conservation', 'a queue beyond its limit', withChange(() => ({ queueLimit: Infinity })), 30],
    ['theory', 'a wrong closed form', { ...pool, theory: { throughput: () => 1 } }, 1],
    [
      'theory',
      'a closed form of what is never measured',
      { ...withChange(() => ({ clients: 0, arrivalRate: 1e-9 })), theory: { meanLatency: () => 1 } },
      1,
    ],
    ['no effect', 'a warning that is wrong', { ...pool, dependsOn: { blocking: { cores: 7 } } }, 30],
  ] as const)('by %s %s', (relation, _, model, count) => {
    expect(breachesIn(checkModel(model, 'quick', count, [relation]))).not.toEqual([])
  })

  it('a parameter that a mode ignores in silence', { tags: 'long' }, () => {
    const found = breachesIn(checkModel({ ...pool, dependsOn: {} }, 'quick', 60, ['no effect']))
    expect(found).toContainEqual(
      expect.stringMatching(/arrivalRate has no effect, and is not named, with load = closed/),
    )
  })
})
