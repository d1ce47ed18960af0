import { type AnyNode, type Options, parse, type Program } from 'acorn'
import { fullAncestor } from 'acorn-walk'
import { hooks, importPrefix, isInPgPool, scopeName } from './bundle.ts'
import { isInPackage } from '../../../experiments/inputs/user-model/compiled-data.ts'
import { compileSource } from './compile-source.ts'
import { type Edit, edited, guards } from '../../../experiments/inputs/user-model/guard-loops.ts'
import { anchor, type Name, nameOf, Names, namesData, unknown } from './named-paths.ts'

/** One file of code, ready for a bundle. */
export interface SourceModule {
  /** `unreadable`: no JavaScript, or it has errors; esbuild loads or reports it. */
  readonly format: 'commonjs' | 'module' | 'unreadable'
  /** With the lines of the source, or with an inline source map. */
  readonly code: string
  /** The specifiers of its `import` and `export` statements, with `importPrefix`. */
  readonly imports: readonly string[]
  /** The specifiers that it passes to `require`, or with the prefix to `import()`. */
  readonly loads: readonly string[]
  readonly names: readonly Name[]
  /** Whether it has an `await` at its top level. */
  readonly waits: () => boolean
}

export const asModule = (format: SourceModule['format'], code: string): SourceModule => ({
  format,
  code,
  imports: [],
  loads: [],
  names: [],
  waits: () => false,
})

export const inlineMap = /\/\/# sourceMappingURL=data:application\/json;(?:charset=utf-8;)?base64,(\S+)\s*$/

const needsParsing = /\bimport\s*[(.]|[rR]equire\w*[(.]|\b(__dirname|__filename|exports|module\.)/
const importStatement =
  /(?:^|[;}]|\*\/)\s*(?:import|export)\b(?:(?:[^'"`;/]|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*?\bfrom)?\s*(['"])(.+?)\1/gm

/**
 * Tells the format of a file by its syntax, as Node does, and finds what it loads and names.
 * @param root folder of the study
 * @param isInline whether the text is code inside the study at `path`
 * @throws if the file needs TypeScript, and there is none
 */
export async function readModule(root: string, path: string, text: string, isInline: boolean): Promise<SourceModule> {
  const source = text
    .replace(/^\uFEFF/, '')
    .replace(/^#!.*/, '')
    .replaceAll('\r\n', '\n')
  if (path.endsWith('.json')) return jsonModule(source, !isInPackage(path))
  const isModule = /\.m[jt]s$/.test(path)
  const isTyped = isInline || /\.([mc]?ts|[jt]sx)$/.test(path)
  if (!isTyped && !/\.[mc]?js$|[\\/][^.]*$/.test(path)) return asModule('unreadable', source)
  const script = (code: string): SourceModule | undefined =>
    isModule ? undefined : analysed(root, path, code, { ecmaVersion: 'latest', sourceType: 'commonjs' })
  const module = (code: string): SourceModule | undefined =>
    analysed(root, path, code, { ecmaVersion: 'latest', sourceType: 'module' })
  // Most ES modules of packages only import and export, and parsing them would double the time that a bundle takes.
  if (!isTyped && isInPackage(path) && /^(import|export)\b/m.test(source) && !needsParsing.test(source)) {
    const imports = Array.from(source.matchAll(importStatement), ([, , specifier]) => importPrefix + specifier!)
    return {
      ...asModule('module', source),
      imports,
      waits: () => source.includes('await') && !!module(source)?.waits(),
    }
  }
  const asItIs = isTyped ? undefined : (script(source) ?? module(source))
  if (asItIs !== undefined) return asItIs
  const compiled = await compileSource(path, source, isInline)
  if (compiled === undefined) return asModule('unreadable', source)
  return script(`${isTyped ? `'use strict';` : ''}${compiled}`) ?? module(compiled) ?? asModule('unreadable', source)
}

/** @param isOwn whether it is the user's, whose configuration may name files */
function jsonModule(source: string, isOwn: boolean): SourceModule {
  try {
    const compact = JSON.stringify(JSON.parse(source))
    const names = (isOwn ? compact.split('"') : []).filter(namesData).map((text): Name => ({ text, use: 'text' }))
    return { ...asModule('commonjs', `module.exports = JSON.parse(${JSON.stringify(compact)})`), names }
  } catch {
    return asModule('unreadable', source)
  }
}

const isStrict = (node: AnyNode): boolean =>
  node.type === 'ClassBody' ||
  ((node.type === 'Program' || node.type === 'BlockStatement') &&
    node.body.some((one) => 'directive' in one && one.directive === 'use strict'))

/** Whether a function is `require` under one of its usual names, or resolves as it does. */
function isRequire(callee: AnyNode): boolean {
  if (callee.type === 'CallExpression') return nameOf(callee.callee) === 'createRequire'
  if (callee.type === 'MemberExpression' && nameOf(callee) === 'resolve') return isRequire(callee.object)
  return /^(_*require[\d_$]*|(?!create)\w+Require)$/.test(nameOf(callee))
}

const waitsHere = (node: AnyNode): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'ForOfStatement' && node.await) ||
  (node.type === 'VariableDeclaration' && node.kind === 'await using')

/** Such a statement is a syntax error in the function of a CommonJS module, so Node takes its file for an ES module. */
const redeclaresParameter = (node: AnyNode): boolean =>
  node.type === 'VariableDeclaration' &&
  node.kind !== 'var' &&
  node.declarations.some(({ id }) => /^(exports|require|module|__filename|__dirname)$/.test(nameOf(id)))

/** TypeScript that is compiled to CommonJS has `require` and `__dirname` beside its imports. This declares those that an ES module uses. */
function asInCommonJs({ body }: Program, code: string, used: ReadonlySet<string>): Edit[] {
  const declared = body
    .map((one) => ('declaration' in one && one.declaration) || one)
    .flatMap((one): readonly AnyNode[] => {
      if (one.type === 'ImportDeclaration') return one.specifiers.map(({ local }) => local)
      return one.type === 'VariableDeclaration'
        ? one.declarations.map(({ id }) => id)
        : 'id' in one && one.id
          ? [one.id]
          : []
    })
    .flatMap(({ start, end }) => code.slice(start, end).split(/\W+/))
  // A file with imports and `module.exports` gets its `module` from esbuild.
  const isMixed = /\bmodule\.exports\b/.test(code) && !body.some(({ type }) => type.startsWith('Export'))
  const names = ['require', '__filename', '__dirname', ...(isMixed ? [] : ['module'])]
  const free = names.filter((name) => used.has(name) && !declared.includes(name))
  const mains = isMixed ? [...code.matchAll(/\brequire\.main(?= ===? module)/g)] : []
  return [
    ...free.map((name): Edit => [0, 0, `var ${name} = ${scopeName}.${name};`]),
    ...mains.map(({ index, 0: found }): Edit => [index, index + found.length, 'module']),
  ]
}

/** @returns undefined if the code does not have the syntax that `options` ask for */
function analysed(root: string, path: string, code: string, options: Options): SourceModule | undefined {
  const isScript = options.sourceType === 'commonjs'
  const edits: Edit[] = []
  const onComment = (_: boolean, text: string, from: number, to: number): void => {
    if (!text.startsWith('# sourceMappingURL=data:')) edits.push([from, to, ` ${text.replaceAll(/.+/g, '')}`])
  }
  let tree: Program
  try {
    tree = parse(code, { ...options, ...(isScript && { onComment }) })
  } catch {
    return undefined
  }
  if (isScript && tree.body.some(redeclaresParameter)) return undefined
  const isOwn = !isInPackage(path)
  const guardsOf = guards(() => isOwn)
  const names = new Names(path, root)
  const imports = new Set<string>()
  const loads = new Set<string>()
  const used = new Set<string>()
  let waits = false
  const load = (node: AnyNode | undefined, prefix: string): void => {
    // A `data:` URL can be longer than any name.
    const fixed = node?.type === 'Literal' && typeof node.value === 'string' ? [node.value] : undefined
    for (const text of fixed ?? (node === undefined ? [] : names.valuesOf(node)))
      if (!text.includes(unknown) && !text.startsWith(anchor)) loads.add(prefix + text)
    names.mark(node, 'module')
  }
  fullAncestor(tree, (node, _, ancestors) => {
    if (isScript) for (const edit of guardsOf(node)) edits.push(edit)
    if (node.type === 'Identifier') used.add(node.name)
    else if (node.type === 'MetaProperty' && node.meta.name === 'import')
      edits.push([node.start, node.end, `${scopeName}.meta`])
    else if (node.type === 'ImportExpression') {
      edits.push([node.start, node.start + 'import'.length, `${scopeName}.import`])
      load(node.source, importPrefix)
    } else if ('source' in node && node.source) imports.add(importPrefix + String(node.source.value))
    else if (node.type === 'CallExpression') {
      const { callee } = node
      if (isRequire(callee)) load(node.arguments[0], '')
      else if (callee.type === 'MemberExpression' && callee.object.type === 'MetaProperty')
        load(node.arguments[0], importPrefix)
      // In sloppy mode, `this` of such a function would be the real global object.
      else if (
        isScript &&
        callee.type === 'FunctionExpression' &&
        ![...ancestors, callee.body].some(isStrict) &&
        /\bthis\b/.test(code.slice(callee.start, callee.end))
      )
        edits.push([callee.end, callee.end, '.bind(globalThis)'])
    }
    // A script reads `await (x)` as a call.
    const isWait = waitsHere(node) || (node.type === 'Identifier' && node.name === 'await')
    if (isWait && !ancestors.some((one) => 'params' in one)) waits = true
    names.visit(node)
  })
  if (isScript && waits) return undefined
  if (!isScript) for (const edit of asInCommonJs(tree, code, used)) edits.push(edit)
  // A query that waits in the pool of `pg` is called back by the one that releases the connection, and would get the class and the priority of that.
  const written = edited(code, edits)
  const bound = isInPgPool(path)
    ? written.replace(/(\bclass PendingItem \{.{0,200}?\bthis\.callback = )(\w+)/s, `$1${hooks.bind}($2)`)
    : written
  const format = isScript ? 'commonjs' : 'module'
  return { format, code: bound, imports: [...imports], loads: [...loads], names: names.all(), waits: () => waits }
}
