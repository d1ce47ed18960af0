import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { packageRoot } from '../../../../../models/framework/package-root.ts'
import { remedyForExample } from '../../../bundle/example-libraries.ts'
import { release } from './hooks.ts'

const name = '@electric-sql/pglite'
const install = `npm install --save-dev --save-exact ${name}@${release.version}`

/**
 * Finds the user's PGlite from the folder of a study, the working directory or Meanwhile. Workers know no study, so they
 * inherit its place as MEANWHILE_PGLITE.
 * @returns the folder with its compiled files
 * @throws with the command that installs it, if it is missing or another release
 */
export function findPglite(folder = process.env['MEANWHILE_PGLITE'] ?? '.'): string {
  const paths = [folder, process.cwd(), packageRoot]
  let found: string
  try {
    found = dirname(createRequire(join(packageRoot, 'package.json')).resolve(name, { paths }))
  } catch {
    const remedy = remedyForExample(folder) ?? `Install it beside the study: ${install}`
    throw new Error(`"sql" needs PGlite, which is PostgreSQL as WebAssembly. ${remedy}`)
  }
  const wasm = readFileSync(join(found, 'pglite.wasm'))
  if (createHash('sha256').update(wasm).digest('hex') !== release.sha256)
    throw new Error(`"sql" needs PGlite ${release.version}, and ${dirname(found)} is another release. Run: ${install}`)
  return (process.env['MEANWHILE_PGLITE'] = found)
}
