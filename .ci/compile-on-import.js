// Lets Node import the sources in tests. Vitest's own module runner loads more slowly, and turns every use of an import into a call of a
// getter, which slows simulations down.
import { readFileSync } from 'node:fs'
import { register } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import { globSync } from 'tinyglobby'

// Node runs the hook in a thread of its own, which loads this file again.
if (isMainThread) register(import.meta.url)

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

async function compile(url) {
  const { transform } = await import('esbuild')
  const sourcefile = fileURLToPath(url)
  const text = readFileSync(sourcefile, 'utf8')
  const options = {
    ...(text.includes('import.meta.glob') && { banner: withGlob }),
    loader: 'ts',
    target: 'es2022',
    sourcemap: 'inline',
    sourcesContent: false,
    sourcefile,
    tsconfigRaw,
  }
  return (await transform(text, options)).code
}

let mending

/** The hook that Node calls for each module. */
export async function load(url, context, next) {
  if (!url.startsWith('file:') || !new URL(url).pathname.endsWith('.ts')) return next(url, context)
  // From its source, so that tests need no build.
  mending ??= compile(new URL('../experiments/own-code/bundle/mend-using.ts', import.meta.url)).then(
    (code) => import(`data:text/javascript,${encodeURIComponent(code)}`),
  )
  const { mendUsing } = await mending
  return { format: 'module', source: mendUsing(await compile(url)), shortCircuit: true }
}
