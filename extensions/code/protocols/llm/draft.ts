import { charactersPerToken, type Fields, fieldsOf, listOf, tokensIn } from './prompt.ts'
import type { Answer, Question, ToolCall } from './api.ts'
import { mixed as mixBits } from '../../../../models/framework/formulas/mixed.ts'

/** The answer of a model, as a study declares it under `respond`. */
export interface DeclaredAnswer {
  readonly text?: string | undefined
  /** Arguments that are left out are made from the tool's schema. */
  readonly toolCalls?: readonly { readonly name: string; readonly arguments?: unknown }[] | undefined
  /** How many answers with a tool call the model gives before it answers the user. */
  readonly toolRounds?: number | undefined
}

const keys = new Set(['text', 'json', 'toolCalls', 'toolRounds'])

/**
 * Reads an answer under `respond`: a short form (a text, or an object with `keys`), or a whole HTTP body.
 * @param round chooses from a list of answers, whose last one repeats
 * @returns the short form; the problem, in words, if it is wrong; undefined for a whole body
 */
export function parseDeclared(declared: unknown, round: number): DeclaredAnswer | string | undefined {
  if (declared === undefined) return {}
  if (Array.isArray(declared)) return parseDeclared(declared[Math.min(round, declared.length - 1)], round)
  if (typeof declared === 'string') return /^\s*(data|event):/.test(declared) ? undefined : { text: declared }
  if (declared instanceof Uint8Array || !Object.keys(fieldsOf(declared)).some((key) => keys.has(key))) return undefined
  const fields = declared as Fields
  // A whole body of the Responses API can have a `text` too.
  if (['id', 'object', 'output', 'choices', 'content'].some((key) => key in fields)) return undefined
  const other = Object.keys(fields).find((key) => !keys.has(key))
  if (other !== undefined) return `the key "${other}"`
  const { text, json, toolCalls, toolRounds } = fields
  if (text !== undefined && typeof text !== 'string') return `text: ${JSON.stringify(text)}`
  if (toolRounds !== undefined && !(Number.isInteger(toolRounds) && Number(toolRounds) >= 0))
    return `toolRounds: ${JSON.stringify(toolRounds)}`
  const calls =
    toolCalls === undefined
      ? undefined
      : [toolCalls].flat().map((one) => (typeof one === 'string' ? { name: one } : one))
  if (calls?.some((call) => typeof fieldsOf(call)['name'] !== 'string'))
    return `toolCalls: ${JSON.stringify(toolCalls)}`
  return { text: json === undefined ? text : JSON.stringify(json), toolCalls: calls, toolRounds } as DeclaredAnswer
}

/** Unless the study says otherwise, a model calls each tool once, but no more than this many. */
const usualRounds = 3
/** Length of the filler strings in generated JSON, except for the one that grows to the length of the answer. */
const shortText = 15
/** Marks where the filler that grows goes. It is a private-use character. */
const gap = '\u{E000}'

function toolCallsOf(
  { tools = [], needsTool, prompt: { round } }: Question,
  declared: DeclaredAnswer,
): NonNullable<DeclaredAnswer['toolCalls']> {
  if (declared.toolCalls !== undefined || declared.text !== undefined || tools.length === 0)
    return declared.toolCalls ?? []
  const rounds = declared.toolRounds ?? Math.min(tools.length, usualRounds)
  return needsTool || round < rounds ? [{ name: tools[round % tools.length]!.name }] : []
}

/** A text before the first of the stop sequences in it, and that sequence. */
function upToStop(text: string | undefined, sequences: unknown): [text: string | undefined, stop?: string] {
  if (text === undefined) return [text]
  const found = [sequences ?? []]
    .flat()
    .map(String)
    .filter((one) => one !== '' && text.includes(one))
  const [stop] = found.toSorted((a, b) => text.indexOf(a) - text.indexOf(b))
  return stop === undefined ? [text] : [text.slice(0, text.indexOf(stop)), stop]
}

/**
 * The answer of a simulated language model, before its length is known: a fixed start, meaningless filler that grows
 * with the tokens generated, a fixed end, and tool calls.
 */
export class Draft {
  private readonly seed: number
  private readonly start: string
  /** Undefined if there is no filler. */
  private readonly end: string | undefined
  private readonly toolCalls: readonly ToolCall[]
  private readonly isDeclared: boolean
  private readonly stop: string | undefined
  private written = ''

  /**
   * @param id of the answer
   * @param seed of its filler
   */
  constructor(question: Question, declared: DeclaredAnswer, id: string, seed: number) {
    this.seed = seed
    this.isDeclared = declared.text !== undefined || declared.toolCalls !== undefined
    let strings = 0
    const short = (): string => filler(seed + ++strings, 0, shortText)
    const [said, stop] = upToStop(declared.text, question.stop)
    this.stop = stop
    const calls = stop === undefined ? toolCallsOf(question, declared) : []
    this.toolCalls = calls.slice(0, question.isOneCall ? 1 : undefined).map(({ name, arguments: given }, i) => {
      const schema = question.tools?.find((tool) => tool.name === name)?.schema
      return {
        id: `${id}_${i}`,
        name,
        arguments: JSON.stringify(given ?? exampleOf({ type: 'object', ...(schema as object) }, short)),
      }
    })
    const text =
      said ??
      (question.schema === undefined
        ? gap
        : this.toolCalls.length > 0
          ? ''
          : JSON.stringify(exampleOf(question.schema, () => (strings++ === 0 ? gap : short()))))
    const [start, end] = declared.text === undefined ? text.split(gap) : [text]
    this.start = start!
    this.end = end
  }

  /** The text that is new when this many tokens have been generated. */
  upTo(tokens: number): string {
    return this.write(tokens * charactersPerToken)
  }

  /**
   * Ends the answer. One that is cut has no tool calls, and its JSON is not closed. What the study declares is cut only if it is itself too long.
   * @param output tokens generated
   * @param reachesLimit whether they are all that the caller allows
   * @returns also the text that is new
   */
  finish(
    output: number,
    reachesLimit: boolean,
  ): Pick<Answer, 'text' | 'toolCalls' | 'isCut' | 'stop'> & { piece: string } {
    const { start, end = '', toolCalls } = this
    if (reachesLimit && (!this.isDeclared || tokensIn(start) > output))
      return { piece: this.upTo(output), text: this.written, toolCalls: [], isCut: true, stop: undefined }
    const others = toolCalls.reduce((sum, call) => sum + call.name.length + call.arguments.length, end.length)
    const least = start.length + (end === '' ? 0 : 1)
    const piece = this.write(Math.max(least, output * charactersPerToken - others)) + end
    return { piece, text: this.written + end, toolCalls, isCut: false, stop: this.stop }
  }

  private write(length: number): string {
    const { start } = this
    const from = this.written.length
    // Half a surrogate pair is no text.
    const to = /[\uD800-\uDBFF]/.test(start[length - 1] ?? '') ? length + 1 : length
    const more = this.end === undefined ? '' : filler(this.seed, Math.max(0, from - start.length), to - start.length)
    const piece = start.slice(from, to) + more
    this.written += piece
    return piece
  }
}

const formats: Readonly<Record<string, string>> = {
  'date-time': '2026-01-01T00:00:00Z',
  date: '2026-01-01',
  time: '00:00:00Z',
  duration: 'PT1S',
  email: 'name@example.com',
  hostname: 'example.com',
  uri: 'https://example.com/',
  ipv4: '192.0.2.1',
  ipv6: '2001:db8::1',
  uuid: '00000000-0000-4000-8000-000000000000',
}

/** Bounds the value for a schema that has no finite one, or a huge one. */
const mostValues = 10_000
const deepest = 64

const numberOr = (value: unknown, usual: number): number => (typeof value === 'number' ? value : usual)

/** The number nearest to 1 within the bounds. */
function numberOf(schema: Fields, isWhole: boolean): number {
  const above = numberOr(schema['exclusiveMinimum'], -Infinity)
  const below = numberOr(schema['exclusiveMaximum'], Infinity)
  const low = Math.max(numberOr(schema['minimum'], -Infinity), above)
  const high = Math.min(numberOr(schema['maximum'], Infinity), below)
  const step = numberOr(schema['multipleOf'], 1)
  const near = Math.ceil(Math.min(Math.max(1, low), high) / step) * step
  const fits = (one: number): boolean =>
    one >= low && one <= high && one > above && one < below && (!isWhole || Number.isInteger(one))
  return [near, near + step, near - step].find(fits) ?? (low + high) / 2
}

/**
 * A small value that is valid by a JSON schema: it has all properties, one item in each list, and the first of all alternatives. A `pattern` is not followed.
 * @param freeText gives the strings that may be anything
 */
export function exampleOf(root: unknown, freeText: () => string): unknown {
  let values = 0
  /** @param within the references that are being followed. Once one recurs, only what is required is made. */
  function valueOf(given: unknown, within: readonly string[], isLeast: boolean): unknown {
    if (++values > mostValues || within.length > deepest) return null
    const schema = fieldsOf(given)
    const { $ref, anyOf, oneOf, allOf, properties, required, items, prefixItems, format } = schema
    const inner = (one: unknown): unknown => valueOf(one, within, isLeast)
    if (typeof $ref === 'string') {
      const target = $ref
        .split('/')
        .slice(1)
        .reduce((at, name) => fieldsOf(at)[name], root)
      return valueOf(target, [...within, $ref], isLeast || within.includes($ref))
    }
    if ('const' in schema) return schema['const']
    if (Array.isArray(schema['enum'])) return schema['enum'][0]
    const types = [schema['type'] ?? (properties ? 'object' : items ? 'array' : 'string')].flat()
    const options = listOf(anyOf ?? oneOf).map(fieldsOf)
    if (isLeast && (types.includes('null') || options.some(({ type }) => type === 'null'))) return null
    if (options.length > 0) return inner(options.find(({ type }) => type !== 'null'))
    if (Array.isArray(allOf))
      return allOf.map(inner).reduce((all, one) => (typeof one === 'object' ? { ...fieldsOf(all), ...one } : one), null)
    const type = types.find((one) => one !== 'null')
    switch (type) {
      case 'object': {
        const entries = Object.entries(fieldsOf(properties)).filter(
          ([name]) => !isLeast || listOf(required).includes(name),
        )
        return Object.fromEntries(entries.map(([name, one]) => [name, inner(one)]))
      }
      case 'array': {
        const first = listOf(prefixItems ?? items)
        const least = Math.max(numberOr(schema['minItems'], 0), first.length || (isLeast ? 0 : 1))
        const length = Math.min(least, numberOr(schema['maxItems'], mostValues), mostValues)
        return Array.from({ length }, (_, i) => inner(first[i] ?? items))
      }
      case 'string': {
        if (Object.hasOwn(formats, String(format))) return formats[String(format)]
        const least = numberOr(schema['minLength'], 0)
        const most = numberOr(schema['maxLength'], Infinity)
        return least <= 1 && most === Infinity
          ? freeText()
          : 'text'.padEnd(Math.min(least, mostValues), 'x').slice(0, most)
      }
      case 'integer':
      case 'number':
        return numberOf(schema, type === 'integer')
      default:
        return type === 'boolean' ? true : null
    }
  }
  return valueOf(root, ['#'], false)
}

/** Each is one token, with its space. */
const words =
  'the and for are but not you all any can had her was one our out day get has him his how new now old see two way who did its let'
    .split(' ')
    .map((word) => `${word} `)

/** 32 well-mixed bits for a place in the sequence of a seed. */
export const mixed = (seed: number, place: number): number => mixBits(seed + Math.imul(place + 1, 0x9e3779b9)) >>> 0

/** The characters `from` up to `to` of an endless text without meaning. Each seed has its own, so that conversations part as real ones do. */
function filler(seed: number, from: number, to: number): string {
  if (to <= from) return ''
  const first = Math.floor(from / charactersPerToken)
  const chosen: string[] = []
  for (let i = first; i * charactersPerToken < to; i++) chosen.push(words[mixed(seed, i) % words.length]!)
  return chosen.join('').slice(from - first * charactersPerToken, to - first * charactersPerToken)
}
