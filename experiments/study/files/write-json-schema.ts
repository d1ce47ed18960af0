import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { listModels, loadModel } from '../../../models/catalogue/registry.ts'
import { partKinds } from '../../../models/parts/index.ts'
import { codeKind } from '../../../runtime/box/code-kind.ts'
import { studiesRoot } from '../../../models/catalogue/package-root.ts'
import { studyJsonSchema } from '../schema.ts'

export const jsonSchemaFile = join(studiesRoot, 'study.schema.json')

/** The text of the JSON Schema of study files, with the models of the package. */
export async function jsonSchemaText(): Promise<string> {
  const models = await Promise.all((await listModels()).map(({ name }) => loadModel(name)))
  return `${JSON.stringify(studyJsonSchema(models, [...partKinds.values()], codeKind('code', '')), undefined, 1)}\n`
}

/** Brings the schema that editors are given up to date. @returns whether it was stale */
export async function writeJsonSchema(): Promise<boolean> {
  const text = await jsonSchemaText()
  if (existsSync(jsonSchemaFile) && readFileSync(jsonSchemaFile, 'utf8') === text) return false
  writeFileSync(jsonSchemaFile, text)
  return true
}
