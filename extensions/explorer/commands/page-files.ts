import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { hasText } from '../../../analysis/own-files.ts'
import { checkFolder, claimFolder } from '../../../analysis/write-guard.ts'
import { pageAt } from '../workers/site.ts'
import { distRoot, packageRoot } from '../../../models/framework/package-root.ts'
import { buildMissingExplorer } from '../../../cli/build-explorer.ts'

const built = join(distRoot, 'web')

/**
 * The files of the explorer, as paths within it.
 * @throws when it is missing and cannot be built
 */
export function pageFiles(): string[] {
  buildMissingExplorer()
  if (!existsSync(join(built, 'index.html')))
    throw new Error(`The explorer is missing from ${packageRoot}: reinstall Meanwhile.`)
  return readdirSync(built, { recursive: true, encoding: 'utf8' })
    .filter((file) => statSync(join(built, file)).isFile())
    .map((file) => file.replaceAll('\\', '/'))
}

/**
 * One of them.
 * @param site where the explorer is published
 */
export function pageFile(file: string, site?: URL): Buffer | string {
  const content = readFileSync(join(built, file))
  return site !== undefined && file.endsWith('.html') ? pageAt(site, String(content)) : content
}

/**
 * Writes the explorer into a folder.
 * @returns the number of files
 */
export function exportPage(folder: string, site?: URL): number {
  const files = pageFiles()
  const differs = (file: string): boolean => !hasText(join(folder, file), pageFile(file, site))
  checkFolder(folder, files.filter(differs))
  claimFolder(folder)
  for (const file of files) writeWholeFile(join(folder, file), pageFile(file, site))
  return files.length
}
