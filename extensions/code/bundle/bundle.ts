import { stepHook } from '../../../experiments/inputs/user-model/watchdog.ts'

/** The user's file with all that it can load and read, as plain data that travels with the runs. Paths count from the folder of the study. */
export interface CodeBundle {
  /** Path of the file, for messages. */
  readonly entry: string
  /**
   * The body of an async function. It hands its CommonJS modules to `hooks.define`, and then runs its ES modules. These hand the exports of the module of
   * responses to `hooks.respond` and those of the entry to `hooks.handOver`. Every loop calls `hooks.step`.
   */
  readonly text: string
  /** Its source map, as JSON. */
  readonly map: string
  /** Files that the code can read, in base64, by their paths. */
  readonly files: Readonly<Record<string, string>>
  readonly graph: ModuleGraph
}

/** What a loader needs to know of the disk. The text refers to modules by their indices. */
export interface ModuleGraph {
  readonly modules: readonly BundledModule[]
  /** Index of the entry. */
  readonly main: number
  /** The user's modules that the entry imports without a name. They count as main modules too, so that an entry can start a server. */
  readonly started?: readonly number[]
  /** Regular expressions for the paths that were searched: a file that matches is in the bundle, is left out, or does not exist. */
  readonly searched: readonly string[]
  /** Files in a folder that the code names, which are not in the bundle since they are no code or are too large. */
  readonly leftOut: readonly string[]
  /** The installed packages that the user's package.json lists, whether or not they are in the bundle. */
  readonly packages: readonly string[]
}

export interface BundledModule {
  readonly path: string
  /** What its specifiers resolve to, or null if to nothing. Those of imports have `importPrefix`, since a package can have a file for each. */
  readonly links: Readonly<Record<string, number | null>>
  /** The package with a native add-on in whose place it is loaded. */
  readonly replaces?: string
}

/** Names by which the text of a bundle reaches what runs it. */
export const hooks = {
  step: stepHook,
  handOver: '__meanwhileExports',
  respond: '__meanwhileRespond',
  /** Ties a callback that waits in the pool of `pg` to the request that has queued it. */
  bind: '__meanwhileBind',
  /** Takes functions that run modules, by index. */
  define: '__meanwhileDefine',
  /** Gives an ES module its `require`, `import.meta` and the like. */
  scopeOf: '__meanwhileScopeOf',
  /** Loads what an ES module imports, if that is no ES module. */
  load: '__meanwhileLoad',
} as const

/** The variable in which each module has its scope. */
export const scopeName = '__meanwhileScope'

export const importPrefix = 'import '

/** The folder of the study as the code sees it, on any machine. */
export const appFolder = '/app'

/** The name of the package that a path is in. */
export const packageOf = (path: string): string | undefined =>
  /.*node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/.exec(path)?.[1]?.replace('\\', '/')

/** Whether a file belongs to the pool of `pg`, or of a fork of it. */
export const isInPgPool = (path: string): boolean => packageOf(path)?.split('/').at(-1) === 'pg-pool'

/** Whether the bundle calls `hooks.bind`. */
export const hasPgPool = ({ graph }: CodeBundle): boolean => graph.modules.some(({ path }) => isInPgPool(path))

/** The name of the package that a specifier such as `pg/lib/client` begins with. */
export const packageNamed = (specifier: string): string => /^(@[^/]*\/)?[^/]*/.exec(specifier)![0]

/** Native add-ons, and the packages that find and load the add-on of another. */
export const addOns = /^(bindings|node-gyp-build|node-gyp-build-optional-packages|(@mapbox\/)?node-pre-gyp)$|\.node$/

/** Packages with a native add-on, and those that have the same interface in plain JavaScript. */
export const twins: ReadonlyMap<string, string> = new Map([['bcrypt', 'bcryptjs']])

/** What a bundle without a graph requires in place of a native add-on, before the add-on's name. */
export const nativePrefix = 'native:'
