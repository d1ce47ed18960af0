import { copyFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { hasText } from '../../../analysis/own-files.ts'
import { folderOfStudy } from './saved-study.ts'

/**
 * Copies the files that a study reads into another folder, at the same relative paths.
 * @param study path of its file
 * @param files paths of all files that it reads
 * @returns relative paths of those not copied: they are outside the study's folder, or would overwrite another file
 */
export function copyInputs(study: string, files: readonly string[], folder: string): string[] {
  const studyFile = resolve(study)
  const from = folderOfStudy(studyFile)
  if (resolve(folder) === from) return []
  return files.flatMap((file) => {
    const path = relative(from, file)
    if (file === studyFile || !existsSync(file)) return []
    if (isAbsolute(path) || path.split(sep)[0] === '..') return [path]
    const copy = join(folder, path)
    if (existsSync(copy)) return hasText(copy, readFileSync(file)) ? [] : [path]
    mkdirSync(dirname(copy), { recursive: true })
    copyFileSync(file, copy)
    return []
  })
}
