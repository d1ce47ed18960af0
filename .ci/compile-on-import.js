// Lets Node import the sources in tests. Vitest's own module runner loads more slowly, and turns every use of an import into a call of a
// getter, which slows simulations down.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { createRequire, registerHooks } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import { transformSync } from 'rolldown/utils'
import { mendUsing } from '../experiments/inputs/user-model/mend-using.ts'

const require = createRequire(import.meta.url)

/** Vite's `import.meta.glob`, which the explorer uses to load modules and texts when they are needed. */
export function glob(from, patterns, { query, import: name } = {}) {
  const load = async (path) => {
    const url = new URL(path, from)
    const module = query === '?raw' ? { default: readFileSync(url, 'utf8') } : await import(url.href)
    return name === undefined ? module : module[name]
  }
  const paths = globSync(patterns, { cwd: fileURLToPath(new URL('.', from)) }).sort()
  return Object.fromEntries(paths.map((path) => [path, () => load(path)]))
}

const withGlob = `import { glob as __glob } from '${import.meta.url}'; import.meta.glob = __glob.bind(undefined, import.meta.url);`

const tsconfigRaw = { compilerOptions: { useDefineForClassFields: false, verbatimModuleSyntax: true } }

/** The text that replaces a file, under `npm run mutants`. */
const mutant = JSON.parse(process.env.MEANWHILE_MUTANT ?? '{}')

/** Oxc is ten times as fast as esbuild here, but needs a library at run time for `using`, and for a closing script tag in a template. */
function compile(url) {
  const sourcefile = fileURLToPath(url)
  const source = mutant[sourcefile] ?? readFileSync(sourcefile, 'utf8')
  const text = source.includes('import.meta.glob') ? withGlob + source : source
  if (/\busing \w+ (=|of)\s|<\/script/.test(text)) {
    const options = { loader: 'ts', target: 'es2025', sourcemap: 'inline', sourcesContent: false }
    return require('esbuild').transformSync(text, { ...options, sourcefile, tsconfigRaw }).code
  }
  const { code, map, errors } = transformSync(sourcefile, text, { sourcemap: true, tsconfig: tsconfigRaw })
  if (errors.length > 0) throw errors[0]
  const inline = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined })).toString('base64')
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${inline}`
}

/** The hook that Node calls for each import. */
function resolve(specifier, context, next) {
  // Vitest's own hook reports every import to its main process, which needs them only to watch files.
  if (specifier === '#nodejs-worker-loader' && process.env.VITEST_MODE === 'RUN')
    return { url: 'data:text/javascript,', shortCircuit: true }
  // The sources name each other by full relative paths. Node would look for links and for a package.json each time.
  if (/^\..*\.ts$/.test(specifier) && context.parentURL?.startsWith('file:')) {
    const url = new URL(specifier, context.parentURL)
    if (existsSync(url)) return { url: url.href, format: 'module', shortCircuit: true }
  }
  // Without its hook, the mark by which Vitest reloads a test would be part of the file's name.
  return next(specifier.replace(/%3Fvitest=\d+$/, ''), context)
}

/** The hook that Node calls for each module. */
function load(url, context, next) {
  if (!url.startsWith('file:') || !new URL(url).pathname.endsWith('.ts')) return next(url, context)
  return { format: 'module', source: mendUsing(compile(url)), shortCircuit: true }
}

if (isMainThread) registerHooks({ resolve, load })
