import { builtinModules, isBuiltin, SourceMap } from 'node:module'
import { posix } from 'node:path'
import { addOns, appFolder, type CodeBundle, hooks, nativePrefix, packageOf, twins } from '../bundle/bundle.ts'
import { insteadOfAddOn, systemError, Unavailable } from './code-error.ts'
import { inApp, isPath, Resolver } from './resolver.ts'

/** What a loader needs of its process, simulated or real. */
export interface LoaderHost {
  readonly bundle: CodeBundle
  /** A module of Node, by its name with or without `node:`. */
  builtin(name: string): unknown
  /**
   * Gives a warning at the end of the run.
   * @param what the code did, and what to do
   */
  warn(what: string): void
  /** The code has tried to load the add-on of a package. */
  onAddOn?(name: string): void
  /** Translates a specifier, where `process.cwd()` is not the folder of the bundle. */
  inBundle?(specifier: string): string
}

export interface Loader {
  /** The names by which the text of the bundle reaches the loader. */
  readonly names: Readonly<Record<string, unknown>>
  /** The implementation of `process.getBuiltinModule`. */
  readonly getBuiltinModule: (name: string) => unknown
}

/** How the text of a bundle runs a module: a function for CommonJS, and for an ES module `import` if it awaits at its top level, else `require`. */
type Definition = ((...given: unknown[]) => void) | { require?(): object; import?(): Promise<object> }

interface Module {
  id: string
  filename: string
  path: string
  paths: string[]
  exports: unknown
  loaded: boolean
  parent: Module | null | undefined
  children: Module[]
  require(specifier: string): unknown
  load(filename: string): void
}

const pathOf = (specifier: string | URL): string =>
  String(specifier).startsWith('file:') ? decodeURIComponent(new URL(specifier).pathname) : String(specifier)

const urlOf = (filename: string): string =>
  isBuiltin(filename) ? filename.replace(/^(node:)?/, 'node:') : `file://${encodeURI(filename)}`

const nodeModulePaths = (folder: string): string[] => [
  ...(folder.endsWith('/node_modules') ? [] : [posix.join(folder, 'node_modules')]),
  ...(folder === '/' ? [] : nodeModulePaths(posix.dirname(folder))),
]

/**
 * The module system of one process, over the modules of its bundle. As in Node, every `require` goes through `Module.prototype.require`,
 * `Module._load`, `Module._resolveFilename` and `Module._extensions`, so that packages can hook them.
 */
export function loaderOf(host: LoaderHost): Loader {
  const resolver = Resolver.of(host.bundle)
  const { graph, filenames } = resolver
  const definitions: Record<number, Definition> = {}
  const namespaces = new Map<string, object>()

  // No class, for old packages call it without `new` to inherit from it.
  function Module(this: Module, id = '', parent?: Module): void {
    Object.assign(this, { id, path: posix.dirname(id), exports: {}, filename: null, loaded: false, children: [] })
    Object.defineProperty(this, 'parent', { value: parent, writable: true })
    parent?.children.push(this)
  }
  const moduleAt = (filename: string, parent?: Module | null): Module => {
    const module = Reflect.construct(Module, [filename, parent]) as Module
    return Object.assign(module, { filename, paths: nodeModulePaths(module.path) })
  }
  const unsupported = (what: string) => (): void =>
    host.warn(`${what}, which have no effect in a simulation. Hooks on require do: load those packages with require`)

  const system = Object.assign(Module, {
    Module,
    builtinModules: [...builtinModules],
    isBuiltin,
    SourceMap,
    globalPaths: [],
    _cache: Object.create(null) as Record<string, Module | undefined>,
    _pathCache: {},
    _extensions: { '.js': run, '.json': run, '.node': run } as Record<string, typeof run>,
    _nodeModulePaths: nodeModulePaths,
    _initPaths() {},
    createRequire: (from: string | URL) => requireOf(moduleAt(pathOf(from).replace(/\/$/, '/index.js'))),
    register: unsupported('registers hooks on import'),
    registerHooks: unsupported('registers hooks on import'),
    syncBuiltinESMExports() {},
    findSourceMap() {},
    enableCompileCache: () => ({ status: 3 }),
    _resolveFilename(specifier: string, parent?: Module | null, _isMain?: boolean, options?: { paths?: string[] }) {
      const folder = options?.paths?.[0]
      return resolve(
        specifier,
        folder === undefined ? (parent?.filename ?? main.filename) : `${inApp(folder)}/_`,
        false,
      )
    },
    _load(specifier: string, parent?: Module | null): unknown {
      const filename = system._resolveFilename(specifier, parent)
      if (isBuiltin(filename)) return getBuiltinModule(filename)
      const cached = system._cache[filename]
      if (cached !== undefined) return cached.exports
      const module = (system._cache[filename] =
        filename === main.filename && !main.loaded ? main : moduleAt(filename, parent))
      try {
        module.load(filename)
      } catch (error) {
        delete system._cache[filename]
        throw error
      }
      return module.exports
    },
  })
  Object.assign(Module.prototype, {
    require(this: Module, specifier: string) {
      return system._load(specifier, this)
    },
    load(this: Module, filename: string) {
      ;(system._extensions[posix.extname(filename)] ?? system._extensions['.js']!)(this, filename)
      this.loaded = true
    },
    _compile: (_: string, filename: string) =>
      unavailable(
        filename,
        'compiles a module while it runs',
        'Give TypeScript as it is, without ts-node or a hook like it, or compile the code first',
      ),
  })
  const main = Object.assign(moduleAt(filenames[graph.main] ?? inApp(host.bundle.entry), null), { id: '.' })

  function getBuiltinModule(name: string): unknown {
    return /^(node:)?module$/.test(name) ? system : isBuiltin(name) ? host.builtin(name) : undefined
  }

  function resolve(given: string, from: string, isImport: boolean): string {
    const specifier = host.inBundle?.(given) ?? given
    if (isBuiltin(specifier)) return specifier
    if (specifier.startsWith(nativePrefix) || addOns.test(specifier)) throw addOnError(specifier, from)
    const found = resolver.resolve(specifier, from, isImport)
    if (typeof found === 'number') return filenames[found]!
    const path = isPath(specifier) ? posix.resolve(posix.dirname(from), specifier) : undefined
    const json = path?.replace(/(\.json)?$/, '.json')
    if (json !== undefined && resolver.textOf(json) !== undefined) return json
    const name = path === undefined ? specifier : posix.relative(appFolder, path)
    if (found === 'absent') {
      const remedy = path === undefined ? 'Install it' : 'There is no such file'
      const error = new Unavailable(specifier, `requires "${specifier}", which is not in its bundle`, remedy)
      throw Object.assign(error, isImport && { code: 'ERR_MODULE_NOT_FOUND' })
    }
    const what = `loads "${name}" by a computed name, and it is not in its bundle`
    const remedy = `List ${path === undefined ? `node_modules/${name}` : 'it, or its folder,'} under "files" of the box`
    return unavailable(specifier, what, found === 'left out' ? remedy : `${remedy}, if it exists`)
  }

  /** Code may catch the error and do without the module, although Node might have loaded it. Then the warning remains. */
  function unavailable(specifier: string, what: string, remedy: string): never {
    host.warn(`${what}. ${remedy}`)
    throw new Unavailable(specifier, what, remedy)
  }

  function addOnError(specifier: string, from: string): Unavailable {
    const name = packageOf(from) ?? specifier.replace(nativePrefix, '')
    host.onAddOn?.(name)
    return new Unavailable(
      specifier,
      `loads a native add-on (${name}), which cannot run in simulated time`,
      insteadOfAddOn(name),
    )
  }

  function run(module: Module, filename: string): void {
    const index = resolver.indexOf(filename)
    if (index === undefined) return void (module.exports = JSON.parse(resolver.textOf(filename)!))
    const definition = definitions[index]
    if (typeof definition === 'function') {
      const scope = scopeOf(module)
      return definition.call(module.exports, module.exports, scope.require, module, filename, module.path, scope)
    }
    if (definition === undefined)
      unavailable(
        filename,
        `loads "${graph.modules[index]!.path}" by a computed name, though it only imports it`,
        'List it under "files" of the box',
      )
    if (definition.require === undefined)
      throw systemError(
        'ERR_REQUIRE_ASYNC_MODULE',
        `require() cannot load ${filename}, which awaits at its top level. Use import()`,
      )
    const namespace = definition.require()
    module.exports = 'module.exports' in Object(namespace) ? Reflect.get(namespace, 'module.exports') : namespace
  }

  async function importFrom(parent: Module, specifier: string | URL): Promise<object> {
    // The module that asks runs to its end first.
    await undefined
    const filename = resolve(pathOf(specifier), parent.filename, true)
    const definition = definitions[resolver.indexOf(filename) ?? -1]
    if (typeof definition === 'object' && definition.import !== undefined) return await definition.import()
    if (!namespaces.has(filename)) {
      const exports = parent.require(filename) as object
      const isModule = typeof definition === 'object' && '__esModule' in Object(exports)
      namespaces.set(filename, isModule ? exports : namespaceOf(exports, parent))
    }
    return namespaces.get(filename)!
  }

  const mains = new Set([main.filename, ...(graph.started ?? []).map((index) => filenames[index])])
  const isMain = (module: Module): boolean => mains.has(module.filename)

  function requireOf(module: Module) {
    const resolveFrom = (specifier: string, options?: { paths?: string[] }): string =>
      system._resolveFilename(specifier, module, false, options)
    return Object.assign((specifier: string) => module.require(specifier), {
      resolve: Object.assign(resolveFrom, { paths: () => module.paths }),
      main: isMain(module) ? module : main,
      cache: system._cache,
      extensions: system._extensions,
    })
  }

  function scopeOf(module: Module) {
    const { filename, path: dirname } = module
    const resolveFrom = (specifier: string): string =>
      isPath(specifier) ? new URL(specifier, urlOf(filename)).href : urlOf(resolve(specifier, filename, true))
    return {
      module,
      require: requireOf(module),
      __filename: filename,
      __dirname: dirname,
      import: (specifier: string | URL) => importFrom(module, specifier),
      meta: { url: urlOf(filename), filename, dirname, main: isMain(module), resolve: resolveFrom },
    }
  }

  /** Stands for all ES modules as the parent of what they import. */
  const importer = moduleAt(main.filename)
  const names = {
    require: requireOf(main),
    [hooks.define]: (more: Record<number, Definition>) => Object.assign(definitions, more),
    [hooks.load]: (target: number | string) =>
      importer.require(typeof target === 'number' ? filenames[target]! : target),
    [hooks.scopeOf]: (index: number) =>
      scopeOf(system._cache[filenames[index]!] ?? moduleAt(filenames[index]!, importer)),
  }
  return { names, getBuiltinModule }
}

/** What `import()` gives of a CommonJS module. TypeScript compiles it to a `require`, which takes the `default` of a compiled module as it is. */
function namespaceOf(exports: object, { filename }: Module): object {
  const isCompiled = /\.[jt]sx$|\.c?ts$/.test(filename) && '__esModule' in Object(exports)
  return isCompiled ? exports : { ...(Object(exports) === exports && exports), default: exports }
}

/**
 * The function whose body is the text of a bundle, as a script. Its first line is number 0.
 * @param names of its parameters
 */
export const scriptOf = ({ text }: CodeBundle, names: readonly string[]): string =>
  `(function (${names.join(', ')}) { return async function () { \n${text}\n} })`

/** What a bundle has in place of native add-ons, for warnings. */
export const replacementsIn = ({ graph }: CodeBundle): string[] =>
  graph.modules.flatMap(({ replaces }) =>
    replaces === undefined
      ? []
      : `runs ${twins.get(replaces)} in place of ${replaces}, which is a native add-on. It gives the same values and takes no simulated time: count its time in "work", or model it with a part`,
  )
