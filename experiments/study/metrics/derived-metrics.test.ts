import { describe, expect, it } from 'vitest'
import { checkClaims } from '../../../analysis/claims/check-claims.ts'
import { runColumns } from '../../../analysis/csv/run-row.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import { summarise } from '../../../analysis/summary.ts'
import { criterionOf } from '../../../extensions/capacity/search/question.ts'
import { withComputed } from './derived-metrics.ts'
import { planOf } from '../design/plan.ts'
import { parseStudy } from '../files/load-study.ts'
import { readClaim } from './read-claim.ts'

const head = 'model: queueing/mmc\ntitle: t\nfix: { servers: 2, serviceRate: 4 }\n'
const read = (text: string) => parseStudy({ name: 't', file: 't.yaml' }, head + text)

/** The results of `x` in a study whose runs have the waits 1, 2, ... s. */
async function resultsOf(expression: string, count: number, more: Partial<RunRecord> = {}) {
  const study = await read(`metrics: { x: "${expression}" }\nrun: { replications: ${count} }`)
  const { description } = study
  const runs = planOf(study).specs.map((spec, i) => {
    const responses = { meanWait: i + 1, p99Wait: i + 1 }
    return withComputed(
      { ...spec, responses, events: 1, stop: 'horizon', fingerprint: '', ...more },
      description.metrics,
    )
  })
  const row = (name: string) => summarise(description, runs).find(({ metric }) => metric === name)!
  const verdict = (claim: string) =>
    checkClaims(description, runs, [{ claim, expect: claim }], '', readClaim)[0]!.verdict
  return { x: row('x'), row, verdict }
}

describe('a derived metric', () => {
  it('is the mean of its values in the runs', async () => {
    const { x } = await resultsOf('meanWait ** 2 * serviceRate', 3)
    expect(x).toMatchObject({ unit: 's', method: 'replication-t' })
    expect(x.estimate).toBeCloseTo((4 * (1 + 4 + 9)) / 3, 12)
  })

  it('takes a variable of derive for itself, even if the model has a metric of that name', async () => {
    const derive = 'derive: { utilisation: 1 / serviceRate, twice: 2 * utilisation }\nmeasure: [twice]'
    const { metrics } = (await read(`${derive}\nmetrics: { busy: servers * utilisation }`)).description
    expect(metrics.flatMap(({ derived }) => derived?.expression ?? [])).toEqual([
      '(2 * (1 / serviceRate))',
      'servers * utilisation',
    ])
  })

  it('is refused in an objective, with the metrics that it uses', async () => {
    const study = await read('metrics: { slowdown: meanWait * serviceRate }')
    expect(() => criterionOf(study, { until: 'slowdown < 3' })).toThrow(
      'the study computes "slowdown", and an objective takes only metrics of the model, such as meanWait.',
    )
  })

  it('has the scaled interval of a percentile of which it is a multiple', async () => {
    const { x, row } = await resultsOf('p99Wait * serviceRate', 3)
    expect([x.low, x.high]).toEqual([4 * row('p99Wait').low, 4 * row('p99Wait').high])
  })

  it('has the flags of the metrics that it uses', async () => {
    const { x, verdict } = await resultsOf('1 / meanWait', 9, {
      remarks: [{ kind: 'censored', subject: '', text: '' }],
    })
    expect(x.flags).toContain('CENSORED=9')
    expect(verdict('x > 0.01')).toBe('UNDECIDED')
  })

  it.each([
    ['meanWait * serviceRate', '1'],
    ['serviceRate * utilisation / servers', '1/s'],
    ['max(meanWait, 1) + 10ms', 's'],
    ['meanWait > 1s ? 1 : 0', '1'],
    ['meanWait * meanWait', 's^2'],
    ['1kB * servers', 'B'],
  ])('%s has the unit %s', async (expression, unit) => {
    expect((await read(`metrics: { x: "${expression}" }`)).description.metrics.at(-1)!.unit).toBe(unit)
  })

  it.each([
    ['x: meanWait + serviceRate', 'different units'],
    ['x: { value: meanWait, unit: ms }', 'write unit: s'],
    ['x: 1kB * serviceRate', 'data rates are in bit/s'],
    ['x: meanWiat', 'Did you mean "meanWait"'],
    ['x: p99Wait / meanWait', 'pooled over the runs'],
    ['x: 1 / p99Wait', 'pooled over the runs'],
    ['x: 2 * median(meanWait)', 'enclose the whole expression'],
    ['x: "percentile(meanWait, 0.99)"', 'from 1 to below 100'],
    ['x: sum(meanWait)', 'one metric by a key'],
    ['x: meanWait > 1', 'expected a number'],
    ['x: max(meanWait), y: 2 * x', 'no percentile over runs'],
    ['servers: meanWait', 'another name'],
  ])('%s is refused', async (entry, message) => {
    await expect(read(`metrics: { ${entry} }`)).rejects.toThrow(message)
  })

  it('is made of a derived value that a chart names', async () => {
    const { description } = await read(`vary: { load: [0.1, 0.2] }
derive: { each: load * serviceRate, arrivalRate: each * servers }
charts: [{ id: a, kind: line, x: arrivalRate, y: each }]`)
    expect(description.metrics.slice(-2)).toMatchObject([
      { name: 'each', unit: '1/s' },
      { name: 'arrivalRate', unit: '1/s' },
    ])
    expect(runColumns(description).filter((name) => name === 'arrivalRate')).toHaveLength(1)
  })
})

describe('a percentile over runs', () => {
  it('lies between two order statistics', async () => {
    // At most one of 10 fair coins shows heads with probability 11/1024, and at most two with 56/1024 > 2.5 %.
    const { x, verdict } = await resultsOf('median(meanWait)', 10)
    expect([x.low, x.estimate, x.high]).toEqual([2, 5.5, 9])
    expect(['x < 9.1', 'x < 8.9', 'x < 1.9'].map(verdict)).toEqual(['PASS', 'UNDECIDED', 'FAIL'])
  })

  it('has a flag and no interval if the runs are too few', async () => {
    const { x, verdict } = await resultsOf('percentile(meanWait, 90)', 35)
    expect([x.low, x.high, x.flags, verdict('x < 1000')]).toEqual([NaN, NaN, ['FEWTAIL=35'], 'UNDECIDED'])
  })

  it('is a tolerance limit if it is the largest', async () => {
    // 0.95^59 < 5 %
    const { x, verdict } = await resultsOf('max(meanWait)', 59)
    expect([x.estimate, x.high, x.flags]).toEqual([59, NaN, ['COVERS=0.9504']])
    expect(['x < 1000', 'x < 58'].map(verdict)).toEqual(['UNDECIDED', 'FAIL'])
  })
})

describe('sum', () => {
  const ofRaft = (expression: string) =>
    parseStudy({ name: 't', file: 't.yaml' }, `model: protocols/raft\nmetrics: { x: "${expression}" }`)

  it('adds up the levels that a run has, and has no value without any', async () => {
    const study = await ofRaft('sum(network.messages) / 2')
    const [spec] = planOf(study).specs
    const valueAt = (responses: RunRecord['responses']) =>
      withComputed({ ...spec!, responses, events: 1, stop: 'horizon', fingerprint: '' }, study.description.metrics)
        .responses['x']
    expect(valueAt({ 'network.messages[a]': 3, 'network.messages[b]': 5, 'network.messages[c]': null })).toBe(4)
    expect(valueAt({ 'network.messages': null })).toBeNull()
  })

  it('is proposed for a metric by a key that stands by itself', async () => {
    await expect(ofRaft('sum(network.messages) / network.messages')).rejects.toThrow(
      'sum(network.messages) adds them up',
    )
  })
})
