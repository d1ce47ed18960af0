import { cpSync, mkdtempSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { packageRoot } from '../../models/catalogue/package-root.ts'

/**
 * A copy of the checkout, for tests that add models; of those that are there it has queueing/mmc and the parts alone.
 * @returns its folder, to be removed
 */
export function checkoutCopy(): string {
  const root = mkdtempSync(join(tmpdir(), 'meanwhile-checkout-'))
  const parts = [
    'package.json',
    'tsconfig.json',
    'tsconfig.build.json',
    'vitest.config.ts',
    '.ci/test-model.js',
    '.ci/compile-on-import.js',
    'docs/products.md',
    'docs/systems.md',
  ]
  parts.push('engine', 'models', 'runtime', 'experiments', 'analysis', 'bench', 'cli', 'tools', 'build', 'dist')
  // Every model but queueing/mmc and the parts, in the sources, build/ and dist/.
  const isOtherModel = (path: string): boolean =>
    /^(build\/|dist\/)?models\/((?!queueing$|(?:contract|systems|catalogue|solver|shared|parts)$)[^/.]+|queueing\/(?!mmc$)[^/.]+)$/.test(
      relative(packageRoot, path),
    )
  const options = { recursive: true, preserveTimestamps: true, filter: (path: string) => !isOtherModel(path) }
  for (const part of parts) cpSync(join(packageRoot, part), join(root, part), options)
  symlinkSync(join(packageRoot, 'node_modules'), join(root, 'node_modules'))
  return root
}
