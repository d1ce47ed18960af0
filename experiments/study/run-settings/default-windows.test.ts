import { expect, it } from 'vitest'
import { windowOf } from '../../../analysis/record.ts'
import { planOf } from '../design/plan.ts'
import { parseStudy } from '../files/load-study.ts'
import { settingOfStudy } from '../setting.ts'

const text = (more = ''): string =>
  `model: queueing/mmc\ntitle: Load\nfix: { servers: 1, serviceRate: 1/s }\nvary: { arrivalRate: [0.5, 0.97] }\n${more}`

it('runs of points that are slow to settle are longer, unless the study says how long they are', async () => {
  const study = await parseStudy({ name: 'load', file: 'load.yaml' }, text())
  const { specs } = planOf(study)
  const calm = specs[0]!
  const busy = specs.at(-1)!
  expect(calm.horizon).toBe(study.model.run.horizon)
  expect(busy.horizon).toBeGreaterThan(5 * calm.horizon)
  expect(study.description.windows).toEqual({ [busy.point]: { warmUp: busy.warmUp, horizon: busy.horizon } })

  const told = await parseStudy({ name: 'load', file: 'load.yaml' }, text('run: { horizon: 9000 }\n'))
  expect(told.description.windows).toBeUndefined()
  expect(new Set(planOf(told).specs.map(({ horizon }) => horizon))).toEqual(new Set([9000]))
})

it('run.atLeast shortens only the runs that may be short, in a sweep and in a single setting', async () => {
  const read = (run: string) => parseStudy({ name: 'load', file: 'load.yaml' }, text(`run: { ${run} }\n`))
  const atLeast = 'atLeast: { warmUp: 50s, horizon: 1050s }'
  const study = await read(atLeast)
  const { specs } = planOf(study)
  expect(specs[0]).toMatchObject({ warmUp: 50, horizon: 1050 })
  const usual = planOf(await read('')).specs.at(-1)!
  expect(specs.at(-1)).toMatchObject({ warmUp: usual.warmUp, horizon: usual.horizon })
  expect(settingOfStudy(study, { parameters: { arrivalRate: '0.5' } }).description.horizon).toBe(1050)
  expect(planOf(await read(`${atLeast}, horizon: 300s`)).specs.at(-1)).toMatchObject({ warmUp: 50, horizon: 300 })
  await expect(read(`${atLeast}, horizon: 40s`)).rejects.toThrow('The warm-up is set by run.atLeast')
  await expect(read(`${atLeast}, terminating: true`)).rejects.toThrow('run.atLeast needs runs with a steady state')
  await expect(read('atLeast: { warmUp: 5s, horizon: 5s }')).rejects.toThrow('a finite time after the warm-up')
})

it('what is kept for a fixed time is measured at another part of it in each replication, wherever its runs are read', async () => {
  const lives = `model: web/cache\ntitle: Lives\nfix: { capacity: unlimited }\nvary: { timeToLive: [1h] }\nmeasure: [hitRatio]\n`
  const study = await parseStudy({ name: 'lives', file: 'lives.yaml' }, lives)
  const { specs } = planOf(study)
  const lengths = new Set(specs.map(({ warmUp, horizon }) => horizon - warmUp))
  expect(lengths).toEqual(new Set([9000]))
  const parts = specs.map(({ warmUp }) => (warmUp - 5400) / 3600).toSorted((a, b) => a - b)
  // Five of them leave no gap of more than two fifths.
  const gaps = parts.map((part, i) => (parts[i + 1] ?? 1 + parts[0]!) - part)
  expect(Math.max(...gaps)).toBeLessThan(0.4)
  for (const { point, replication, warmUp, horizon } of specs)
    expect(windowOf(study.description, point, replication)).toEqual({ warmUp, horizon })
})
