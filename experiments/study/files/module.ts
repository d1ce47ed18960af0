import { statSync } from 'node:fs'
import { dirname, extname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Plugin } from 'esbuild'
import type { Metrics } from '../../../models/framework/metrics/metric.ts'
import type { Model } from '../../../models/framework/model/declaration.ts'
import type { Parameter, Parameters, PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { AddedMetric, MetricName, OfBundled } from '../../../models/framework/model/names.ts'
import type { ValueFor, WithAdded } from '../../../models/framework/model/parameter-types.ts'
import { withNamedPolicies } from '../study-object.ts'
import { importProgram } from '../../../models/framework/user-code/import-program.ts'
import { compileModule, type FilesRead, ModuleFileError } from '../../inputs/user-model/compile.ts'
import { requireConsent } from '../../../analysis/pack/consent.ts'
import { withSourceExcerpt } from '../../../analysis/source-excerpt.ts'
import { isMap } from '../text/place.ts'
import type { StudyInput } from '../schema/schema.ts'
import { StudyError } from '../text/study-error.ts'
import { type StudyPath, type StudySource } from '../text/text.ts'
import type { variantKeys } from '../variants/overlay.ts'

export type { ModuleFunction, StudyInput } from '../schema/schema.ts'

const extensions = ['.ts', '.mts', '.js', '.mjs']

/**
 * Declares a study in TypeScript or JavaScript: the same keys as a study file, with loops, imports and functions. `where`
 * and the values of `derive` may be functions of the parameters of a design point, in base units.
 * @example
 * export default defineStudy({
 *   model: 'queueing/mmc',
 *   title: 'Load at equal utilisation',
 *   vary: { servers: [1, 2, 4, 8] },
 *   derive: { arrivalRate: ({ servers }) => 0.8 * Number(servers) },
 * })
 */
export function defineStudy<
  P extends Parameters,
  M extends Metrics,
  Name extends string = string,
  Key extends StudyKey = StudyKey,
>(study: StudyOf<P, M, Name, Key> & WithKeys<Key>): StudyInput {
  const named = <T extends { readonly model?: unknown }>(keys: T): T =>
    typeof keys.model === 'object' ? { ...keys, model: (keys.model as Model).name } : keys
  const variants =
    study.variants &&
    Object.fromEntries(Object.entries(study.variants).map(([name, keys]) => [name, named(keys ?? {})]))
  return { ...named(study), ...(variants && { variants }) } as StudyInput
}

/** The keys of a variant. Its `model` may be an object, and null removes a shared key. */
type VariantOf = { readonly [K in (typeof variantKeys)[number]]?: unknown } | null

/** A key of a study, such as `vary`. */
export type StudyKey = keyof StudyInput

/** Lets the compiler infer which keys a study has. */
export type WithKeys<Key extends StudyKey> = { readonly [K in Key]?: unknown }

/** Any name if the study has a key that can use factors that are not parameters of its model, and none otherwise. */
export type FreeFactorName<Key> = Key extends 'derive' | 'where' | 'metrics' | 'variants' ? string : never

/** A value under `fix`: a plain one, or a list such as faults. */
type FixedValue = NonNullable<StudyInput['fix']>[string]

/** The levels of a factor: a list, or a range. They are not checked if the type of the parameter is unknown. */
type Levels<P> = Parameter extends P
  ? unknown
  : | readonly ValueFor<P, PlainValue | object>[]
    | string
    | { readonly range: string; readonly step?: string | number }
    | { readonly log: string; readonly factor?: number; readonly points?: number }

/** The keys of a study that name the parameters `P`, or the free factors `Free`. */
type ParameterKeys<P, Free extends string> = {
  readonly fix?: WithAdded<{ readonly [K in keyof P]?: ValueFor<P[K], FixedValue> }, P, FixedValue, Free> | undefined
  vary?: WithAdded<{ readonly [K in keyof P]?: Levels<P[K]> }, P, unknown, Free> | undefined
}

/**
 * The keys of a study. Given the model object instead of its name, editors complete parameters and metrics.
 * `Name` is the name of its model, and `Key` the keys that it has.
 */
export type StudyOf<P extends Parameters, M extends Metrics, Name extends string = string, Key = StudyKey> = Omit<
  StudyInput,
  'model' | 'fix' | 'vary' | 'measure' | 'variants'
> & {
  /** Designs to compare, by name: the keys in which each differs. */
  readonly variants?: Readonly<Record<string, VariantOf>> | undefined
  /** Name, path of a file, or a model that lies in `models/` of the project; none where there is a `system`. */
  readonly model?: Name | Model<P, M>
  readonly measure?: readonly (MetricName<M> | AddedMetric<P>)[] | undefined
} & ParameterKeys<OfBundled<Name, 'parameters', P>, FreeFactorName<Key>>

/** Whether a file is a module and not YAML. */
export function isModule(file: string): boolean {
  return extensions.includes(extname(file))
}

/**
 * Imports a study that is written as a module.
 * @param text of the file, for the places of problems
 * @throws {StudyError} when it cannot be imported or has no default export
 */
export async function readModule(file: string, text: string, read?: FilesRead): Promise<StudySource> {
  let content: unknown
  try {
    content = (await importModule(file, read)).default
  } catch (error) {
    if (error instanceof ModuleFileError) throw new StudyError(error.message, file)
    throw new StudyError(`${file}: the study cannot be imported: ${(error as Error).message}`, file)
  }
  const place: StudySource['place'] = (path, at) => {
    const found = placeIn(text, path)
    return found && at === 'lines' ? { ...found, column: 1 } : found
  }
  const error: StudySource['error'] = (path, message) => {
    const { line, column } = place(path) ?? { line: 1, column: 1 }
    const source = text.split(/\r?\n/)[line - 1] ?? ''
    return new StudyError(withSourceExcerpt(file, line, column, message, source), file, line, column)
  }
  if (isMap(content) && typeof content['build'] === 'function')
    throw new StudyError(
      `${file} is a model, not a study. Sweep it with --vary, or give the path of a study file.`,
      file,
    )
  if (isMap(content) && withNamedPolicies(content)[1].size > 0)
    throw error(
      [],
      'the study has a function in place of a value. Workers load a policy from its file: give the path of the file, such as ./my-policy.ts',
    )
  if (isMap(content)) return { file, content, error, place }
  throw error([], 'there is no study; expected "export default defineStudy({ model, title, ... })"')
}

async function importModule(file: string, read: FilesRead): Promise<{ default?: unknown }> {
  if (/\.m?ts$/.test(file)) return await importProgram(await compileModule(resolve(file), { inPlace: true, read }))
  await requireConsent(await importedBy(resolve(file)))
  // A changed file is imported again, not taken from the module cache.
  return (await import(/* @vite-ignore */ `${pathToFileURL(resolve(file)).href}?${statSync(file).mtimeMs}`)) as object
}

/** A module and the files that it imports, also if some cannot be bundled: Node loads more than esbuild does. */
async function importedBy(file: string): Promise<string[]> {
  const { build } = await import('esbuild')
  const files = [file]
  const listing: Plugin = {
    name: 'listing',
    setup: ({ onLoad }) => onLoad({ filter: /./ }, ({ path }) => void files.push(path)),
  }
  const settings = { bundle: true, write: false, format: 'esm', platform: 'node', logLevel: 'silent' } as const
  const places = { entryPoints: [file], absWorkingDir: dirname(file), external: ['meanwhile'] }
  // Node reports the errors, when it imports the module.
  await build({ ...settings, ...places, plugins: [listing] }).catch(() => undefined)
  return files
}

/** Looks the keys of a path up in the text of a module, which finds most of them in most studies. */
function placeIn(text: string, path: StudyPath): ReturnType<StudySource['place']> {
  let at = Math.max(0, text.search(/export\s+default\b/))
  let found = false
  for (const key of path) {
    if (typeof key !== 'string') continue
    const place = new RegExp(`(?<![\\w$])(["']?)${RegExp.escape(key)}\\1\\s*[:(,}]`, 'g')
    place.lastIndex = at
    const match = place.exec(text)
    if (match === null) break
    at = match.index
    found = true
  }
  if (!found && path.length > 0) return undefined
  const before = text.slice(0, at).split('\n')
  return { line: before.length, column: before.at(-1)!.length + 1 }
}
