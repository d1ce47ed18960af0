import { rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { build, type Plugin } from 'esbuild'
import { compiledRoot } from '../experiments/package-root.ts'
import { joinedFrom } from '../models/catalogue/joined-modules.ts'
import { licences } from './bundle-stdlib.ts'
import { apart, joinGroups, leaveStub, type Place, setApart, settings, specifier } from './module-groups.ts'
import { writeScripts } from './scripts/write-scripts.ts'

/**
 * Joins in a few files what commands, workers and pages load together: a file takes a sixth of the time of its 180 modules. What the
 * compiler wrote, and nothing else may be there before, stays beside it: for benchmarks that change some modules, and for the code
 * hashes, which are those of the modules.
 */
export async function joinModules(root = compiledRoot): Promise<void> {
  const joined = join(root, 'joined')
  rmSync(joined, { recursive: true, force: true })
  const engine = join(root, 'engine', '/')
  const placed = new Map<string, Place>()
  for (const [name, file, folder] of [
    ['engine.js', join(engine, 'index.js'), engine],
    ['zod.js', join(root, 'analysis', 'zod.js'), undefined],
  ] as const) {
    const group = join(joined, name)
    const exports = await joinFile(file, group, folder)
    placed.set(file, { group, exports: new Map(exports.map((each) => [each, each])) })
    leaveStub(file, placed.get(file)!)
  }
  const layout = join(root, 'analysis', 'report', 'graph-layout')
  await joinFile(`${layout}.js`, `${layout}.js`)
  // Who installs us gets this package in the file alone.
  writeFileSync(`${layout}.LICENSE`, licences(['dagre', 'graphlib'].map((name) => `node_modules/@dagrejs/${name}`)))
  await joinGroups(root, [engine, `${layout}.js`, join(root, 'models', 'catalogue', 'joined-modules.js')], placed)
  await writeScripts(joined, placed)
}

/**
 * Joins a module with the packages that it imports.
 * @param folder of the modules that only this file imports, which are put in as well
 * @returns the names that it exports
 */
async function joinFile(file: string, outfile: string, folder?: string): Promise<string[]> {
  setApart(file)
  const { metafile } = await build({
    ...settings,
    entryPoints: [apart(file)],
    outfile,
    ...(outfile === file && { banner: { js: joinedFrom(`./${basename(apart(file))}`) } }),
    mainFields: ['module', 'main'],
    metafile: true,
    // It has a file for all who need it.
    external: ['@stdlib/*'],
    plugins: [othersApart(outfile, folder)],
  })
  return Object.values(metafile.outputs).flatMap(({ exports }) => exports)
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
