import { existsSync, readFileSync } from 'node:fs'
import { dirname, extname, join, posix, relative, resolve } from 'node:path'
import { createRequire } from 'node:module'
import { build, type Loader, type OnLoadResult, type Plugin } from 'esbuild'
import { appFolder, isInPackage } from './bundle.ts'

/**
 * What is in front of `node_modules` in a path from the folder of the study, if it names folders outside: a symbolic link has led there, and the
 * names are those of one machine.
 */
export const outsidePrefix = /^(\.\.\/)+(?!\.\.\/|node_modules\/).*?\/(?=node_modules\/)/

/** Prepares the source files that esbuild cannot take as they are. @param root folder of the study */
export function loadSources(root: string): Plugin {
  return {
    name: 'sources',
    setup: ({ onLoad }) =>
      onLoad({ filter: /\.[mc]?[jt]sx?$/, namespace: 'file' }, async ({ path }) => {
        const source = readFileSync(path, 'utf8')
        const file = relative(root, path).replaceAll('\\', '/')
        let compiled: string | undefined
        try {
          compiled = isInPackage(file) ? undefined : withDecoratorMetadata(path, source)
        } catch (error) {
          return { errors: [{ text: `${file}: ${(error as Error).message}` }] }
        }
        const define = ownPathOf(file, source)
        if (define !== undefined) return await withOwnPath(path, define, compiled)
        return compiled === undefined ? undefined : { contents: compiled, loader: 'js' }
      }),
  }
}

/**
 * Each module keeps its own `__dirname` and `import.meta.url`, below the folder that stands for that of the study.
 * @returns what replaces these names; undefined if the source has none of them
 */
function ownPathOf(file: string, source: string): Record<string, string> | undefined {
  if (!/\b__(dir|file)name\b|\bimport\.meta\b|\brequire\.main\b/.test(source)) return undefined
  const filename = posix.join(appFolder, file.replace(outsidePrefix, ''))
  const meta = { url: `file://${encodeURI(filename)}`, filename, dirname: posix.dirname(filename) }
  return {
    __filename: JSON.stringify(filename),
    __dirname: JSON.stringify(meta.dirname),
    ...Object.fromEntries(Object.entries(meta).map(([key, value]) => [`import.meta.${key}`, JSON.stringify(value)])),
    // A server that listens only if it is the main module is meant to listen.
    ...(!isInPackage(file) && { 'require.main': 'module', 'import.meta.main': 'true' }),
  }
}

async function withOwnPath(
  path: string,
  define: Record<string, string>,
  compiled?: string,
): Promise<OnLoadResult | undefined> {
  const loader = extname(path).replace(/^\.[mc]?/, '') as Loader
  // A build and not a transform, for only that reads the tsconfig.json of the file. The bundler reports its errors again.
  const { outputFiles } = await build({
    ...(compiled === undefined
      ? { entryPoints: [path], loader: { [extname(path)]: loader } }
      : { stdin: { contents: compiled, resolveDir: dirname(path), sourcefile: path } }),
    outdir: dirname(path),
    write: false,
    define,
    sourcemap: 'inline',
    sourcesContent: false,
    logLevel: 'silent',
  }).catch(() => ({ outputFiles: [] }))
  return outputFiles[0] && { contents: outputFiles[0].text, loader: loader.endsWith('x') ? 'jsx' : 'js' }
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
  const own = /"emitDecoratorMetadata"\s*:\s*(\w+)/.exec(text)?.[1]
  const base = /"extends"\s*:\s*"(\..*?)(\.json)?"/.exec(text)?.[1]
  return own === undefined ? base !== undefined && wantsMetadata(dirname(file), `${base}.json`) : own === 'true'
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

/** Code that is written inside a study. */
export interface InlineCode {
  /** TypeScript or JavaScript. */
  readonly text: string
  /** Line of the study on which it begins, counted from 1. */
  readonly line: number
  /** Spaces in front of its lines there. */
  readonly indent: number
}

/** What the entry of a bundle imports in place of a file. */
export const inlineImport = 'study:code'

/**
 * Makes inline code a module with the path of its study and at its line there, so that imports, errors and stacks need no translation.
 * @param file name of the study in the folder `root`
 */
export function inlineCode(root: string, file: string, { text, line }: InlineCode): Plugin {
  const path = resolve(root, file)
  return {
    name: 'inline code',
    setup({ onResolve, onLoad, esbuild }) {
      onResolve({ filter: new RegExp(`^${inlineImport}$`) }, () => ({ path, pluginData: inlineImport }))
      onLoad({ filter: /./, namespace: 'file' }, async ({ pluginData }) => {
        if (pluginData !== inlineImport) return undefined
        const source = '\n'.repeat(line - 1) + text
        const define = ownPathOf(file, source)
        const options = { loader: 'ts', sourcefile: file, sourcemap: 'inline', sourcesContent: false } as const
        // The bundler reports the errors again.
        const compiled = define && (await esbuild.transform(source, { ...options, define }).catch(() => undefined))
        return compiled ? { contents: compiled.code, loader: 'js' } : { contents: source, loader: 'ts' }
      })
    },
  }
}
