/** Records which of the user's data files are compiled into each program, so that none is shared unnoticed. */
import { shortHash } from '../../../models/framework/values/hash.ts'

export const isInPackage = (path: string): boolean => /(^|[\\/])node_modules[\\/]/.test(path)

/** Whether a file is the user's, and is no JavaScript or TypeScript. Such a file is shared only if the user names it. */
export const isUserData = (path: string): boolean => !isInPackage(path) && !/\.[mc]?[jt]sx?$/.test(path)

/** Absolute paths, by the hash of a program's text. */
const dataFiles = new Map<string, ReadonlySet<string>>()

/** @param files absolute paths of files that the text of a program was made of */
export function noteCompiled(program: string, files: Iterable<string>): void {
  const data = [...files].filter(isUserData)
  if (data.length === 0) return
  const hash = shortHash(program, 16)
  dataFiles.set(hash, new Set([...(dataFiles.get(hash) ?? []), ...data]))
}

/** @param value `name@hash` of a program that this process has compiled */
export const dataFilesIn = (value: string): string[] => [...(dataFiles.get(value.slice(-16)) ?? [])]
