// What a page needs of the user's disk: the compiled code, which the server offers, and networks, which go into the link.

import { dirname, join, resolve } from 'node:path'
import type { OwnFile } from '../workers/own-file.ts'
import { compileModule } from '../../../experiments/inputs/user-model/compile.ts'
import { inputReader } from '../../../experiments/study/input-reader.ts'
import { policyPaths } from '../../../experiments/study/policies.ts'
import { ownParts, type Study } from '../../../experiments/study/study.ts'
import { fileValue, withFiles } from '../../../models/framework/parameters/data/input-texts.ts'
import { sitesParameter, withContent } from '../../../models/framework/network/sites.ts'
import { systemEntry } from '../../../models/framework/parameters/programs.ts'
import { policyFileOf } from '../../../models/framework/model/policy/policy.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import type { Model, PlainValue } from '../../../models/framework/model/definition.ts'
import { folderOfStudy } from '../../../experiments/study/files/saved-study.ts'

/** The content of a study without variants, and the model that it was read with. */
interface Design {
  readonly content: Partial<Study['content']>
  readonly model: Model
}

/**
 * The user's models, policies and parts in some designs.
 * @param file of their study, from which paths count
 * @throws if one path stands for two files
 */
export async function ownFiles(designs: readonly Design[], file = '.'): Promise<OwnFile[]> {
  const named = designs.flatMap(({ content, model }): OwnFile[] => [
    ...(content.model !== undefined && model.program !== undefined
      ? [{ kind: 'model' as const, name: content.model, file: model.program }]
      : []),
    ...policyPaths(content, model).map(([parameter, name]) => ({
      kind: 'policy' as const,
      name,
      file: model.parameters[`${parameter}.file`]!.choices.find((one) => one.startsWith(`${policyFileOf(name)}@`))!,
    })),
  ])
  const twice = named.find((one) => named.some(({ name, file: other }) => name === one.name && other !== one.file))
  if (twice !== undefined) throw new Error(`Two different files are called ${twice.name}: rename one of them.`)
  // A link may know a model by its name, and not by its path.
  const aliases = designs.flatMap(({ content, model: { name, program } }): OwnFile[] => {
    const isAlone = designs.every(({ model }) => model.name !== name || model.program === program)
    return content.model !== undefined && program !== undefined && isAlone
      ? [{ kind: 'model', name, file: program }]
      : []
  })
  const parts = [...new Set(designs.flatMap(({ content }) => ownParts(content.system ?? {})))]
  return [...named, ...aliases, ...(parts.length === 0 ? [] : await compiledParts(parts, folderOfStudy(file)))]
}

/** Parts are one module, as in a sweep, so that they share what they import. */
async function compiledParts(names: readonly string[], folder: string): Promise<OwnFile[]> {
  const paths = names.map((name) => resolve(folder, name))
  const imports = paths.map((path, i) => `import own${i} from ${JSON.stringify(path)}\n`).join('')
  const text = `${imports}export default { ${names.map((name, i) => `${JSON.stringify(name)}: own${i}`).join(', ')} }`
  const file = fileValue({
    name: systemEntry,
    text: await compileModule(join(dirname(paths[0]!), systemEntry), { text }),
  })
  return names.map((name) => ({ kind: 'part', name, file }))
}

/** The keys that name the file of a network, under `network` or as a parameter. */
export const siteKey = /^(?:network\.)?(matrix|topology)$/

/** Characters; a browser takes an address of 2 MB, and a command line less. */
const largestSites = 100_000

/**
 * A value of `network.matrix` or `network.topology` with its file in it.
 * @throws if that is too large
 */
export function carried(value: PlainValue): string {
  const text = withContent(String(value))
  if (text.length <= largestSites) return text
  throw new Error(
    `${String(value).split('@')[0]} is too large for the explorer, which takes a matrix of about 100 sites or a topology of about 1500 links. Sweep the study, and open its report.`,
  )
}

/** The content of a study as JSON, with the files of its networks in it. */
export function withSites(content: unknown, readText: Study['readText']): string {
  const inline = (kind: 'matrix' | 'topology', given: unknown): unknown => {
    if (Array.isArray(given)) return given.map((level) => inline(kind, level))
    // A model may have a parameter of the same name, whose values are no networks.
    const value = caught(Error, () => withFiles(inputReader(readText), () => sitesParameter(kind, '').parse(given)))
    return typeof value === 'string' && withContent(value) !== value ? carried(value) : given
  }
  return JSON.stringify(content, (key, value: unknown) => {
    const kind = siteKey.exec(key)?.[1] as 'matrix' | 'topology' | undefined
    return kind === undefined ? value : inline(kind, value)
  })
}
