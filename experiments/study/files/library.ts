import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { type Fail, textOfFile } from '../../../analysis/text-of-file.ts'
import { FileClash, noteInput, refuseNamedOutput } from '../../../analysis/write-guard.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import { listModels, loadModel, UnknownModelError } from '../../../models/framework/catalogue/registry.ts'
import { onlyData, textProblem } from '../../inputs/measurements/files/data-texts.ts'
import { distinctTexts, type FileText, fileTexts } from '../../inputs/measurements/files/log-texts.ts'
import { matchingPaths } from '../../inputs/measurements/files/matching-paths.ts'
import { MeasurementError } from '../../inputs/measurements/measured-load.ts'
import type { System } from '../../../models/framework/model/description.ts'
import { hiddenIn } from '../../../runtime/box/hidden-values.ts'
import type { CodeBox } from '../../../runtime/box/code-part.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { noteCompiled } from '../../inputs/user-model/compiled-data.ts'
import { FilesImported } from '../../inputs/user-model/files-imported.ts'
import { registerModel, projectModels, remembered } from '../../inputs/user-model/register-model.ts'
import type { TextReader } from '../input-reader.ts'
import { withExtractsIn } from './extracts.ts'
import { modelData } from './model-data.ts'
import { originOf } from './saved-study.ts'
import type { FoundModel, StudyLibrary } from '../study.ts'
import { StudyError } from '../text/study-error.ts'

/**
 * A model that is on disk: see `registerModel`.
 * @throws {UnknownModelError} when there is none
 */
export async function findModel(given: string, folder = '.', read?: FilesRead): Promise<FoundModel> {
  const { model } = await registerModel(given, folder, read)
  return { model, ...modelData(model) }
}

/**
 * The `StudyLibrary` for Node: finds the models, parts, code and data files that a study names.
 * @param folder of the study, where its relative paths start
 */
export function onDisk(folder: string, read?: FilesRead): StudyLibrary {
  return {
    modelNames: async () => [...(await listModels()).map(({ name }) => name), ...projectModels(folder).keys()],
    findModel: (given) =>
      findModel(given, folder, read).catch((error: unknown) => {
        // Which models there are is said with the place in the study.
        if (error instanceof UnknownModelError) return undefined
        throw error
      }),
    async systems(ownParts, only) {
      const [{ loadKinds }, { modelOfSystem }, { programOfSystem, loadPart }] = await Promise.all([
        import('../../../models/parts/kinds.ts'),
        import('../../../models/framework/systems/system.ts'),
        import('../../inputs/user-model/know-system.ts'),
      ])
      const partKinds = await loadKinds(only)
      const files = ownParts.map((path) => resolve(folder, path))
      const userParts = await Promise.all(
        files.map((file, i) =>
          loadPart(file, read).catch((problem: Error) =>
            Promise.reject(Object.assign(problem, { ownPart: ownParts[i] })),
          ),
        ),
      )
      const kinds = userParts.flatMap((kind, i) => [[ownParts[i]!, kind] as const, [kind.name, kind] as const])
      const all = new Map([...partKinds, ...kinds])
      const boxes: CodeBox[] = []
      const ofCode = new Set<string>()
      /** The files of `ofCode` whose content is in the program. */
      const compiled = new Set<string>()
      return {
        kinds: all,
        async addCode({ sources, place, databases = {}, ...given }) {
          const [{ buildBundle }, { codePart }, { withScripts }, { withLuaEngine }, env] = await Promise.all([
            import('../../../runtime/bundle/build-bundle.ts'),
            import('../../../runtime/box/code-part.ts'),
            import('./sql-scripts.ts'),
            import('../../../runtime/protocols/redis/lua/find-engine.ts'),
            import('../system/code-env.ts'),
          ])
          // Record the file before bundling, which may fail: a sweep in watch mode must notice when it is fixed.
          if (sources.inline === undefined) read?.add(resolve(folder, sources.code))
          const root = realpathSync(folder)
          const script = (file: string, shown: string): string => (
            read?.add(file),
            ofCode.add(file),
            compiled.add(file),
            readTextFile(file, 'SQL ', shown)
          )
          const filled = Object.entries(databases).map(([called, sql]) => [called, withScripts(sql, root, script)])
          const imported = new Set<string>()
          const bundle = withLuaEngine(await buildBundle(folder, sources, ofCode, imported), folder)
          const box = { ...given, bundle, ...(filled.length > 0 && { databases: Object.fromEntries(filled) }) }
          boxes.push(env.withHiddenValues(box, place, textReader(folder)))
          for (const file of ofCode) if (imported.has(file) || !(read instanceof FilesImported)) read?.add(file)
          const modules = bundle.graph.modules.map(({ path }) => resolve(root, path))
          for (const file of modules) if (ofCode.has(file)) compiled.add(file)
          userParts.push(codePart(boxes.at(-1)!))
          all.set(userParts.at(-1)!.name, userParts.at(-1)!)
        },
        async find(system) {
          const program = await programOfSystem(system, files, boxes, {
            ...sourcesOf(boxes, folder, ofCode),
            ...valuesOfCopies(system),
          })
          noteCompiled(textOfValue(program)!, compiled)
          // The program evaluates the user's parts together, and afresh for each run.
          const { build, prepare } = files.length === 0 ? {} : await loadModel(system.name, program)
          const model = { ...modelOfSystem(system, all), ...(build && { build }), ...(prepare && { prepare }), program }
          remembered({ model, claims: async () => [] })
          return { model }
        },
      }
    },
    async loadPolicy(path, isOption) {
      const { compilePolicy } = await import('../../inputs/user-model/policy-file.ts')
      return await compilePolicy(isOption && existsSync(path) ? resolve(path) : resolve(folder, path), read)
    },
    readText: withExtractsIn(folder, textReader(folder, read)),
  }
}

function textReader(folder: string, read?: FilesRead): TextReader {
  const inFiles = <T>(path: string, use: (files: string[]) => T): T | undefined => {
    const files = matchingPaths(path, folder).map((one) => resolve(folder, one))
    for (const file of files) read?.add(file)
    return files.length === 0 ? undefined : readable('', path, () => use(files))
  }
  /** Pipes, which can be read only once. */
  const held = new Map<string, FileText>()
  const text = (path: string): string | undefined => {
    const bytes = inFiles(path, (files) => held.get(path)?.bytes() ?? onlyData(files))
    return bytes && textOfFile(bytes, failIn(path))
  }
  const parts: TextReader['parts'] = (path) =>
    inFiles(path, (files) => {
      const all = held.has(path) ? [held.get(path)!] : files.flatMap((file) => fileTexts(file, path))
      if (files.length === 1 && !statSync(files[0]!).isFile() && all.length === 1) held.set(path, all[0]!)
      return distinctTexts(all)
    })
  return Object.assign(text, { parts })
}

/** The same for a study that is only described: its code is not bundled, which takes a second, and so cannot run. */
export function describing(folder: string): StudyLibrary {
  const library = onDisk(folder)
  return {
    ...library,
    describesCode: true,
    async systems(ownParts, only) {
      const systems = await library.systems!(ownParts, only)
      const kinds = new Map(systems.kinds)
      return {
        kinds,
        async addCode(box) {
          const { name, sources, env } = box
          // The bundler has the message for a file that is not there.
          if (sources.inline === undefined && !existsSync(resolve(folder, sources.code))) await systems.addCode(box)
          const kind = (await import('../../../runtime/box/code-kind.ts')).codeKind(name, sources.code, env)
          kinds.set(kind.name, kind)
        },
        async find(system) {
          const { modelOfSystem } = await import('../../../models/framework/systems/system.ts')
          return { model: modelOfSystem(system, kinds) }
        },
      }
    },
  }
}

function sourceText(file: string): string {
  return readable('', relative('.', file), () => {
    refuseNamedOutput(file)
    return readFileSync(file, 'latin1')
  })
}

/** The hidden values that `only` gives to single copies. They are no parameters, so the program has to list them. */
function valuesOfCopies({ parts }: System): Record<string, string> {
  const hidden = hiddenIn(JSON.stringify(Object.values(parts).map(({ only }) => only)))
  return Object.fromEntries(hidden.map((value) => [value, value]))
}

/** The `sourcesOfCode` of some boxes, the same on every machine. */
function sourcesOf(boxes: readonly CodeBox[], folder: string, files: ReadonlySet<string>): Record<string, string> {
  const pathOf = (file: string): string => `./${relative(realpathSync(folder), file).replaceAll('\\', '/')}`
  const hashOf = (file: string): string => shortHash(sourceText(file).replaceAll('\r\n', '\n'), 16)
  const hidden = boxes.flatMap(({ secretFiles = {} }) => Object.entries(secretFiles))
  const sources = new Map([
    ...Array.from(files, (file) => [pathOf(file), hashOf(file)] as const),
    ...hidden.map(([path, value]) => [`./${path}`, value] as const),
  ])
  return Object.fromEntries([...sources].toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

/** @param what a word before the name of the file in messages, with a space behind it */
export function readTextFile(file: string, what: string, shown = file): string {
  const bytes = readable(what, shown, () => {
    const problem = textProblem(file)
    if (problem !== undefined) throw new Error(`it ${problem}`)
    // A sweep may add levels to the study that it has saved itself.
    if (originOf(file) === undefined) noteInput(file)
    else refuseNamedOutput(file)
    return readFileSync(file)
  })
  return textOfFile(bytes, failIn(shown))
}

function readable<T>(what: string, shown: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (error instanceof MeasurementError || error instanceof FileClash) throw error
    throw new StudyError(`The ${what}file "${shown}" cannot be read: ${(error as Error).message}`, shown)
  }
}

function failIn(shown: string): Fail {
  return (line, problem) => new StudyError(`${shown}:${line}:1: ${problem}`, shown, line, 1)
}
