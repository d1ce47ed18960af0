import { expect, it } from 'vitest'
import { planOf } from '../design/plan.ts'
import { runSpec } from '../../run/executor/run-spec.ts'
import { lintSummary } from '../../checks/lint/lint.ts'
import { type Findings, findingsOf } from '../../run/sweep/findings.ts'
import { parseStudy } from '../files/load-study.ts'
import type { Study } from '../study.ts'
import { controlHint } from '../../run/sweep/control-hint.ts'

/** Loads of 0.6, 0.4 and 0.1. */
const tandem = `
  clients: { part: open-clients, rate: 1/s, calls: web }
  web: { part: station, work: exponential(400ms), holds: false, calls: [database, log] }
  database: { part: station, work: exponential(600ms) }
  log: { part: station, work: exponential(100ms) }`

const study = (run: string, system = tandem): Promise<Study> =>
  parseStudy(
    { name: 'tandem', file: 'tandem.yaml' },
    `system:${system}\nmeasure: [clients.meanLatency]\nrun: { warmUp: 20s, horizon: 220s, ${run} }\n`,
  )

const findings = (of: Study): Findings =>
  findingsOf(
    of,
    planOf(of).specs.map((spec) => runSpec(of.model, spec)),
  )

it.each([
  [5, ['database.utilisation']],
  [100, ['database.utilisation', 'web.utilisation']],
])('chooses the busiest stations for %i replications, and measures them', async (replications, control) => {
  const { description } = await study(`replications: ${replications}, control: auto`)
  expect(description.control).toEqual(control)
  expect(description.metrics.map(({ name }) => name)).toEqual(expect.arrayContaining(control))
})

it('corrects the mean of the same runs by the exact utilisation', async () => {
  const plain = await study('replications: 15')
  const auto = await study('replications: 15, control: auto')
  expect(planOf(auto).specs.map(({ id }) => id)).toEqual(planOf(plain).specs.map(({ id }) => id))
  const controlled = findings(auto)
  const [latency, , expected] = controlled.summary
  expect(expected).toMatchObject({ metric: 'database.utilisation', method: 'theory', estimate: 0.6 })
  expect(latency!.method).toBe('controlled-t')
  const [before] = findingsOf(plain, controlled.runs).summary
  expect(latency!.high - latency!.low).toBeLessThan(before!.high - before!.low)
  // The mean latency is exact, so no run is needed for it.
  expect(controlHint(plain, findingsOf(plain, controlled.runs))).toBeUndefined()
})

it('refuses a metric whose mean is not that of every run, and names those that are', async () => {
  await expect(study('control: web.meanWait')).rejects.toThrow(
    /long run only.*Expected auto, or some of .*clients\.throughput/,
  )
  await expect(study('control: web.utilization')).rejects.toThrow('Did you mean "web.utilisation"?')
})

it('warns where auto finds nothing, and where the replications are too few', async () => {
  const warnings = async (run: string, system?: string): Promise<string[]> =>
    lintSummary(await study(run, system), '', []).flatMap(({ code, text }) => (code === 'unused-control' ? text : []))
  const overloaded =
    '\n  clients: { part: open-clients, rate: 2/s, calls: web }\n  web: { part: station, work: exponential(1s) }'
  expect(await warnings('control: auto', overloaded)).toEqual([
    '"control: auto" finds none, since web is overloaded (200 % of its capacity). The estimates are plain means.',
  ])
  expect(await warnings('replications: 3, control: auto')).toEqual([
    'With 1 control variate a design point needs 4 replications, and has 3. Add replications, or remove "control".',
  ])
  expect(await warnings('replications: 4, control: auto')).toEqual([])
})

/** Without an exact mean latency. */
const general = `
  clients: { part: open-clients, rate: 1/s, calls: web }
  web: { part: station, servers: 2, work: "erlang(2, 1s)" }`

it('refuses an approximation', async () => {
  await expect(study('control: clients.meanLatency', general)).rejects.toThrow(
    'is approximate, and its error would bias',
  )
})

it('suggests auto with the gain that it then has, but not from a few runs', async () => {
  const plain = await study('replications: 15', general)
  const auto = await study('replications: 15, control: auto', general)
  const { runs, summary } = findings(auto)
  const same = findingsOf(plain, runs)
  const [before, after] = [same.summary[0]!, summary[0]!].map(({ low, high }) => high - low)
  const gain = Number(((before! / after!) ** 2).toPrecision(2))
  expect(controlHint(plain, same)).toContain(`clients.meanLatency as precisely as ${gain} times as many`)
  expect(controlHint(plain, findingsOf(plain, runs.slice(0, 9)))).toBeUndefined()
})
