import { existsSync, readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { type Fail, textOfFile } from '../../../analysis/text-of-file.ts'
import { FileClash, noteInput, refuseNamedOutput } from '../../../analysis/write-guard.ts'
import { listModels, loadModel, UnknownModelError } from '../../../models/framework/catalogue/registry.ts'
import { onlyData, textProblem } from '../../inputs/measurements/files/data-texts.ts'
import { distinctTexts, type FileText, fileTexts } from '../../inputs/measurements/files/log-texts.ts'
import { matchingPaths } from '../../inputs/measurements/files/matching-paths.ts'
import { MeasurementError } from '../../inputs/measurements/measured-load.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { registerModel, projectModels, remembered } from '../../inputs/user-model/register-model.ts'
import type { TextReader } from '../input-reader.ts'
import { withExtractsIn } from './extracts.ts'
import { modelData } from './model-data.ts'
import { originOf } from './saved-study.ts'
import type { FoundModel, StudyLibrary } from '../study.ts'
import type { extensions } from '../../../extensions/index.ts'
import type { BoxesOfSystem } from '../system/code-box.ts'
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
      let boxes: Promise<BoxesOfSystem> | undefined
      return {
        kinds: all,
        async addCode(box) {
          const kind = await (await (boxes ??= newBoxes(folder, read))).add(box)
          all.set(kind.name, kind)
        },
        async find(system) {
          const program = await (boxes ? (await boxes).programOf(system, files) : programOfSystem(system, files))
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

/** The list of extensions has their commands too, so it is loaded only for a study with code. */
async function codeExtension(): Promise<typeof extensions.code> {
  return (await import('../../../extensions/index.ts')).extensions.code
}

async function newBoxes(folder: string, read: FilesRead): Promise<BoxesOfSystem> {
  const { Boxes } = await (await codeExtension()).loadBoxes()
  return new Boxes(folder, read)
}

/** Reads the data files of a study in a folder. */
export function textReader(folder: string, read?: FilesRead): TextReader {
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
          const { codeKind } = await (await codeExtension()).loadKind()
          const kind = codeKind(name, sources.code, env)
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
