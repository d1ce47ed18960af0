/** Records which of the user's data files are compiled into each program, so that none is shared unnoticed. */
import { shortHash } from '../../../models/framework/values/hash.ts'
import { isUserData } from '../../../runtime/bundle/bundle.ts'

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
