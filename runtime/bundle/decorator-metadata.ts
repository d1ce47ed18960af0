import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

/** What is needed of the package typescript, up to version 6. */
interface TypeScript {
  transpileModule?(source: string, options: object): { outputText: string }
}

/** Whether the nearest tsconfig.json, or one that it extends, sets `emitDecoratorMetadata`. */
function wantsMetadata(folder: string, name = 'tsconfig.json'): boolean {
  const file = join(folder, name)
  if (!existsSync(file)) return name === 'tsconfig.json' && dirname(folder) !== folder && wantsMetadata(dirname(folder))
  const text = readFileSync(file, 'utf8').replaceAll(/^\s*(\/\/.*|\/\*[^]*?\*\/)/gm, '')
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
export function withDecoratorMetadata(path: string, source: string): string | undefined {
  if (!/\.[mc]?ts$/.test(path) || !/^\s*(export\s+)?@\w/m.test(source) || !wantsMetadata(dirname(path)))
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
