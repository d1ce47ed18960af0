import { existsSync, readdirSync, readFileSync, statSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { schemaOfModels } from '../schema/schema-of-models.ts'
import { registerModel, projectModels } from '../../inputs/user-model/register-model.ts'

/** Where a project keeps the JSON Schema of its studies, for editors. */
export const schemaFile = join('studies', 'study.schema.json')

/** The schema of the package, as the project sees it: it knows the models that come along. */
const general = '../node_modules/meanwhile/experiments/studies/study.schema.json'

/** Whether a project has a schema that is older than something in its models. */
export function isSchemaStale(project: string): boolean {
  const file = join(project, schemaFile)
  const models = join(project, 'models')
  if (!existsSync(file) || !existsSync(models)) return false
  const written = statSync(file).mtimeMs
  const paths = readdirSync(models, { recursive: true, encoding: 'utf8' }).map((path) => join(models, path))
  return [models, ...paths].some((path) => (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0) > written)
}

/** Writes the schema of a project: that of the package, and the parameters and metrics of the project's own models. */
export async function writeSchema(project: string): Promise<void> {
  const found = await Promise.all([...projectModels(project).keys()].map((name) => load(name, project)))
  const file = join(project, schemaFile)
  const { allOf, ...own } = schemaOfModels(found.filter((model) => model !== undefined))
  const schema = {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A study of this project',
    ...own,
    allOf: [{ $ref: general }, ...(allOf as object[])],
  }
  const text = `${JSON.stringify(schema, undefined, 2)}\n`
  if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeWholeFile(file, text)
  // Otherwise it would stay stale, and every command would compile all models again.
  else utimesSync(file, new Date(), new Date())
}

/** A model being edited may not load; running it reports why. */
async function load(name: string, project: string): Promise<Model | undefined> {
  try {
    return (await registerModel(name, project)).model
  } catch {
    return undefined
  }
}
