import { expect, it } from 'vitest'
import { readChart } from '../../../analysis/chart/read-chart.ts'
import { planOf } from '../../study/design/plan.ts'
import { runSpec } from '../executor/run-spec.ts'
import { parseStudy } from '../../study/files/load-study.ts'
import { type Findings, findingsOf } from './findings.ts'

async function swept(web: string): Promise<Findings> {
  const study = await parseStudy(
    { name: 'queue', file: 'queue.yaml' },
    `system:
  clients: { part: open-clients, rate: 5/s, calls: web }
  web: { part: station, ${web} }
vary: { clients.rate: [5/s, 8/s] }
run: { warmUp: 1s, horizon: 5s, replications: 3 }
charts: [{ id: latency, kind: line, x: clients.rate, y: clients.meanLatency }]
`,
  )
  return findingsOf(
    study,
    planOf(study).specs.map((spec) => runSpec(study.model, spec)),
  )
}

it('draws the exact values of a system as theory, at the design points and between them', async () => {
  const { description, summary, theory } = await swept('work: exponential(100ms)')
  const { panels } = readChart(description, description.charts[0]!, summary, { theory: () => theory })
  const curve = panels[0]!.theory
  expect([curve.length, curve[0]!.x, curve.at(-1)!.x]).toEqual([13, 5, 8])
  // M/M/1, in ms.
  for (const { x, y } of curve) expect(y).toBeCloseTo(1000 / (10 - Number(x)), 6)
})

it('does not draw an approximation as theory', async () => {
  expect((await swept('servers: 2, work: "lognormal(100ms, 2)"')).theory).toEqual([])
})
