import { describe, expect, it } from 'vitest'
import { makePlan, planSettings } from '../design/plan.ts'
import { bundledStudies } from './bundled.ts'
import { loadStudy } from './load-study.ts'
import { namedModel } from './named-model.ts'

describe('the bundled studies of systems', () => {
  const names = bundledStudies()
    .map(({ name }) => name)
    .filter((name) => name.startsWith('systems/'))

  it.each(names)('%s can be planned, and has a chart and claims', async (name) => {
    const { description, points } = await loadStudy(name)
    expect(makePlan(planSettings({ description, model: {} }), points).specs.length).toBeGreaterThanOrEqual(
      3 * points.length,
    )
    expect(description.charts.length).toBeGreaterThan(0)
    expect(description.claims?.length).toBeGreaterThan(0)
  })
})

describe('a bundled study', () => {
  it('of a system stands for the system, where a model is asked for', async () => {
    expect((await namedModel('systems/late-answers')).name).toBe((await loadStudy('systems/late-answers')).model.name)
    await expect(namedModel('queueing/barrier')).rejects.toThrow(
      'queueing/barrier is a study of queueing/fork-join and has no system of its own: name the model.',
    )
  })
})

it('draws rpc/retry-storm from at most 30 runs', async () => {
  const { points, description, rules } = await loadStudy('rpc/retry-storm')
  expect(points.length * (description.replications + rules.series!.replications)).toBeLessThanOrEqual(30)
})
