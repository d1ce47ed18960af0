/**
 * Keeps models and parts from reading files. A saved run is reused while its program is the same, so all data must be
 * imported into the program. Its imports of Node's modules lead to stand-ins, in which the functions that read throw
 * an error. All others remain, so a model can write a log.
 */
import type { Plugin } from 'esbuild'
import { fileReadError } from '../../../models/framework/model/program.ts'

const inBoth = ['readFile', 'readdir', 'readlink', 'opendir', 'glob']
const callbackForms = [...inBoth, 'read', 'readv']

/** The functions that give the contents of a file or a folder, by their module. */
const reading: Readonly<Record<string, readonly string[]>> = {
  fs: [
    ...callbackForms.flatMap((name) => [name, `${name}Sync`]),
    'createReadStream',
    'ReadStream',
    'FileReadStream',
    'openAsBlob',
  ],
  'fs/promises': inBoth,
  module: [],
}

/** Further exports that differ from Node's, as source text. A file handle has methods that read, so it is only for writing. */
const adapted: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  fs: { promises: 'promisesStandIn' },
  'fs/promises': {
    open: `(path, flags, mode) => {
      const writes = typeof flags === 'number' ? flags & real.constants.O_WRONLY : /^(?:w|a[sx]?$)/.test(flags)
      return writes ? real.open(path, flags, mode) : refuse(open, 'open', path)
    }`,
  },
  module: {
    createRequire: `(from) => {
      const realRequire = real.createRequire(from)
      const standIns = { fs: fsStandIn, 'fs/promises': promisesStandIn, module: moduleStandIn }
      function load(name) {
        if (!real.isBuiltin(name)) refuse(load, 'require', name)
        return standIns[name.replace('node:', '')] ?? realRequire(name)
      }
      return Object.assign(load, realRequire)
    }`,
  },
}

/** The stand-ins that the adapted exports use. */
const imports: Readonly<Record<string, readonly string[]>> = {
  fs: ["import promisesStandIn from 'fs/promises'"],
  module: [
    "import fsStandIn from 'fs'",
    "import promisesStandIn from 'fs/promises'",
    "import moduleStandIn from 'module'",
  ],
}

const advice =
  'a model or a part cannot read files, because saved runs would not notice an edit. ' +
  "Import the file instead, as .json, .csv or .txt: import data from './data.csv'"

function standIn(module: string): string {
  const refused = reading[module]!.map((name) => [name, `function (path) { refuse(${name}, '${name}', path) }`])
  const replaced = [...refused, ...Object.entries(adapted[module] ?? {})]
  return [
    `import real from 'node:${module}'`,
    `export * from 'node:${module}'`,
    ...(imports[module] ?? []),
    'function refuse(called, name, path) {',
    `  const error = new TypeError(name + '(' + String(path) + '): ' + ${JSON.stringify(advice)})`,
    `  error.code = '${fileReadError}'`,
    // The error then points to the line that has made the call.
    '  Error.captureStackTrace(error, called)',
    '  throw error',
    '}',
    ...replaced.map(([name, source]) => `export const ${name} = ${source}`),
    `export default { ...real, ${replaced.map(([name]) => name).join(', ')} }`,
  ].join('\n')
}

const namespace = 'no-file-reading'
/** As part of a package, a stand-in gets none of the checks for the user's own files. */
const folder = '/node_modules/'

/** Whether an input of the compiler is a stand-in, and so no file. */
export const isStandIn = (input: string): boolean => input.startsWith(`${namespace}:`)

/** The plug-in that puts the stand-ins in place. */
export const withoutFileReading: Plugin = {
  name: namespace,
  setup(build) {
    // Without Node's modules, as in a policy, there is nothing to replace.
    if (build.initialOptions.platform !== 'node') return
    const filter = new RegExp(`^(?:node:)?(?:${Object.keys(reading).join('|')})$`)
    build.onResolve({ filter }, ({ path, kind, namespace: importer }) => {
      const isRealModule = importer === namespace && path.startsWith('node:')
      // A program cannot `require` a module of Node at all.
      if (isRealModule || kind === 'require-call') return undefined
      return { namespace, path: folder + path.replace('node:', '') }
    })
    build.onLoad({ filter: /^/, namespace }, ({ path }) => ({ contents: standIn(path.slice(folder.length)) }))
  },
}
