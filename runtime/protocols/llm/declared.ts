import { type Fields, fieldsOf } from './prompt.ts'

/** What a study says under `respond` that a model answers. */
export interface Said {
  readonly text?: string | undefined
  /** Arguments that are left out are made from the tool's schema. */
  readonly toolCalls?: readonly { readonly name: string; readonly arguments?: unknown }[] | undefined
  /** How many answers with a tool call the model gives before it answers the user. */
  readonly toolRounds?: number | undefined
}

const keys = new Set(['text', 'json', 'toolCalls', 'toolRounds'])

/**
 * Reads the short form of an answer.
 * @param round chooses from a list of answers, whose last one repeats
 * @returns undefined for a whole body; the problem, in words, for a short form that is wrong
 */
export function saidIn(declared: unknown, round: number): Said | string | undefined {
  if (declared === undefined) return {}
  if (Array.isArray(declared)) return saidIn(declared[Math.min(round, declared.length - 1)], round)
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
  return { text: json === undefined ? text : JSON.stringify(json), toolCalls: calls, toolRounds } as Said
}
