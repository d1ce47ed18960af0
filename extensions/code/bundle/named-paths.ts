import { posix } from 'node:path'
import type { AnyNode } from 'acorn'

/** In a name, a part that only a run can tell. */
export const unknown = '\0'
/** In front of a path that comes from `__dirname` or its like, and so is one of this machine. */
export const anchor = '\u0001'

/** A text in the code that may name files, folders or a package. */
export interface Name {
  readonly text: string
  /** `module`: it is loaded. `folder`: it is listed or served. `path`: it is made as paths are. `text`: any other. */
  readonly use: 'module' | 'folder' | 'path' | 'text'
}

/** The last name of an expression: `join` of `path.join`, and of `(0, path_1.join)` as TypeScript writes it. */
export function nameOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name
  if (node.type === 'MemberExpression') return nameOf(node.property)
  return node.type === 'SequenceExpression' ? nameOf(node.expressions.at(-1)!) : ''
}

const fileName = /^[\w./-]*[\w-]\.\w{1,8}$/

/** Whether a value looks like the path of a file that is no module. */
export const namesData = (value: unknown): value is string =>
  typeof value === 'string' && fileName.test(value) && !/\.[mc]?[jt]sx?$/.test(value)

/** An expression with more values than this keeps the first. */
const mostValues = 16

/** Works out the texts that the expressions of one module can have, as far as constants, `+` and the functions of `node:path` tell. */
export class Names {
  private readonly file: string
  private readonly cwd: string
  private readonly values = new Map<AnyNode, readonly string[]>()
  /** Scopes are not told apart, so a name that is declared twice is unknown. */
  private readonly variables = new Map<string, readonly string[] | undefined>()
  /** Expressions that are no part of a larger name. */
  private readonly outermost = new Map<AnyNode, Name['use']>()

  /**
   * @param file absolute path of the module
   * @param cwd that of the folder of the study
   */
  constructor(file: string, cwd: string) {
    this.file = anchor + file.replaceAll('\\', '/')
    this.cwd = anchor + cwd.replaceAll('\\', '/')
  }

  /** Takes the nodes of a tree, inner ones first. */
  visit(node: AnyNode): void {
    // A walk leaves out the keys of objects.
    if (node.type === 'Property' && node.key.type === 'Literal' && namesData(node.key.value)) this.visit(node.key)
    if (node.type === 'VariableDeclarator' && node.id.type === 'Identifier' && node.init) {
      const { name } = node.id
      this.variables.set(name, this.variables.has(name) ? undefined : this.values.get(node.init))
      if (/^_*(dir|file)name$/.test(name)) this.outermost.delete(node.init)
    } else if (node.type === 'Property' && /dir|folder/i.test(nameOf(node.key))) this.mark(node.value, 'folder')
    else if (node.type === 'CallExpression' && /^(readdir|opendir|glob|static$)/.test(nameOf(node.callee)))
      this.mark(node.arguments[0], 'folder')
    const values = this.evaluate(node)
    if (values === undefined) return
    this.values.set(node, values.slice(0, mostValues))
    this.outermost.set(node, 'callee' in node ? 'path' : 'text')
  }

  mark(node: AnyNode | undefined, use: Name['use']): void {
    if (node !== undefined && this.outermost.has(node)) this.outermost.set(node, use)
  }

  valuesOf(node: AnyNode): readonly string[] {
    return this.values.get(node) ?? [unknown]
  }

  all(): Name[] {
    return [...this.outermost].flatMap(([node, use]) => this.values.get(node)!.map((text) => ({ text, use })))
  }

  /** The values of an expression, which thereby is part of a larger one. */
  private take(node: AnyNode): readonly string[] {
    // The name of a file is looked for by itself too, since its folder may be unknown.
    if (node.type !== 'Literal' || !fileName.test(String(node.value))) this.outermost.delete(node)
    return this.valuesOf(node)
  }

  private evaluate(node: AnyNode): readonly string[] | undefined {
    switch (node.type) {
      case 'Literal':
        return typeof node.value === 'string' && node.value.length < 200 ? [node.value] : undefined
      case 'Identifier':
        return /^__(dir|file)name$/.test(node.name) ? this.place(node.name) : this.variables.get(node.name)
      case 'MemberExpression':
        return node.object.type === 'MetaProperty' ? this.place(nameOf(node)) : undefined
      case 'TemplateLiteral':
        return this.combine(node.expressions, (parts) =>
          node.quasis.map(({ value }, i) => value.cooked + (parts[i] ?? '')).join(''),
        )
      case 'BinaryExpression':
        return node.operator === '+' && this.isKnown([node.left, node.right])
          ? this.combine([node.left, node.right], (parts) => parts.join(''))
          : undefined
      case 'ConditionalExpression':
      case 'LogicalExpression': {
        const options = 'test' in node ? [node.consequent, node.alternate] : [node.left, node.right]
        return this.isKnown(options) ? options.flatMap((one) => this.take(one)) : undefined
      }
      case 'CallExpression':
      case 'NewExpression':
        return this.call(node.callee, node.arguments)
      default:
        return undefined
    }
  }

  private call(callee: AnyNode, given: readonly AnyNode[]): readonly string[] | undefined {
    const name = nameOf(callee)
    if (name === 'cwd') return [this.cwd]
    if (!this.isKnown(given)) return undefined
    if (name === 'URL' && given.length === 2)
      return this.combine(given, ([path, base]) => posix.join(base!.replace(/[^/]*$/, ''), path!))
    if (name === 'dirname') return this.combine(given, ([path]) => posix.dirname(path!))
    // Not the `join` of an array, nor `Promise.resolve`.
    const isOfPath = callee.type !== 'MemberExpression' || /path|posix|default/i.test(nameOf(callee.object))
    const isJoin = /^(join|resolve|normalize)$/.test(name) && (isOfPath || given.length > 1)
    if (!isJoin && !/^(fileURLToPath|pathToFileURL|createRequire)$/.test(name)) return undefined
    // What `createRequire` is given names no file to read.
    const values = this.combine(given, (parts) => posix.join(...parts))
    return name === 'createRequire' ? undefined : values
  }

  private place(name: string): string[] | undefined {
    if (name.endsWith('dirname')) return [posix.dirname(this.file)]
    return /(url|filename)$/.test(name) ? [this.file] : undefined
  }

  private isKnown(nodes: readonly AnyNode[]): boolean {
    return nodes.some((node) => this.values.has(node))
  }

  private combine(nodes: readonly AnyNode[], make: (parts: readonly string[]) => string): string[] {
    let rows: string[][] = [[]]
    for (const node of nodes) {
      const values = this.take(node)
      rows = rows.flatMap((row) => values.map((value) => [...row, value])).slice(0, mostValues)
    }
    return rows.map(make).filter(({ length }) => length < 1000)
  }
}
