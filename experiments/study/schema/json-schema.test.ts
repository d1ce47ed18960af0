import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { partKinds } from '../../../models/parts/index.ts'
import { jsonSchemaFile, jsonSchemaText } from '../files/write-json-schema.ts'
import { codeKind } from '../../../extensions/code/box/code-kind.ts'
import { studyJsonSchema } from './schema.ts'
import { schemaOfModels } from './schema-of-models.ts'

describe('the JSON Schema of study files', () => {
  const schema = studyJsonSchema([], [...partKinds.values()], codeKind('code', '')) as {
    properties: Record<string, { description?: string }>
    required: string[]
  }

  it('is the one that editors are given', async () => {
    expect(readFileSync(jsonSchemaFile, 'utf8') === (await jsonSchemaText()), 'Run: npm run docs:tables').toBe(true)
  })

  it('knows the parameters and metrics of a model, by its name and by its file', async () => {
    const schema = schemaOfModels([await loadModel('queueing/mmc')]) as {
      allOf: { if: { properties: { model: { anyOf: { pattern?: string }[] } } } }[]
      definitions: Record<string, object>
    }
    const pattern = new RegExp(schema.allOf[0]!.if.properties.model.anyOf[1]!.pattern!)
    expect(['models/queueing/mmc', '../models/queueing/mmc/model.ts'].every((path) => pattern.test(path))).toBe(true)
    expect(pattern.test('models/queueing/mmck')).toBe(false)
    expect(schema.definitions).toMatchObject({
      'queueing.mmc.parameters': {
        properties: { servers: { description: expect.stringContaining('an integer >= 1') } },
      },
      'queueing.mmc.metrics': {
        anyOf: [
          { enum: expect.arrayContaining(['meanWait']) },
          { pattern: expect.toSatisfy((text: string) => new RegExp(text).test('p99.9Wait')) },
        ],
      },
    })
  })

  it('asks for a model or a system, takes no unknown key, and explains the others', () => {
    expect(schema).toMatchObject({ additionalProperties: false, required: [] })
    expect(schema).toMatchObject({
      anyOf: [{ required: ['model'] }, { required: ['system'] }, { required: ['variants'] }],
    })
    const silent = Object.entries(schema.properties).filter(([, { description }]) => description === undefined)
    expect(silent.map(([key]) => key)).toEqual([])
  })
})
