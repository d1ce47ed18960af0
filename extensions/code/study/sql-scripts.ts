import { relative, resolve } from 'node:path'
import { findPglite } from '../protocols/postgres/pglite/installed.ts'
import type { SqlSetting } from '../protocols/postgres/pglite/snapshot.ts'
import { matchingPaths } from '../../../experiments/inputs/measurements/files/matching-paths.ts'
import type { SqlOfStudy } from '../../../experiments/study/system/code-box.ts'

/**
 * Reads the scripts of a database. A path with `*` stands for its files in the order of their names.
 * @param read gives the text of a file, by its absolute path and as messages show it
 * @throws {StudyError} if a file or PGlite is missing
 */
export function withScripts(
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
