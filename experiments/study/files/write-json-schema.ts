import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { listModels, loadModel } from '../../../models/framework/catalogue/registry.ts'
import { partKinds } from '../../../models/parts/index.ts'
import { extensions } from '../../../extensions/index.ts'
import { studiesRoot } from '../../../models/framework/package-root.ts'
import { studyJsonSchema } from '../schema/schema.ts'

export const jsonSchemaFile = join(studiesRoot, 'study.schema.json')

/** The text of the JSON Schema of study files, with the models of the package. */
export async function jsonSchemaText(): Promise<string> {
  const models = await Promise.all((await listModels()).map(({ name }) => loadModel(name)))
  const { codeKind } = await extensions.code.loadKind()
  const schema = studyJsonSchema(models, [...partKinds.values()], codeKind('code', ''))
  // Lines keep its diffs small. Their indentation would be a third of the file.
  return `${JSON.stringify(schema, undefined, 1).replaceAll(/^ +/gm, '')}\n`
}

/**
 * Brings the schema that editors are given up to date.
 * @returns whether it was stale
 */
export async function writeJsonSchema(): Promise<boolean> {
  const text = await jsonSchemaText()
  if (existsSync(jsonSchemaFile) && readFileSync(jsonSchemaFile, 'utf8') === text) return false
  writeFileSync(jsonSchemaFile, text)
  return true
}
