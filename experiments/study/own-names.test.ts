import { describe, expect, it } from 'vitest'
import { loaded } from '../../models/framework/catalogue/every-model/loaded.ts'
import { sources } from '../../models/framework/network/stated.ts'
import { omit } from '../../models/framework/values/maps.ts'
import { Node, nodes } from '../../models/framework/protocols/index.ts'
import { amount, defineModel, type Model, simulate } from '../../models/framework/index.ts'
import { readStudy, type Study } from './study.ts'
import { StudyText } from './text/text.ts'

const models = [...loaded.values()].map(({ model }) => model)
const textOf = (model: Model, keys: object): string =>
  JSON.stringify({ title: 'Own', model: model.name, run: { warmUp: 0, horizon: 1, replications: 2 }, ...keys })

function read(model: Model, keys: object): Promise<Study> {
  const library = { modelNames: async () => [], findModel: async () => ({ model }), readText: () => undefined }
  return readStudy('own', new StudyText('own.yaml', textOf(model, keys)), library)
}

describe("a name of the study's own that its model has", () => {
  const pool = loaded.get('threads/thread-pool')!.model

  it.each([
    [{ vary: { success: [1, 2] }, where: 'success > 0' }, 'your factor "success" has the name of the metric "success"'],
    [{ metrics: { success: '1 - rejection' } }, 'your metric "success" has the name of the metric "success"'],
    [{ metrics: { admission: '7' } }, 'your metric "admission" has the name of the parameter "admission"'],
  ])('is an error that names both: %j', async (keys, message) => {
    await expect(read(pool, keys)).rejects.toThrow(`${message} of model "threads/thread-pool"`)
  })

  it('is the parameter where it is set, even if it would only make sense as a factor', async () => {
    const keys = { vary: { admission: [0.5] }, derive: { arrivalRate: 'admission * 100' } }
    await expect(read(pool, keys)).rejects.toThrow('admission')
  })
})

const declared = {
  name: 'my/own',
  title: 'Own',
  source: 'our own',
  parameters: {},
  network: { roles: { client: 1, servers: 2 }, defaults: { latency: '1ms' } },
  run: { warmUp: 0, horizon: 1, replications: 2 },
} as const
const metric = { unit: 'things', doc: 'My own.' }

/** A model with nodes, and with a metric and some parameters of its own. The metric is 3 times each parameter. */
const protocol = (name: string, parameters: Model['parameters'] = {}, Class: new () => Node = class extends Node {}) =>
  defineModel({
    ...declared,
    parameters,
    operations: { job: 'A job.' },
    metrics: { [name]: metric },
    build(_sim, p, network) {
      nodes(network, 'client', Class)
      nodes(network, 'servers', Class)
      return () => ({ [name]: Object.keys(parameters).reduce((product, one) => product * Number(p[one]), 3) })
    },
  }) as Model

describe('a name that a network adds', () => {
  const { metrics, parameters } = protocol('mine')
  const keys = Object.values(metrics).flatMap(({ by }) => by ?? [])
  // These came with operations and networks themselves, so no model had them before.
  const ofOperation = /^job\.(meanLatency|p99Latency|success|throughput|unfinished|messages)$/

  it.each([...Object.keys(metrics).filter((name) => !ofOperation.test(name)), ...new Set(keys)])(
    'yields to the metric %s',
    (name) => {
      const model = protocol(name)
      expect([model.metrics[name], simulate(model).responses[name]]).toEqual([metric, 3])
    },
  )

  it.each(
    Object.keys({ ...parameters, ...omit(metrics, ['mine']) }).filter(
      (name) => !sources.includes(name) && !ofOperation.test(name),
    ),
  )('yields to the parameter %s', (name) => {
    const model = protocol('mine', { [name]: amount(1, 'things', 'My own.') })
    expect(simulate(model, { parameters: { [name]: 2 } }).responses['mine']).toBe(6)
  })
})

describe("the names below a decision, such as pieceSelection.window, are left to the user's policies", () => {
  it.each(models)('in $name', ({ parameters, metrics }) => {
    const isBelowDecision = (name: string): boolean =>
      parameters[name.replace(/\.\w+$|^\w+$/, '')]?.decision !== undefined
    expect(Object.keys({ ...parameters, ...metrics }).filter(isBelowDecision)).toEqual([])
  })
})
