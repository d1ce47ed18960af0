import { posix } from 'node:path'
import {
  appFolder,
  type BundledModule,
  type CodeBundle,
  importPrefix,
  type ModuleGraph,
  packageNamed,
} from '../bundle/bundle.ts'

const extensions = ['.js', '.json', '.cjs', '.mjs', '.ts', '.cts', '.mts', '.tsx', '.jsx']

export const isPath = (specifier: string): boolean => /^(\/|\.\.?(\/|$))/.test(specifier)

/** A path of a bundle as the code sees it. */
export const inApp = (path: string): string => posix.resolve(appFolder, path)

/**
 * What a specifier leads to: the index of a module, or why there is none. `absent`: Node would find none either. `left out`: it exists, and is not
 * in the bundle. `unknown`: nobody has looked.
 */
export type Resolution = number | 'absent' | 'left out' | 'unknown'

/** Finds the modules of a bundle. Fixed names were resolved when it was made; computed ones are resolved here. */
export class Resolver {
  private static readonly made = new WeakMap<CodeBundle, Resolver>()
  readonly graph: ModuleGraph
  /** By index. */
  readonly filenames: readonly string[]
  /** By their paths as the code sees them. */
  readonly files: CodeBundle['files']
  private readonly indices = new Map<string, number>()
  private readonly leftOut: ReadonlySet<string>
  private readonly searched: RegExp

  /** It keeps nothing of a run, so that all runs share one. */
  static of(bundle: CodeBundle): Resolver {
    if (!this.made.has(bundle)) this.made.set(bundle, new Resolver(bundle))
    return this.made.get(bundle)!
  }

  private constructor(bundle: CodeBundle) {
    const { graph } = bundle
    this.graph = graph
    this.files = Object.fromEntries(Object.entries(bundle.files).map(([path, bytes]) => [inApp(path), bytes]))
    this.filenames = graph.modules.map(({ path }, index) => {
      // All folders above that of the study look like the root.
      const filename = this.indices.has(inApp(path)) ? `/${index}${inApp(path)}` : inApp(path)
      this.indices.set(filename, index)
      return filename
    })
    this.leftOut = new Set(graph.leftOut.map(inApp))
    const searched = graph.searched.map((one) => one.replace(/^(\\\.\\\.\/)+/, '\\.\\./'))
    this.searched = new RegExp(`^(${searched.join('|')})$`)
  }

  indexOf(filename: string): number | undefined {
    return this.indices.get(filename)
  }

  /** The text of a file that is no module. */
  textOf(filename: string): string | undefined {
    const bytes = this.files[filename]
    return bytes === undefined ? undefined : Buffer.from(bytes, 'base64').toString()
  }

  /** @param from the filename of the module that asks, which need not exist */
  resolve(specifier: string, from: string, isImport: boolean): Resolution {
    const keys = isImport ? [importPrefix + specifier, specifier] : [specifier, importPrefix + specifier]
    const linkOf = (module: BundledModule | undefined): number | null | undefined => {
      const key = keys.find((one) => Object.hasOwn(module?.links ?? {}, one))
      return key === undefined ? undefined : module!.links[key]
    }
    const link = linkOf(this.graph.modules[this.indices.get(from) ?? -1])
    if (link !== undefined) return link ?? 'absent'
    if (isPath(specifier)) {
      const found = this.atPath(posix.resolve(posix.dirname(from), specifier))
      const name = /^\/app\/node_modules\/(.+)/.exec(specifier)?.[1]
      return found === 'unknown' && name !== undefined ? this.resolve(name, `${appFolder}/_`, isImport) : found
    }
    // Node looks for a package in ever higher folders, and so finds what the nearest module that names it has found.
    for (let folder = from; folder !== '/';) {
      folder = posix.dirname(folder)
      const prefix = posix.join(folder, '/')
      const near = this.graph.modules.filter((_, i) => this.filenames[i]!.startsWith(prefix)).map(linkOf)
      const found = near.find((one) => typeof one === 'number')
      if (found !== undefined) return found
      const inside = this.atPath(posix.join(folder, 'node_modules', specifier))
      if (typeof inside === 'number') return inside
      if (near.includes(null) && !this.graph.packages.includes(specifier)) return 'absent'
    }
    if (this.graph.packages.includes(specifier)) return 'left out'
    return this.graph.packages.includes(packageNamed(specifier)) ? 'unknown' : 'absent'
  }

  private atPath(path: string): Resolution {
    const { main = 'index' } = JSON.parse(this.textOf(`${path}/package.json`) ?? '{}') as { main?: string }
    const candidates = [path, posix.join(path, main), `${path}/index`].flatMap((one) => [
      one,
      ...extensions.map((extension) => one + extension),
      one.replace(/\.([mc]?)js$/, '.$1ts'),
    ])
    const found = candidates.find((one) => this.indices.has(one) || this.leftOut.has(one))
    if (found !== undefined) return this.indices.get(found) ?? 'left out'
    return this.searched.test(posix.relative(appFolder, path)) ? 'absent' : 'unknown'
  }
}
