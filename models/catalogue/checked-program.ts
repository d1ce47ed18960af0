/** A user's program as trials run it: with checks in its own files, and without its output, which the run itself has written. */
import type { AnyNode, Position, Program } from 'acorn'
import { type Exports, silencedVariable } from '../contract/model/program.ts'
import { addChecks, checksVariable } from './add-checks.ts'
import { Checks } from './checks.ts'
import { type FunctionForm, nameOf } from './edit-program.ts'

export interface CheckedExports {
  /** A promise of them, if the program awaits. */
  readonly exports: Exports
  readonly checks: Checks
}

export interface CheckedProgram {
  /** See `ProgramsOfRun`. */
  readonly mayDropWaits: boolean
  readonly evaluate: () => CheckedExports
}

interface Loader {
  resolve(specifier: string): string
  /** The file and line of a position in the program, such as `model.ts:12`. */
  lineAt(position: Position): string | undefined
  load(module: string): Promise<Exports>
}

/** Stands in for `node:fs`. */
const readOnlyFiles = `data:text/javascript,${encodeURIComponent(`
  import fs from 'node:fs'
  import { devNull } from 'node:os'
  export * from 'node:fs'
  export const writeFileSync = () => {}
  export const appendFileSync = () => {}
  export const writeSync = () => 0
  export const createWriteStream = () => fs.createWriteStream(devNull)
  export const openSync = (path, flags = 'r') => (flags === 'r' ? fs.openSync(path) : fs.openSync(devNull, 'w'))
  export default { ...fs, writeFileSync, appendFileSync, writeSync, createWriteStream, openSync }`)}`

const nowhere = { value: { write: () => true } }
const silentConsole = new Proxy({}, { get: () => () => {} })
const silentProcess: unknown = Object.create(process, { stdout: nowhere, stderr: nowhere })

export async function withChecks(tree: Program, form: FunctionForm, loader: Loader): Promise<CheckedProgram> {
  const isOwn = ({ type, loc }: AnyNode): boolean =>
    !/^(?:Import|Export|Return)/.test(type) &&
    /^(?!.*node_modules\/).*\.[cm]?[jt]sx?:\d+$/.test(loader.lineAt(loc!.end) ?? '')
  const lineOf = ({ loc }: AnyNode): string => loader.lineAt(loc!.start) ?? 'the model'
  const { edits, places } = addChecks(statementsOf(tree).filter(isOwn), lineOf)
  const resolve = (specifier: string): string =>
    specifier === 'fs' || specifier === 'node:fs' ? readOnlyFiles : loader.resolve(specifier)
  const { text } = form.module(resolve, edits, `${checksVariable}, console, process`)
  const evaluate = (await loader.load(text))['default'] as (...given: unknown[]) => Exports
  const silenced = silencedIn(tree)
  return {
    mayDropWaits: places.some(({ mayBeWait }) => mayBeWait),
    evaluate() {
      const checks = new Checks(places, silenced)
      return { checks, exports: evaluate(checks, silentConsole, silentProcess) }
    },
  }
}

/** The statements at the top of the files of a program. Those of a policy are the body of the function that it exports. */
function statementsOf({ body }: Program): AnyNode[] {
  const exported = body[0]?.type === 'ExportDefaultDeclaration' ? body[0].declaration : undefined
  const isPolicy = exported?.type === 'ArrowFunctionExpression' && exported.body.type === 'BlockStatement'
  return isPolicy ? (exported.body as { body: AnyNode[] }).body : body
}

function silencedIn({ body }: Program): Set<string> {
  const declared = body.flatMap((one) => (one.type === 'VariableDeclaration' ? one.declarations : []))
  const list = declared.find(({ id }) => nameOf(id) === silencedVariable)?.init
  return new Set(list?.type === 'ArrayExpression' ? list.elements.map((one) => nameOf(one!)) : [])
}
