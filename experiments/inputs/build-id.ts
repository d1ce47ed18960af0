import { statSync } from 'node:fs'
import { join } from 'node:path'
import { compiledRoot, packageVersion } from '../../models/framework/package-root.ts'

/**
 * Identifies all the running code, and changes with each build or installation. Undefined unless the bundle runs: only that is
 * always written as a whole.
 */
export function buildId(): string | undefined {
  const listed = statSync(join(compiledRoot, 'modules.json'), { throwIfNoEntry: false })
  if (listed === undefined || import.meta.url.endsWith('.ts')) return undefined
  return [packageVersion(), compiledRoot, listed.ino, listed.ctimeMs, process.version, process.arch].join(' ')
}
