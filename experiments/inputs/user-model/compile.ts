import { existsSync, readFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { BuildOptions, Message, Metafile, Plugin } from 'esbuild'
import { requireConsent } from '../../../analysis/pack/consent.ts'
import { withSourceExcerpt } from '../../../analysis/source-excerpt.ts'
import { type Fail, textOfFile } from '../../../analysis/text-of-file.ts'
import { noteInput } from '../../../analysis/write-guard.ts'
import { keepSources, ownCopy } from '../../../models/framework/user-code/import-program.ts'
import { silencedVariable } from '../../../models/framework/model/program.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { mendUsing } from './mend-using.ts'
import { noteCompiled } from './compiled-data.ts'
import { isStandIn, withoutFileReading } from './no-file-reading.ts'
import { cachedCompile, type Compiled } from './program-cache.ts'

/** Collects the absolute paths of the user's files that are read, for callers that must copy them. */
export type FilesRead = Set<string> | undefined

/** A model or study whose file does not compile: the message shows each place. */
export class ModuleFileError extends Error {
  override name = 'ModuleFileError'
}

/** `meanwhile` in a model is the copy that runs it, not the one that is installed beside the model. */
const thisCopy: Plugin = {
  name: 'meanwhile',
  setup(build) {
    build.onResolve({ filter: /^meanwhile(\/|$)/ }, ({ path }) => ({
      path: ownCopy + path.slice('meanwhile'.length),
      external: true,
    }))
  },
}

/** Imported data is decoded like any other file of the user. esbuild would take every file for UTF-8. */
const decodedData: Plugin = {
  name: 'data',
  setup(build) {
    build.onLoad({ filter: /\.(csv|txt|json)$/ }, ({ path }) => {
      const fail: Fail = (line, problem) => new Error(`${relative(process.cwd(), path)}, line ${line}: ${problem}.`)
      const contents = caught(Error, () => textOfFile(readFileSync(path), fail))
      if (contents instanceof Error) return { errors: [{ text: contents.message }] }
      return { contents, loader: path.endsWith('.json') ? 'json' : 'text' }
    })
  },
}

interface CompileOptions {
  readonly inPlace?: boolean
  readonly text?: string
  readonly read?: FilesRead
  readonly build?: Omit<BuildOptions, 'write' | 'metafile'>
  readonly explain?: (error: string) => string | undefined
}

/**
 * Makes one module of a file in TypeScript or JavaScript and all that it imports, as Node and browsers can run it. Types are checked apart,
 * in `type-errors.ts`. Data can be imported too: JSON as a value, `.csv` and `.txt` as text.
 * @param options.text the source to compile in place of the file, which then need not exist
 * @param options.inPlace whether `import.meta.url` is that of the source file, so that it can read the files beside it.
 *   Otherwise the module can read no file
 * @param options.build settings of esbuild in place of the usual ones
 * @param options.explain better words for an error of esbuild, if there are any. The first such error is shown alone
 * @throws {ModuleFileError} when it does not compile
 * @throws if one of the files is in a pack, and the user does not consent
 */
export async function compileModule(file: string, options: CompileOptions = {}): Promise<string> {
  const inputs = [options.inPlace, options.text, options.build]
  const { text, files } = await cachedCompile(file, inputs, () => compile(file, options))
  const paths = files.map((input) => resolve(dirname(file), input))
  await requireConsent([file, ...paths])
  const sources: Record<string, string> = {}
  for (const input of files.filter((one) => !/[\\/]node_modules[\\/]/.test(`/${one}`))) {
    const path = resolve(dirname(file), input)
    options.read?.add(path)
    noteInput(path)
    if (/\.[cm]?[jt]sx?$/.test(path) && existsSync(path)) sources[input] = readFileSync(path, 'utf8')
  }
  const program = mendUsing(text) + silencedLines(sources)
  keepSources(program, sources, dirname(file))
  noteCompiled(program, paths)
  return program
}

async function compile(file: string, options: CompileOptions): Promise<Compiled> {
  const { build } = await import('esbuild')
  try {
    const { outputFiles, metafile } = await build({
      ...(options.text === undefined
        ? { entryPoints: [file] }
        : { stdin: { contents: options.text, resolveDir: dirname(file), sourcefile: file } }),
      absWorkingDir: dirname(file),
      bundle: true,
      write: false,
      outdir: dirname(file),
      format: 'esm',
      platform: 'node',
      target: 'es2025',
      sourcemap: 'inline',
      sourcesContent: false,
      logLevel: 'silent',
      metafile: true,
      plugins: [thisCopy, decodedData, ...(options.inPlace === true ? [] : [withoutFileReading])],
      ...(options.inPlace === true && { define: { 'import.meta.url': JSON.stringify(pathToFileURL(file).href) } }),
      ...options.build,
    })
    const isEntry = (input: string): boolean => resolve(dirname(file), input) === file
    const onDisk = Object.keys(metafile.inputs).filter((input) => !isStandIn(input))
    const files = onDisk.filter((input) => options.text === undefined || !isEntry(input))
    const isRepeatable = Object.keys(metafile.inputs).some(isEntry) && namesEachFile(metafile, dirname(file))
    return { text: outputFiles[0]!.text, files, isRepeatable }
  } catch (error) {
    const { errors = [] } = error as { errors?: readonly Message[] }
    if (errors.length === 0) throw error
    const explained = errors.flatMap((message) => {
      const text = options.explain?.(message.text)
      return text === undefined ? [] : { ...message, text }
    })
    const shown = explained.length > 0 ? explained.slice(0, 1) : errors
    throw new ModuleFileError(shown.map((message) => describe(message, dirname(file))).join('\n'))
  }
}

/** Whether each import is of Meanwhile, of Node, or the path of its file, with its extension and without a link. */
function namesEachFile({ inputs }: Metafile, folder: string): boolean {
  return Object.entries(inputs).every(([input, { imports }]) =>
    imports.every(({ external, path, original = path }) =>
      external === true
        ? /^(?:meanwhile|<runtime>)/.test(path) || isBuiltin(path)
        : (original.startsWith('.') || isAbsolute(original)) &&
          resolve(folder, dirname(input), original) === resolve(folder, path),
    ),
  )
}

/** A statement that lists the lines with the comment `meanwhile-ignore`, since a program has no comments. Alone, it applies to the next line. */
function silencedLines(sources: Readonly<Record<string, string>>): string {
  const lines = Object.entries(sources).flatMap(([file, text]) =>
    text.split('\n').flatMap((line, i) => {
      const [, code] = /^(.*?)\/[/*]\s*meanwhile-ignore\b/.exec(line) ?? []
      return code === undefined ? [] : `${file}:${code.trim() === '' ? i + 2 : i + 1}`
    }),
  )
  return lines.length === 0 ? '' : `var ${silencedVariable} = ${JSON.stringify(lines)}\n`
}

/** The first that matches an error of esbuild is added to it. */
const adviceOnSyntax: readonly (readonly [RegExp, string])[] = [
  [/^Unexpected "="/, '. In an object, write key: value'],
  [
    /^Expected ";" but found ":"/,
    '. To return an object, write => ({ ... }). Otherwise look for a missing bracket above',
  ],
  [/^(?:Unexpected|Expected .* but found)/, '. Look for a missing bracket, comma or quote, here or in the lines above'],
  [/^Syntax error "[a-z]"/, ". A number with a unit is a text, such as '10ms'"],
  [/^Syntax error " "/, '. A comment begins with //'],
  [
    /^"yield" is a reserved word/,
    '. Only a function* can wait: give the function around it its star, or use for ... of in place of a callback',
  ],
]

function describe({ text, location }: Message, folder: string): string {
  if (location === null) return text
  const { file, line, column, lineText } = location
  // Without a semicolon, the star multiplies the value of the field above.
  const isProduct = /^\s*\*\s*[#\w]+\(/.test(lineText) && /^(?:Unexpected|Expected)/.test(text)
  const advice = isProduct
    ? '. If a field is declared above this method, end it with a semicolon'
    : (adviceOnSyntax.find(([error]) => error.test(text))?.[1] ?? '')
  return withSourceExcerpt(relative(process.cwd(), `${folder}/${file}`), line, column + 1, text + advice, lineText)
}
