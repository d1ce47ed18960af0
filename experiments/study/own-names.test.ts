import { describe, expect, it } from 'vitest'
import { loaded } from '../../models/framework/catalogue/every-model/loaded.ts'
import type { Model } from '../../models/framework/index.ts'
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

describe("the names below a decision, such as pieceSelection.window, are left to the user's policies", () => {
  it.each(models)('in $name', ({ parameters, metrics }) => {
    const isBelowDecision = (name: string): boolean =>
      parameters[name.replace(/\.\w+$|^\w+$/, '')]?.decision !== undefined
    expect(Object.keys({ ...parameters, ...metrics }).filter(isBelowDecision)).toEqual([])
  })
})
