import type { Recent } from './memory.ts'
import { type Fields, fieldsOf, listOf, type Prompt } from './prompt.ts'
import type { Provider } from './providers.ts'

/** A function that the model may call. */
export interface Tool {
  readonly name: string
  /** The JSON schema of its arguments. */
  readonly schema: unknown
}

/** What a request asks of a model, whatever its API. */
export interface Question {
  readonly prompt: Prompt
  /** The caller's `max_tokens`, as it was given. */
  readonly maxOutput?: unknown
  /** The tools that the model may call in this answer. */
  readonly tools?: readonly Tool[]
  /** Whether it has to call one. */
  readonly needsTool?: boolean
  /** Whether it may call only one in an answer. */
  readonly isOneCall?: boolean
  /** The caller's `n`, as it was given. */
  readonly choices?: unknown
  /** The text, or the list of texts, at which the answer ends. */
  readonly stop?: unknown
  /** The JSON schema of the answer, if that has to be JSON. */
  readonly schema?: unknown
  /**
   * Stores the finished answer, in APIs whose later requests can refer to it.
   * @param bytes size of the request
   */
  readonly answered?: (answer: Answer, bytes: number) => void
}

export interface ToolCall {
  /** Unique in the run. */
  readonly id: string
  readonly name: string
  /** JSON. */
  readonly arguments: string
}

/** What is known of an answer when it begins. */
export interface Heading {
  /** Unique in the run. */
  readonly id: string
  readonly request: Fields
  /** Unix time, s. */
  readonly created: number
  /** Tokens of the prompt. */
  readonly prompt: number
}

/** What the prompt cache has done for a request, known with its first token. */
export interface CacheUsage {
  /** Tokens of the prompt that were read from it. */
  readonly cached: number
  /** Further tokens that were written to it at breakpoints, by their lifetime in s. */
  readonly written: Readonly<Record<number, number>>
}

export const writtenIn = ({ written }: CacheUsage): number => Object.values(written).reduce((a, b) => a + b, 0)

/** What a model has answered, whatever its API. */
export interface Answer extends Heading, CacheUsage {
  readonly text: string
  readonly toolCalls: readonly ToolCall[]
  /** Whether it has reached `max_tokens`. */
  readonly isCut: boolean
  /** The stop sequence at which it has ended. */
  readonly stop: string | undefined
  /** Tokens generated for each choice. */
  readonly output: number
}

/**
 * The memory that a stored answer takes, roughly, in bytes.
 * @param bytes of its request
 * @param items of its conversation
 */
export const storedSize = ({ text }: Answer, bytes: number, items: number): number =>
  bytes + text.length + 1000 + 8 * items

/** Writes one answer as server-sent events. */
export interface Events {
  begin(cache: CacheUsage): string
  text(piece: string): string
  /** All its text has been written. */
  end(answer: Answer): string
  /**
   * A failure after the answer has begun.
   * @param body of the response that the failure would have had before
   */
  fail(body: Fields): string
}

/** One endpoint of a provider. */
export interface Api {
  /** How its path ends. */
  readonly path: string
  readonly provider: Provider
  /** `generates` an answer; only `reads` the prompt; or `counts` its tokens, which is no work for the model. */
  readonly work: 'generates' | 'reads' | 'counts'
  /**
   * @param stored what the provider keeps of earlier responses, by id
   * @returns the question; an error message for an invalid request; undefined if the body is not of this API
   */
  read(request: Fields, stored: Recent<string, readonly Fields[]>): Question | string | undefined
  write(answer: Answer): object
  events?(heading: Heading): Events
}

/** A server-sent event without a name. */
export const data = (value: object): string => `data: ${JSON.stringify(value)}\n\n`

/** A server-sent event that is named after its type. */
export const event = (value: Fields & { type: string }): string => `event: ${value.type}\n${data(value)}`

/**
 * The tools that a `tool_choice` leaves.
 * @param mode as OpenAI or Anthropic name it
 * @param name of the one tool that has to be called
 */
export function choiceOf(tools: readonly Tool[], mode: unknown, name: unknown): Pick<Question, 'tools' | 'needsTool'> {
  if (name !== undefined) return { tools: tools.filter((tool) => tool.name === name), needsTool: true }
  return { tools: mode === 'none' ? [] : tools, needsTool: mode === 'required' || mode === 'any' }
}

/** The tools that a `tool_choice` of OpenAI leaves, in the form of either of its APIs. */
export function openaiChoiceOf(
  tools: readonly Tool[],
  request: Fields,
): Pick<Question, 'tools' | 'needsTool' | 'isOneCall'> {
  const nameOf = (tool: unknown): unknown => fieldsOf(fieldsOf(tool)['function'] ?? tool)['name']
  const choice = request['tool_choice']
  const isOneCall = request['parallel_tool_calls'] === false
  // An object without a name forces a tool that is no function.
  const forced = typeof choice === 'object' && choice !== null ? (nameOf(choice) ?? '') : undefined
  if (fieldsOf(choice)['type'] !== 'allowed_tools') return { isOneCall, ...choiceOf(tools, choice, forced) }
  const { mode, tools: listed } = fieldsOf(fieldsOf(choice)['allowed_tools'] ?? choice)
  const allowed = tools.filter(({ name }) => listOf(listed).some((tool) => nameOf(tool) === name))
  return { isOneCall, ...choiceOf(allowed, mode, undefined) }
}

/** The schema that a format of answers asks for; undefined for text. */
export function schemaOf(format: Fields): unknown {
  if (format['type'] === 'json_object') return { properties: { text: { type: 'string' } } }
  return format['type'] === 'json_schema' ? (((format['json_schema'] ?? format) as Fields)['schema'] ?? {}) : undefined
}
