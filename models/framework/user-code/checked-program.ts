/** A user's program for checking runs: with checks in its own files, and without the output that the run has written. */
import fs from 'node:fs'
import { devNull } from 'node:os'
import type { AnyNode, Position, Program } from 'acorn'
import { silencedVariable } from '../model/program.ts'
import { addChecks, checksVariable } from './add-checks.ts'
import type { CheckedPlace } from './checks.ts'
import { type FunctionForm, nameOf } from './edit-program.ts'
import { listReadersIn } from './list-readers.ts'

export interface CheckedProgram {
  /** A module whose default export evaluates the program. It takes the `Checks`, and what stands for `console` and `process`. */
  readonly text: string
  readonly places: readonly CheckedPlace[]
  /** See `ProgramsOfRun`. */
  readonly listReaders: readonly (readonly [source: string, reads: boolean])[]
  /** The lines whose warnings are silenced. */
  readonly silenced: readonly string[]
}

/** What the loader knows of a program. */
export interface Loader {
  resolve(specifier: string): string
  /** The file and line of a position in the program, such as `model.ts:12`. */
  lineAt(position: Position): string | undefined
}

/** The functions and classes of `node:fs` that change no file. */
const onlyReads = /^(?:[A-Z]|read|exists|[fl]?stat|access|realpath|open|close|glob|createReadStream)/

/** A module that stands in for `node:fs` or `node:fs/promises`, and changes no file. */
function readOnly(specifier: string): string {
  const isOfPromises = specifier.endsWith('promises')
  const stubbed = Object.entries(isOfPromises ? fs.promises : fs)
    .filter(([name, value]) => typeof value === 'function' && !onlyReads.test(name))
    .map(([name]) => [name, isOfPromises ? 'async () => {}' : '() => {}'])
  const nothing = JSON.stringify(devNull)
  const onlyReading = `[undefined, 'r', 'rs', ${fs.constants.O_RDONLY}]`
  const opening = (name: string): string[] => [
    name,
    `(path, flags) => (${onlyReading}.includes(flags) ? real.${name}(path) : real.${name}(${nothing}, 'w'))`,
  ]
  const special = isOfPromises
    ? [opening('open')]
    : [opening('openSync'), ['createWriteStream', `() => real.createWriteStream(${nothing})`], ['promises', 'stubs']]
  const replacements = Object.entries(Object.fromEntries([...stubbed, ...special]) as Record<string, string>)
  const lines = [
    `import real from '${specifier}'`,
    `export * from '${specifier}'`,
    isOfPromises ? '' : `import stubs from ${JSON.stringify(readOnly('node:fs/promises'))}`,
    ...replacements.map(([name, value]) => `export const ${name} = ${value}`),
    `export default { ...real, ${replacements.map(([name]) => name).join(', ')} }`,
  ]
  return `data:text/javascript;base64,${btoa(lines.join('\n'))}`
}

/** @param unchanged the statements that are as in a bundled model, and get no checks */
export function withChecks(
  program: string,
  tree: Program,
  form: FunctionForm,
  loader: Loader,
  unchanged: ReadonlySet<AnyNode>,
): CheckedProgram {
  const isOwn = ({ type, loc }: AnyNode): boolean =>
    !/^(?:Import|Export|Return)/.test(type) &&
    /^(?!.*node_modules\/).*\.[cm]?[jt]sx?:\d+$/.test(loader.lineAt(loc!.end) ?? '')
  const lineOf = ({ loc }: AnyNode): string => loader.lineAt(loc!.start) ?? 'the model'
  const statements = statementsOf(tree).filter(isOwn)
  const { edits, places } = addChecks(statements, lineOf, unchanged)
  const resolve = (specifier: string): string =>
    /^(?:node:)?fs(?:\/promises)?$/.test(specifier) ? readOnly(specifier) : loader.resolve(specifier)
  const { text } = form.module(resolve, edits, `${checksVariable}, console, process`)
  return { text, places, listReaders: [...listReadersIn(statements, program)], silenced: silencedIn(tree) }
}

/** The statements at the top of the files of a program. Those of a policy are the body of the function that it exports. */
function statementsOf({ body }: Program): AnyNode[] {
  const exported = body[0]?.type === 'ExportDefaultDeclaration' ? body[0].declaration : undefined
  const isPolicy = exported?.type === 'ArrowFunctionExpression' && exported.body.type === 'BlockStatement'
  return isPolicy ? (exported.body as { body: AnyNode[] }).body : body
}

function silencedIn({ body }: Program): string[] {
  const declared = body.flatMap((one) => (one.type === 'VariableDeclaration' ? one.declarations : []))
  const list = declared.find(({ id }) => nameOf(id) === silencedVariable)?.init
  return list?.type === 'ArrayExpression' ? list.elements.map((one) => nameOf(one!)) : []
}
