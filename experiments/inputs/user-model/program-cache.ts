/** Keeps what was compiled and analysed of the user's files from command to command, for as long as they are unchanged. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, resolve } from 'node:path'
import { CacheRecord } from '../../../analysis/cache-record.ts'
import { buildId } from '../build-id.ts'
import type { AnalysedProgram } from '../../../models/framework/user-code/analyse-program.ts'
import type { AnalysisCache } from '../../../models/framework/user-code/import-program.ts'
import { settingsFiles } from './settings-files.ts'

/** The output of the compiler. */
export interface Compiled {
  readonly text: string
  /** The files that it has read, as paths from the folder of the compiled file. */
  readonly files: readonly string[]
  /** Whether each import names its file in full. Otherwise a new file or package could take the place of one that was read. */
  readonly isRepeatable: boolean
}

/**
 * The last result of `compile` for a file, unless something that it depends on has changed.
 * @param options all else that the result depends on
 */
export async function cachedCompile(
  file: string,
  options: unknown,
  compile: () => Promise<Compiled>,
): Promise<Compiled> {
  const build = buildId()
  if (build === undefined || !existsSync(dirname(file))) return await compile()
  const folder = realpathSync(dirname(file))
  const settings = new Map(settingsFiles(folder).map((path) => [path, readFileSync(path, 'utf8')]))
  const record = new CacheRecord<Compiled>('programs', folder, basename(file), [build, options, settings])
  const last = record.recall()
  if (last !== undefined) return last
  const started = Date.now()
  const compiled = await compile()
  const isSettled = (path: string): boolean => {
    const whole = resolve(folder, path)
    const changed = statSync(whole, { throwIfNoEntry: false })?.ctimeMs ?? Infinity
    // Another folder may have a tsconfig.json of its own, which is not among the inputs of the record.
    return changed < started && settingsFiles(dirname(whole)).every((one) => settings.has(one))
  }
  if (compiled.isRepeatable && compiled.files.every(isSettled)) record.remember(compiled)
  return compiled
}

/** @param file from which the program was compiled */
export function analysisCache(file: string, program: string): AnalysisCache | undefined {
  const build = buildId()
  if (build === undefined) return undefined
  const record = new CacheRecord<{ files: []; analysed: AnalysedProgram }>('programs', '.', `${file}/analysis`, [
    build,
    program,
  ])
  return { recall: () => record.recall()?.analysed, remember: (analysed) => record.remember({ files: [], analysed }) }
}
