import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { RunRecord, StudyDescription } from '../record.ts'
import { upgradedDescription } from './description.ts'
import { refuseOlderLimits, upgradedModelProgram, upgradedProgram, upgradedRecord } from './sources.ts'
import { upgradedStudy } from './study.ts'
import { upgradedTable } from './tables.ts'

const study = (text: string): unknown =>
  upgradedStudy(parse(`{${text}}`), 'no-results', (path, problem) => new Error(`${path.join('.')}: ${problem}`))

describe('a saved study', () => {
  const rpc = 'model: rpc/retries'
  it.each([
    [
      `variants: {a: {${rpc}}, b: {${rpc}, fix: {calls: 0}}}, measure: [goodput]`,
      `variants: {a: {${rpc}}, b: {${rpc}, fix: {calls: unlimited}}}, measure: [throughput]`,
    ],
    [`${rpc}, vary: {queueLimit: [0, 2], servers: 1..10}`, `${rpc}, vary: {linkQueue: [unlimited, 2], servers: 1..10}`],
    [`${rpc}, metrics: {throughput: 2 * goodput}`, `${rpc}, metrics: {ownThroughput: 2 * throughput}`],
    [
      `${rpc}, vary: {replicas: [1]}, derive: {clients: replicas}`,
      `${rpc}, vary: {ownReplicas: [1]}, derive: {clients: ownReplicas}`,
    ],
    [
      `${rpc}, claims: [{expect: 'goodput[calls == 0] > goodput[calls > 0]'}]`,
      `${rpc}, claims: [{expect: 'throughput[calls == "unlimited"] > throughput[calls != "unlimited"]'}]`,
    ],
    [
      'model: servers/organisation, vary: {contextSwitch: [1ms]}, derive: {cpu: 2ms + contextSwitch}',
      'model: servers/organisation, vary: {ownContextSwitch: [1ms]}, derive: {cpu: 2ms + ownContextSwitch}',
    ],
    ['model: web/cache, metrics: {meanLatency: meanResponse}', 'model: web/cache, metrics: {}'],
    ['model: servers/organisation, fix: {load: auto}', 'model: servers/organisation, fix: {}'],
    [
      'system: {a: {part: retry, backoffCap: 0}, b: {part: ./b.ts, backoffCap: 0}}, vary: {b.policy: [weighted]}',
      'system: {a: {part: retry, backoffCap: unlimited}, b: {part: ./b.ts, backoffCap: 0}}, vary: {b.policy: [weighted]}',
    ],
  ])('keeps the meaning of %s', (stored, present) => expect(study(stored)).toEqual(parse(`{${present}}`)))

  it.each([
    [`${rpc}, vary: {queueLimit: 0..2}`, 'vary.queueLimit: the 0'],
    [`${rpc}, vary: {timeoutCap: {range: [0s, 2s], step: 1s}}`, 'vary.timeoutCap: the 0'],
    [`${rpc}, vary: {n: [0, 1]}, derive: {attempts: n}`, 'derive: an expression takes 0'],
    [`${rpc}, vary: {attempts: [0, 1]}, where: attempts < 1`, 'where: an expression takes 0'],
    [`${rpc}, measure: [throughput, goodput]`, 'measure: "goodput" may be'],
    ['variants: {a: {model: web/cache}, b: {model: queueing/mmc}}, measure: [meanResponse]', 'some of its variants'],
  ])('is refused with %s', (stored, message) => expect(() => study(stored)).toThrow(message))
})

const described = (model: string, factor: object): StudyDescription =>
  ({ model, parameters: [], metrics: [], factors: [factor] }) as unknown as StudyDescription

it('drops the points of a curve between a level and no limit', () => {
  const stored = described('rpc/retries', { name: 'attempts', levels: [0, 2] })
  const text = upgradedTable(
    'attempts,metric,value\n0,success,1\n1,success,0.9\n2,success,0.99\n',
    'theory.csv',
    stored,
  )
  expect(text).toBe('attempts,metric,value\nunlimited,success,1\n2,success,0.99\n')
})

it('gives each variant the numbers of its own metric in a shared column', () => {
  const measuring = (model: string, ...names: string[]): StudyDescription => ({
    ...described(model, {}),
    factors: [],
    factorDocs: {},
    metrics: names.map((name) => ({ name, unit: '1/s', doc: '' })),
  })
  const stored = {
    ...measuring('both', 'goodput', 'sloGoodput'),
    parameters: [{ name: 'variant', unit: '' }],
    variants: [
      { name: 'pool', folder: 'a', study: measuring('threads/thread-pool', 'goodput') },
      { name: 'rpc', folder: 'b', study: measuring('rpc/retries', 'sloGoodput') },
    ],
  }
  const table = (metrics: string, pool: string, rpc: string): string =>
    `id,study,model,point,replication,seed,variant,${metrics},events,stop,fingerprint\n,,,,,,pool,${pool},,,\n,,,,,,rpc,${rpc},,,\n`
  expect(upgradedTable(table('goodput,sloGoodput', '277,', '43,38'), 'runs.csv', stored)).toBe(
    table('goodput', '277', '38'),
  )
})

it("reads the 0 of a user's model as no limit, and refuses to run its code", () => {
  const stored = described('my/model', { name: 'cap', levels: [0, 2], zeroIsUnlimited: true })
  expect(upgradedDescription(stored).factors).toEqual([{ name: 'cap', levels: ['unlimited', 2] }])
  expect(() => refuseOlderLimits('out', 'count(0, "jobs", "", { unlimited: 0 })')).toThrow('write "unlimited: true"')
})

it('changes only the imports of a model of release 2, which the hashes of a copy leave out', () => {
  const body = 'var model = defineModel2({ controls: [] });\n'
  const program = (name: string) =>
    `import {\n  count,\n  ${name} as defineModel2\n} from "meanwhile:/models";\n${body}`
  expect(upgradedModelProgram(program('defineModel'), '2.0.0')).toBe(program('defineModelOfRelease2'))
  expect(upgradedModelProgram(program('defineModel'), '3.0.0')).toBe(program('defineModel'))
  expect(upgradedModelProgram('var model = all.defineModel({});', '1.3.0')).toContain('all.defineModelOfRelease2(')
})

it("changes bundled parts, and not the user's own", () => {
  const program = (cap: unknown): string =>
    JSON.stringify({ parts: { a: { backoffCap: cap, part: 'retry' }, b: { part: 'mine', backoffCap: 0 } } }, null, 2)
  expect(upgradedProgram(program(0))).toBe(program('unlimited'))
  const record = { model: 'system/s', parameters: { 'a.backoffCap': 0, 'b.backoffCap': 0 } } as unknown as RunRecord
  const parts = [
    { name: 'a', kind: 'retry' },
    { name: 'b', kind: 'mine' },
  ] as unknown as StudyDescription['parts']
  expect(upgradedRecord(record, parts).parameters).toEqual({ 'a.backoffCap': 'unlimited', 'b.backoffCap': 0 })
})
