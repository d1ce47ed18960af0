/** The text of a study as others get it: see experiments/inputs/hidden-values.ts. Its comments and its layout stay. */
import { isAlias, isMap, isNode, isPair, isScalar, type Node, type Pair, parseDocument, visit } from 'yaml'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import { shortHash } from '../../../models/framework/values/hash.ts'
import { hide } from '../../inputs/hidden-values.ts'
import { linkTo } from '../study-link.ts'
import { isInlineCode } from '../system/code-box.ts'
import { expandShortBoxes } from '../system/short-boxes.ts'

/** A value of an environment variable in a study. */
export interface WrittenVariable {
  readonly name: string
  /** Such as `api.env.RETRIES`. */
  readonly parameter: string
  readonly value: PlainValue
  /** Whether it is the default of a variable that is under `vary`. */
  readonly isVaried: boolean
}

/** Keys under which the values of a variable are the levels of a factor. */
const ofFactors = new Set(['vary', 'derive', 'also', 'skip'])

/**
 * A study in YAML or JSON with other values for its variables.
 * @param code gives what replaces the code in the study; without it the code stays
 */
export function withVariables(
  text: string,
  replace: (variable: WrittenVariable) => PlainValue,
  code?: (written: string) => string,
): string {
  const document = parseDocument(text)
  if (document.errors.length > 0) return text
  expandShortBoxes(document)
  const edits: (readonly [Node, unknown])[] = []
  const varied = new Set<string>()
  const keysOf = (path: readonly unknown[]): string[] => path.filter(isPair).map(({ key }: Pair) => String(key))
  visit(document, { Pair: (_, { key }, path) => void (keysOf(path).at(-1) === 'vary' && varied.add(String(key))) })
  visit(document, {
    Pair(_, { key, value: node }, path) {
      const scalar = isAlias(node) ? node.resolve(document) : node
      if (!isNode(node) || !isScalar<PlainValue | null>(scalar) || scalar.value === null) return
      const { value } = scalar
      const keys = [...keysOf(path), String(key)].filter((one) => one !== '<<')
      const isInBox = keys.at(-3) === 'system'
      if (code !== undefined && isInBox && keys.at(-1) === 'code' && isInlineCode(value)) {
        const box = path.at(-1)
        // The short form of a box has no other place for the parts that it calls.
        const isShort = isMap(box) && box.range === node.range
        edits.push([node, isShort ? { ...(box.toJSON() as object), code: code(value) } : code(value)])
      }
      const [, parameter, name] = /(\w+\.(?:only\.\d+\.)?env\.(\w+))$/.exec(keys.join('.')) ?? []
      if (name === undefined || ofFactors.has(keys[keys[0] === 'variants' ? 2 : 0]!)) return
      const other = replace({
        name,
        parameter: parameter!,
        value,
        isVaried: keys.at(-2) === 'env' && varied.has(parameter!),
      })
      if (other !== value) edits.push([node, other])
    },
  })
  return edits.reduceRight((rest, [{ range }, value]) => {
    const [from, to] = range!
    return rest.slice(0, from) + JSON.stringify(value) + (rest[to - 1] === '\n' ? '\n' : '') + rest.slice(to)
  }, text)
}

/** A number that the study varies stays, since only that default lets its levels be a range. */
const hidden = ({ name, value, isVaried }: WrittenVariable): PlainValue =>
  isVaried && typeof value === 'number' ? value : hide(name, value)

/** A study without the values of its variables, other than the levels of factors. */
export const withoutEnv = (text: string): string => (text.includes('env') ? withVariables(text, hidden) : text)

/** As `linkTo`, for a study that may have boxes of code: the link has neither their code nor their `env`. */
export function linkWithoutCode(study: object | string, opens?: Parameters<typeof linkTo>[1]): string {
  const text = typeof study === 'string' ? study : JSON.stringify(study)
  const leftOut = (code: string): string =>
    /^\/\/ \$code@\w+\n$/.test(code) ? code : `// $code@${shortHash(code, 16)}\n`
  return linkTo(withVariables(text, hidden, leftOut), opens, text)
}
