import { existsSync, readdirSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin, transformSync } from 'esbuild'
import { mendUsing } from '../../experiments/inputs/user-model/mend-using.ts'
import { buildRoot, packageRoot } from '../../models/framework/package-root.ts'

const tsconfigRaw = {
  compilerOptions: { target: 'es2025', useDefineForClassFields: false, verbatimModuleSyntax: true },
} as const

/** A mutant of a model: one of its source files, with the text that replaces it. */
export interface ChangedFile {
  /** Relative to the root of the package. */
  readonly file: string
  readonly text: string
}

/** The files of a model that may be mutated, relative to the package's root: all but its theory, claims and tests. */
export function sourcesOf(model: string): string[] {
  return filesOf(model)
    .filter((name) => !/^(.*theory|validation|.*claims|.*\.test)\.ts$/.test(name))
    .map((name) => join('models', model, name))
}

function filesOf(model: string): string[] {
  const names = readdirSync(join(packageRoot, 'models', model))
  return names.filter((name) => name.endsWith('.ts')).sort()
}

/**
 * Bundles a model, or a mutant of it, into the text of one module that exports `model`, `loadClaims`, `loadTests` and
 * `loadTheory` (the theory test that all models share). The bundle holds the model's folder; for a part it holds all
 * parts, which import one another. Other compiled code stays external, so a process loads and optimises it only once.
 */
export async function moduleOf(model: string, changed?: ChangedFile): Promise<string> {
  const folder = join(packageRoot, 'models', model)
  const tests = filesOf(model).filter((name) => name.endsWith('.test.ts'))
  const { outputFiles } = await build({
    stdin: {
      resolveDir: folder,
      contents: `export { default as model } from './model.ts'
export const loadClaims = async () => (await import('./validation.ts')).default
export const loadTests = async () => { ${tests.map((name) => `await import('./${name}')`).join('\n')} }
export const loadTheory = () => import('../../framework/catalogue/every-model/theory.test.ts')`,
    },
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    target: 'es2025',
    tsconfigRaw,
    logLevel: 'silent',
    plugins: [alone(folder), restApart(model.startsWith('parts/') ? dirname(folder) : folder, changed)],
  })
  return mendUsing(outputFiles[0]!.text)
}

/** Compiles and minifies a source text, so that mutants that amount to the same code can be recognised. */
export function compiled(text: string): string {
  return transformSync(text, { loader: 'ts', tsconfigRaw, minifySyntax: true, minifyWhitespace: true }).code
}

/** Replaces `loaded.ts`, the list of models for the shared tests, with a list of this model alone. */
function alone(resolveDir: string): Plugin {
  const contents = `import model from './model.ts'
import claims from './validation.ts'
export const loaded = new Map([['it', { model, claims }]])`
  return {
    name: 'alone',
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /^\.\/loaded\.ts$/ }, ({ path }) => ({ path, namespace: 'alone' }))
      onLoad({ filter: /./, namespace: 'alone' }, () => ({ contents, resolveDir }))
    },
  }
}

/**
 * Bundles the files in `folder`, with `changed` in place of its original. Other imports stay external where they have
 * been compiled, and `vitest` becomes collected-tests.ts.
 */
function restApart(folder: string, changed: ChangedFile | undefined): Plugin {
  const apart = (file: string): { path: string; external: true } => ({ path: pathToFileURL(file).href, external: true })
  return {
    name: 'the rest apart',
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /./ }, ({ path, resolveDir }) => {
        if (path === 'vitest') return apart(join(buildRoot, 'tools', 'mutants', 'collected-tests.js'))
        if (!path.startsWith('.')) return { path: import.meta.resolve(path), external: true }
        const file = resolve(resolveDir, path)
        const compiledFile = join(buildRoot, relative(packageRoot, file)).replace(/\.ts$/, '.js')
        // What only tests import is not compiled.
        return file.startsWith(folder + sep) || !existsSync(compiledFile) ? { path: file } : apart(compiledFile)
      })
      if (changed === undefined) return
      onLoad({ filter: /\.ts$/ }, ({ path }) =>
        path === join(packageRoot, changed.file) ? { contents: changed.text, loader: 'ts' } : undefined,
      )
    },
  }
}
