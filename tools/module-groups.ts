import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { build, type BuildOptions, type Plugin } from 'esbuild'
import { joinedFrom } from '../models/catalogue/joined-modules.ts'
import { groupMembers } from './group-members.ts'

/** How modules are put in one file. */
export const settings = {
  bundle: true,
  format: 'esm',
  target: 'es2022',
  platform: 'neutral',
  sourcemap: true,
  logLevel: 'warning',
} satisfies BuildOptions

/** Where the text of a module goes that the build replaces. */
export const apart = (file: string): string => file.replace(/\.js$/, '.modules.js')

export function setApart(file: string): void {
  copyFileSync(file, apart(file))
}

/** How a module in a folder names a file. */
export function specifier(folder: string, file: string): string {
  const path = relative(folder, file).replaceAll('\\', '/')
  return path.startsWith('.') ? path : `./${path}`
}

/**
 * Joins modules that many others import, each group in one file, and puts in the place of each module the names that it exports.
 * Code splitting by esbuild cannot do this: models import any module by its path, and an entry point for each makes more files, not fewer.
 * @param alone files, and folders, that are in no group
 * @param placed the modules that are joined already, by file; the members of the groups are added
 */
export async function joinGroups(root: string, alone: readonly string[], placed: Map<string, Place>): Promise<void> {
  const isAlone = (file: string): boolean => placed.has(file) || alone.some((each) => file.startsWith(each))
  const groups = [...groupMembers(root, isAlone)].map(([name, members]) => ({
    group: join(root, 'joined', `${name}.js`),
    members,
  }))
  const all = groups.flatMap(({ members }) => members)
  all.forEach(setApart)
  const exported = await exportsOf(all.map(apart))
  for (const { group, members } of groups)
    for (const [i, file] of members.entries())
      placed.set(file, { group, exports: new Map(exported.get(apart(file))!.map((each) => [each, `${each}$${i}`])) })
  await Promise.all(
    groups.map(({ group, members }) => {
      const contents = members.map((file) => passOn(placed.get(file)!, apart(file), 'out')).join('')
      return build({
        ...settings,
        stdin: { contents, resolveDir: root },
        outfile: group,
        plugins: [resolver(group, placed)],
      })
    }),
  )
  for (const file of all) leaveStub(file, placed.get(file)!)
}

/** The file that a module was joined into, and the names that its exports have there. */
export interface Place {
  readonly group: string
  readonly exports: ReadonlyMap<string, string>
}

/** Replaces a module with one that has its exports from its group: package.json says which form of the group that is. */
export function leaveStub(file: string, place: Place): void {
  const text = passOn(place, `#joined/${basename(place.group, '.js')}`, 'in')
  writeFileSync(file, `${joinedFrom(`./${basename(apart(file))}`)}\n${text}`)
}

/** Exports what a module does from another file, out of the group with the names that it has there, or back in with its own. */
function passOn({ exports }: Place, from: string, way: 'in' | 'out'): string {
  const names = [...exports].map(([own, there]) => (way === 'out' ? `${own} as ${there}` : `${there} as ${own}`))
  return `export { ${names.join(', ')} } from ${JSON.stringify(from)}\n`
}

function resolver(group: string, placed: ReadonlyMap<string, Place>): Plugin {
  const folder = dirname(group)
  return {
    name: 'groups',
    setup: ({ onResolve, onLoad }) => {
      onResolve({ filter: /^[^./]/ }, () => ({ external: true }))
      onResolve({ filter: /^[./]/ }, ({ path, importer, kind }) => {
        const target = resolve(dirname(importer), path)
        const place = placed.get(target)
        if (importer === '<stdin>') return { path }
        if (place === undefined || kind === 'dynamic-import') return { path: specifier(folder, target), external: true }
        return place.group === group ? { path: apart(target) } : { path: target, namespace: 'earlier' }
      })
      onLoad({ filter: /./, namespace: 'earlier' }, ({ path }) => ({
        contents: passOn(placed.get(path)!, placed.get(path)!.group, 'in'),
      }))
      onLoad({ filter: /\.modules\.js$/ }, ({ path }) => ({
        // A module that asks where it is means its own place. In quotes it is somebody else's.
        contents: memberText(path).replace(
          /(?<!['"`])\bimport\.meta\.url\b/g,
          `new URL(${JSON.stringify(specifier(folder, path.replace('.modules.js', '.js')))}, import.meta.url).href`,
        ),
      }))
    },
  }
}

/** @throws when a stub would lack some of the module's exports, or would not see one of them change */
function memberText(file: string): string {
  const text = readFileSync(file, 'utf8')
  if (/^export \* from/m.test(text))
    throw new Error(`${file} is in a group, so it cannot use "export *". List the names.`)
  const name = /^export let (\w+)/m.exec(text)?.[1]
  if (name === undefined) return text
  throw new Error(`${file} is in a group, so it cannot export the variable "${name}". Export a function that reads it.`)
}

/** The names that each of some modules exports, by file. */
async function exportsOf(files: readonly string[]): Promise<Map<string, string[]>> {
  const { metafile } = await build({
    entryPoints: [...files],
    outdir: 'unwritten',
    write: false,
    metafile: true,
    format: 'esm',
    logLevel: 'warning',
  })
  return new Map(Object.values(metafile.outputs).map(({ entryPoint, exports }) => [resolve(entryPoint!), exports]))
}
