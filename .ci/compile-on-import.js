// Lets Node import the sources in tests. Vitest's own module runner loads more slowly, and turns every use of an import into a call of a
// getter, which slows simulations down.
import { readFileSync } from 'node:fs'
import { register } from 'node:module'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'

// Node runs the hook in a thread of its own, which loads this file again.
if (isMainThread) register(import.meta.url)

const tsconfigRaw = { compilerOptions: { useDefineForClassFields: false, verbatimModuleSyntax: true } }

async function compile(url) {
  const { transform } = await import('esbuild')
  const sourcefile = fileURLToPath(url)
  const options = {
    loader: 'ts',
    target: 'es2022',
    sourcemap: 'inline',
    sourcesContent: false,
    sourcefile,
    tsconfigRaw,
  }
  return (await transform(readFileSync(sourcefile, 'utf8'), options)).code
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
