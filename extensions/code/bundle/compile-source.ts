import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { build } from 'esbuild'
import { isInPackage } from '../../../experiments/inputs/user-model/compiled-data.ts'

/**
 * Compiles one file of TypeScript, JSX or new syntax to JavaScript for Node 26. Its imports and exports stay as they are.
 * @param isInline whether the source is not the text of the file
 * @returns it with an inline source map; undefined if it has errors, which the bundler reports
 * @throws if the file needs TypeScript, and there is none
 */
export async function compileSource(path: string, source: string, isInline: boolean): Promise<string | undefined> {
  const withMetadata = isInPackage(path) ? undefined : withDecoratorMetadata(path, source)
  if (withMetadata !== undefined) return withMetadata
  // A build and not a transform, for only that reads the tsconfig.json of the file.
  const { outputFiles } = await build({
    ...(isInline
      ? { stdin: { contents: source, loader: 'ts', resolveDir: dirname(path), sourcefile: path } }
      : { entryPoints: [path] }),
    // The default is the current folder when esbuild was loaded, which may be gone.
    absWorkingDir: dirname(path),
    outdir: dirname(path),
    outExtension: { '.js': '.compiled' },
    write: false,
    // For a browser, esbuild would put a constant in place of `process.env.NODE_ENV`.
    platform: 'node',
    target: 'node26',
    legalComments: 'none',
    sourcemap: 'inline',
    sourcesContent: false,
    logLevel: 'silent',
  }).catch(() => ({ outputFiles: [] }))
  return outputFiles[0]?.text
}

/** What is needed of the package typescript, up to version 6. */
interface TypeScript {
  transpileModule?(source: string, options: object): { outputText: string }
}

/** Whether the nearest tsconfig.json, or one that it extends, sets `emitDecoratorMetadata`. */
function wantsMetadata(folder: string, name = 'tsconfig.json'): boolean {
  const file = join(folder, name)
  if (!existsSync(file)) return name === 'tsconfig.json' && dirname(folder) !== folder && wantsMetadata(dirname(folder))
  const text = readFileSync(file, 'utf8').replaceAll(/^[ \t]*(\/\/.*|\/\*[^]*?\*\/)/gm, '')
  const stated = /"emitDecoratorMetadata"\s*:\s*(\w+)/.exec(text)?.[1]
  const base = /"extends"\s*:\s*"(\..*?)(\.json)?"/.exec(text)?.[1]
  return stated === undefined ? base !== undefined && wantsMetadata(dirname(file), `${base}.json`) : stated === 'true'
}

function typeScriptOf(path: string): TypeScript {
  try {
    return createRequire(path)('typescript') as TypeScript
  } catch {
    return {}
  }
}

/**
 * NestJS and its like inject by the types of parameters, which esbuild does not emit. The user's own TypeScript compiles such files.
 * @returns JavaScript with an inline source map; undefined for any other file
 * @throws if the file needs TypeScript, and there is none
 */
function withDecoratorMetadata(path: string, source: string): string | undefined {
  if (!/\.[mc]?ts$/.test(path) || !/^[ \t]*(export\s+)?@\w/m.test(source) || !wantsMetadata(dirname(path)))
    return undefined
  const { transpileModule } = typeScriptOf(path)
  if (transpileModule === undefined)
    throw new Error(
      'its decorators need "emitDecoratorMetadata", which takes the package typescript in version 5 or 6; install that, or give the compiled JavaScript as "code"',
    )
  // An interface that is imported for a parameter stays in the output, and only CommonJS lets an import be missing.
  const needsModule = /^(\S.*= )?await\b|\bimport\.meta\b/m.test(source)
  const compilerOptions = {
    module: needsModule ? 'esnext' : 'commonjs',
    target: 'es2022',
    useDefineForClassFields: false,
    esModuleInterop: true,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    inlineSourceMap: true,
  }
  return transpileModule(source, { fileName: path, compilerOptions }).outputText
}
