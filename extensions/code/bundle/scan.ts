import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { unescape } from 'node:querystring'
import { build, type Plugin } from 'esbuild'
import { addOns, importPrefix, packageNamed, twins } from './bundle.ts'
import { isInPackage } from '../../../experiments/inputs/user-model/compiled-data.ts'
import type { FoundFiles } from './find-files.ts'
import { asModule, readModule, type SourceModule } from './read-module.ts'

export interface ScannedModule extends SourceModule {
  /** Absolute paths by specifier, as in `BundledModule`. */
  readonly links: Map<string, string | null>
}

/** All modules that the code can load, by their absolute paths. */
export type Scan = Map<string, ScannedModule>

export const isOfNode = (specifier: string): boolean => isBuiltin(specifier) || specifier.startsWith('node:')

/** pino runs a transport in a worker thread. This writes to standard output in its place. */
const pinoTransport = `module.exports = () => {
  const stream = new (require('node:events'))()
  for (const name of ['flushSync', 'end', 'ref', 'unref']) stream[name] = () => {}
  process.nextTick(() => stream.emit('ready'))
  return Object.assign(stream, { ready: true, write: (line) => process.stdout.write(line), flush: (done) => done?.() })
}`

/** The nearest package.json of a file. That of a package is at its top, whatever its folders have. */
export function manifestOf(file: string): string | undefined {
  const folder = /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0] ?? dirname(file)
  const manifest = join(folder, 'package.json')
  if (existsSync(manifest)) return manifest
  return isInPackage(file) || folder === file ? undefined : manifestOf(folder)
}

/** The packages that a package.json lists under some keys. */
export function declaredIn(manifest: string | undefined, keys: readonly string[]): string[] {
  try {
    const fields = JSON.parse(readFileSync(manifest!, 'utf8')) as Record<string, object | undefined>
    return keys.flatMap((key) => Object.keys(fields[key] ?? {}))
  } catch {
    return []
  }
}

/** Resolves a package with a native add-on to its twin, if that is installed. */
export function twinsPlugin(root: string): Plugin {
  return {
    name: 'twins',
    setup: (bundler) =>
      bundler.onResolve({ filter: new RegExp(`^(${[...twins.keys()].join('|')})$`) }, async (asked) => {
        for (const resolveDir of [asked.resolveDir, root]) {
          const { path } = await bundler.resolve(twins.get(asked.path)!, { kind: asked.kind, resolveDir })
          if (path !== '') return { path }
        }
        return undefined
      }),
  }
}

/**
 * Finds the modules that some files load or name, and so on. esbuild only resolves here: in place of each module it gets a list of the specifiers
 * in it, each of which may be missing.
 * @param inline the texts of modules that are not those of their files; it gets those of `data:` URLs
 * @throws if a file needs TypeScript, and there is none
 */
export async function scan(
  root: string,
  first: readonly string[],
  files: FoundFiles,
  inline: Map<string, string>,
): Promise<Scan> {
  const modules: Scan = new Map()
  const dependencies = new Map<string | undefined, Set<string>>()
  /** A text that names a dependency may reach a `require`, as the name of a driver or of a view engine does. */
  const packagesNamed = (path: string, { names }: SourceModule): string[] => {
    if (path.endsWith('.json')) return []
    const manifest = manifestOf(path)
    const keys = ['dependencies', 'peerDependencies', 'peerDependenciesMeta']
    if (!dependencies.has(manifest)) dependencies.set(manifest, new Set(declaredIn(manifest, keys)))
    const declared = dependencies.get(manifest)!
    return names.filter(({ text, use }) => use !== 'module' && declared.has(packageNamed(text))).map(({ text }) => text)
  }
  const listOf = (specifiers: Iterable<string>): string =>
    Array.from(specifiers, (one) =>
      one.startsWith(importPrefix)
        ? `import(${JSON.stringify(one.slice(importPrefix.length))}).catch(() => {})`
        : `try { require(${JSON.stringify(one)}) } catch {}`,
    ).join('\n')
  const read = async (path: string): Promise<string> => {
    const module = /node_modules[\\/]pino[\\/]lib[\\/]transport\.js$/.test(path)
      ? asModule('commonjs', pinoTransport)
      : await readModule(root, path, inline.get(path) ?? readFileSync(path, 'utf8'), inline.has(path))
    const prefix = module.format === 'module' ? importPrefix : ''
    const loads = [...module.loads, ...packagesNamed(path, module).map((name) => prefix + name)]
    const isLinked = (one: string): boolean => !isOfNode(one.replace(importPrefix, '')) && one !== prefix
    const links = new Map([...module.imports, ...loads].filter(isLinked).map((one) => [one, null]))
    modules.set(path, { ...module, loads, links })
    const named = module.names.flatMap((name) => files.follow(path, name))
    return listOf([...links.keys(), ...new Set(named)])
  }
  const lists: Plugin = {
    name: 'lists',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^[^.]/ }, ({ path }) => (inline.has(path) ? { path } : undefined))
      onResolve({ filter: addOns }, () => ({ external: true }))
      onResolve({ filter: /^data:(text\/javascript|application\/json)[^,]*,/ }, ({ path: url, kind }) => {
        if (kind !== 'dynamic-import') return undefined
        const [, type = '', data = ''] = /^(.*?),(.*)/s.exec(url)!
        const hash = createHash('sha256').update(url).digest('hex').slice(0, 16)
        const path = join(root, `data-${hash}.${type.includes('json') ? 'json' : 'mjs'}`)
        inline.set(path, type.endsWith(';base64') ? Buffer.from(data, 'base64').toString() : unescape(data))
        return { path }
      })
      onResolve({ filter: /^(data|https?|file):/ }, () => ({ external: true }))
      onLoad({ filter: /./, namespace: 'file' }, async ({ path }) => {
        if (path.endsWith('.node')) return { contents: '' }
        return await read(path).then(
          (contents) => ({ contents, loader: 'js' }),
          (error: Error) => ({ errors: [{ text: `${path.slice(root.length + 1)}: ${error.message}` }] }),
        )
      })
    },
  }
  const { metafile } = await build({
    stdin: { contents: listOf(first), resolveDir: root },
    absWorkingDir: root,
    bundle: true,
    write: false,
    metafile: true,
    platform: 'node',
    conditions: [],
    logLevel: 'silent',
    plugins: [twinsPlugin(root), lists],
  })
  for (const [file, { imports }] of Object.entries(metafile.inputs))
    for (const { path, kind, original = path, external } of imports) {
      const specifier = (kind === 'dynamic-import' ? importPrefix : '') + original
      const links = modules.get(resolve(root, file))?.links
      if (!external && links?.has(specifier) && modules.has(resolve(root, path)))
        links.set(specifier, resolve(root, path))
    }
  return modules
}

/**
 * The modules that some lead to, with themselves.
 * @param by gives the specifiers to follow
 */
export function reached(
  all: Scan,
  first: readonly string[],
  by: (one: SourceModule) => readonly string[],
): Set<string> {
  const found = new Set(first)
  for (const path of found) {
    const module = all.get(path)!
    for (const specifier of by(module)) found.add(module.links.get(specifier) ?? path)
  }
  return found
}
