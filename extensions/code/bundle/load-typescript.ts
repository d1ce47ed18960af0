/** The module hooks of `meanwhile/register`. A `.ts` or `.mts` file is compiled as an ES module, without a type check. */
import { existsSync } from 'node:fs'
import type { LoadHookSync, ResolveHookSync } from 'node:module'
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { mendUsing } from '../../../experiments/inputs/user-model/mend-using.ts'

const isTypeScript = (url: string): boolean => url.startsWith('file:') && /\.m?ts$/.test(new URL(url).pathname)

/** As for the TypeScript compiler, `./queue.js` and `./queue` may stand for `./queue.ts`. */
export const resolve: ResolveHookSync = (specifier, context, next) => {
  const { parentURL = '' } = context
  if (!isTypeScript(parentURL) || !specifier.startsWith('.')) return next(specifier, context)
  const candidates = [specifier.replace(/\.(m?)js$/, '.$1ts'), `${specifier}.ts`, `${specifier}/index.ts`]
  const found = candidates.find((path) => /\.m?ts$/.test(path) && existsSync(new URL(path, parentURL)))
  return next(found ?? specifier, context)
}

export const load: LoadHookSync = (url, context, next) => {
  if (!isTypeScript(url)) return next(url, context)
  const file = fileURLToPath(url)
  // `buildSync` reads the project's tsconfig.json, which `transform` would not. It writes nothing.
  const built = caught(Error, () =>
    buildSync({
      entryPoints: [file],
      outfile: `${file}.js`,
      write: false,
      format: 'esm',
      target: 'es2025',
      supported: { 'import-attributes': true },
      sourcemap: 'inline',
      logLevel: 'silent',
    }),
  )
  if (built instanceof Error) throw new SyntaxError(built.message)
  return { format: 'module', source: mendUsing(built.outputFiles[0]!.text), shortCircuit: true }
}
