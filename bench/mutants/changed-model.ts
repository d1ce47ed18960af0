import { existsSync, readdirSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin, transformSync } from 'esbuild'
import { mendUsing } from '../../runtime/bundle/mend-using.ts'
import { buildRoot, packageRoot } from '../../models/catalogue/package-root.ts'

const tsconfigRaw = {
  compilerOptions: { target: 'es2022', useDefineForClassFields: false, verbatimModuleSyntax: true },
} as const

/** One file of a model with another text. */
export interface ChangedFile {
  /** Below the root of the package. */
  readonly file: string
  readonly text: string
}

/** The files that say what a model does, below the root of the package. What it promises, and to whom, is left out. */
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
 * A model as the text of one module that exports `model`, `loadClaims`, `loadTests` and `loadTheory`, a test of every model. It holds the folder of the model, of a part
 * all parts, for these import one another; all else is imported as it was compiled, so that it is loaded, and made quick, once.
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
export const loadTheory = () => import('../../catalogue/every-model/theory.test.ts')`,
    },
    bundle: true,
    write: false,
    format: 'esm',
    platform: 'node',
    target: 'es2022',
    tsconfigRaw,
    logLevel: 'silent',
    plugins: [alone(folder), restApart(model.startsWith('parts/') ? dirname(folder) : folder, changed)],
  })
  return mendUsing(outputFiles[0]!.text)
}

/** What a text comes to once it is compiled: of two that are equal, one is no change. */
export function compiled(text: string): string {
  return transformSync(text, { loader: 'ts', tsconfigRaw, minifySyntax: true, minifyWhitespace: true }).code
}

/** Tests of every model get this one. */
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

function restApart(folder: string, changed: ChangedFile | undefined): Plugin {
  const apart = (file: string): { path: string; external: true } => ({ path: pathToFileURL(file).href, external: true })
  return {
    name: 'the rest apart',
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /./ }, ({ path, resolveDir }) => {
        if (path === 'vitest') return apart(join(buildRoot, 'bench', 'mutants', 'collected-tests.js'))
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
