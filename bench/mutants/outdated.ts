import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageRoot } from '../../models/catalogue/package-root.ts'
import { describeMutation, mutationsOf } from './mutations.ts'
import type { Equivalent } from './report.ts'

/** Changes that are listed as making no difference, and cannot be made any more: their line reads otherwise, or is gone. */
export function outdatedOf(equivalent: Equivalent): string[] {
  return Object.entries(equivalent).flatMap(([file, reasons]) => {
    const path = join(packageRoot, file)
    const text = existsSync(path) ? readFileSync(path, 'utf8') : ''
    const possible = new Set(mutationsOf(text).map((mutation) => describeMutation(text, mutation)))
    const outdated = Object.keys(reasons).filter((change) => !possible.has(change))
    return outdated.map((change) => `${file}  ${change}`)
  })
}
