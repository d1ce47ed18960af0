/**
 * Turns the boxes of code in a study into kinds of parts. This file bundles each box and reads the scripts
 * of its databases; `code-env.ts` hides its variables and data files.
 * @module
 */
import { readFileSync, realpathSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { refuseNamedOutput } from '../../../analysis/write-guard.ts'
import { hiddenIn } from '../../../experiments/inputs/hidden-values.ts'
import type { FilesRead } from '../../../experiments/inputs/user-model/compile.ts'
import { noteCompiled } from '../../../experiments/inputs/user-model/compiled-data.ts'
import { FilesImported } from '../../../experiments/inputs/user-model/files-imported.ts'
import { programOfSystem } from '../../../experiments/inputs/user-model/know-system.ts'
import { readTextFile, textReader } from '../../../experiments/study/files/library.ts'
import type { System } from '../../../models/framework/model/description.ts'
import { textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import type { PartKind } from '../../../models/framework/systems/parts/part.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import { type CodeBox, codePart } from '../box/code-part.ts'
import { buildBundle } from '../bundle/build-bundle.ts'
import { withLuaEngine } from '../protocols/redis/lua/find-engine.ts'
import { withHiddenValues } from './code-env.ts'
import { findPglite } from '../protocols/postgres/pglite/installed.ts'
import type { SqlSetting } from '../protocols/postgres/pglite/snapshot.ts'
import { matchingPaths } from '../../../experiments/inputs/measurements/files/matching-paths.ts'
import type { BoxesOfSystem, BoxOfStudy, SqlOfStudy } from '../../../experiments/study/system/code-box.ts'

export class Boxes implements BoxesOfSystem {
  private readonly folder: string
  private readonly read: FilesRead
  private readonly boxes: CodeBox[] = []
  /** The user's files that the boxes are made of. */
  private readonly files = new Set<string>()
  /** The files whose content is in the program. */
  private readonly compiled = new Set<string>()

  /** @param folder of the study */
  constructor(folder: string, read: FilesRead) {
    this.folder = folder
    this.read = read
  }

  async add({ sources, place, databases = {}, ...given }: BoxOfStudy): Promise<PartKind> {
    const { folder, read, files } = this
    // Record the file before bundling, which may fail: a sweep in watch mode must notice when it is fixed.
    if (sources.inline === undefined) read?.add(resolve(folder, sources.code))
    const root = realpathSync(folder)
    const readScript = (file: string, shown: string): string => {
      for (const set of [read, files, this.compiled]) set?.add(file)
      return readTextFile(file, 'SQL ', shown)
    }
    const scripts = Object.entries(databases).map(([called, sql]) => [called, withScripts(sql, root, readScript)])
    const imported = new Set<string>()
    const bundle = withLuaEngine(await buildBundle(folder, sources, files, imported), folder)
    for (const file of files) if (imported.has(file) || !(read instanceof FilesImported)) read?.add(file)
    const modules = bundle.graph.modules.map(({ path }) => resolve(root, path))
    for (const file of modules) if (files.has(file)) this.compiled.add(file)
    const whole = { ...given, bundle, ...(scripts.length > 0 && { databases: Object.fromEntries(scripts) }) }
    const box = withHiddenValues(whole, place, textReader(folder))
    this.boxes.push(box)
    return codePart(box)
  }

  async programOf(system: System, parts: readonly string[]): Promise<string> {
    const program = await programOfSystem(system, parts, this.boxes, { ...this.sources(), ...valuesOfCopies(system) })
    noteCompiled(textOfValue(program)!, this.compiled)
    return program
  }

  /** The `sourcesOfCode` of the program, the same on every machine. */
  private sources(): Record<string, string> {
    const root = realpathSync(this.folder)
    const hashed = Array.from(this.files, (file) => [relative(root, file).replaceAll('\\', '/'), hashOf(file)] as const)
    const hidden = this.boxes.flatMap(({ secretFiles = {} }) => Object.entries(secretFiles))
    const sources = new Map([...hashed, ...hidden].map(([path, value]) => [`./${path}`, value]))
    return Object.fromEntries([...sources].toSorted(([a], [b]) => (a < b ? -1 : 1)))
  }
}

/** The hidden values that `only` gives to single copies. They are no parameters, so the program has to list them. */
function valuesOfCopies({ parts }: System): Record<string, string> {
  const hidden = hiddenIn(JSON.stringify(Object.values(parts).map(({ only }) => only)))
  return Object.fromEntries(hidden.map((value) => [value, value]))
}

function hashOf(file: string): string {
  refuseNamedOutput(file)
  return shortHash(readFileSync(file, 'latin1').replaceAll('\r\n', '\n'), 16)
}

/**
 * Reads the scripts of a database. A path with `*` stands for its files in the order of their names.
 * @param read gives the text of a file, by its absolute path and as messages show it
 * @throws {StudyError} if a file or PGlite is missing
 */
function withScripts(
  { part, scripts, place }: SqlOfStudy,
  folder: string,
  read: (file: string, shown: string) => string,
): SqlSetting {
  const texts = scripts.flatMap(({ path: given, place: at }) => {
    const files = matchingPaths(given, folder).map((one) => resolve(folder, one))
    if (files.length === 0) throw at.error(`there is no file "${given}"; expected a path from the folder of the study`)
    const paths = files.map((file) => relative(folder, file).replaceAll('\\', '/'))
    return paths.map((path) => ({ path, text: read(resolve(folder, path), path).replaceAll('\r\n', '\n') }))
  })
  try {
    findPglite(resolve(folder))
  } catch (error) {
    throw place.keyError((error as Error).message)
  }
  return { part, scripts: texts }
}
