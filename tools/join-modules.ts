import { writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { compiledRoot } from '../experiments/package-root.ts'
import { joinedFrom } from '../models/contract/joined-modules.ts'
import { licences } from './bundle-stdlib.ts'
import { apart, joinGroups, setApart, settings, specifier } from './module-groups.ts'

/**
 * Joins in a few files what commands, workers and pages load together: a file takes a sixth of the time of its 180 modules. What the
 * compiler wrote, and nothing else may be there before, stays beside it: for benchmarks that change some modules, and for the code
 * hashes, which are those of the modules.
 */
export async function joinModules(root = compiledRoot): Promise<void> {
  const engine = join(root, 'engine', '/')
  await joinFile(join(engine, 'index.js'), engine)
  const layout = join(root, 'analysis', 'report', 'graph-layout')
  const packages = [join(root, 'analysis', 'zod.js'), join(root, 'experiments', 'study', 'text.js'), `${layout}.js`]
  for (const file of packages) await joinFile(file)
  // Who installs us gets this package in the file alone.
  writeFileSync(`${layout}.LICENSE`, licences(['dagre', 'graphlib'].map((name) => `node_modules/@dagrejs/${name}`)))
  const alone = [engine, ...packages, join(root, 'models', 'contract', 'joined-modules.js')]
  await joinGroups(root, alone)
}

/** @param folder of the modules that only this file imports; without it packages alone are put in */
async function joinFile(file: string, folder?: string): Promise<void> {
  setApart(file)
  await build({
    ...settings,
    entryPoints: [apart(file)],
    outfile: file,
    banner: { js: joinedFrom(`./${basename(apart(file))}`) },
    mainFields: ['module', 'main'],
    // It has a file for all who need it.
    external: ['@stdlib/*'],
    plugins: [othersApart(file, folder)],
  })
}

/** What others import too stays a module of its own, so that all get the same one. */
function othersApart(file: string, folder: string | undefined): Plugin {
  return {
    name: 'others apart',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^\.\.?\// }, ({ path, importer }) => {
        const target = resolve(dirname(importer), path)
        if (importer.includes('node_modules') || (folder !== undefined && target.startsWith(folder))) return undefined
        return { path: specifier(dirname(file), target), external: true }
      }),
  }
}
