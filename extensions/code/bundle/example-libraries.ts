import { existsSync } from 'node:fs'
import { join, resolve, sep } from 'node:path'
import { packageRoot } from '../../../models/framework/package-root.ts'

/** What to do about a package that the study of this folder lacks, if that is an example of a checkout. */
export function remedyForExample(folder: string): string | undefined {
  const isExample = `${resolve(folder)}${sep}`.startsWith(join(packageRoot, 'examples', sep))
  if (!isExample || !existsSync(join(packageRoot, 'tools', 'libraries'))) return undefined
  return '"npm run libraries" installs all that the examples need'
}
