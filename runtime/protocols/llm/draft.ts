import type { Answer, Question, ToolCall } from './api.ts'
import type { Said } from './declared.ts'
import { filler } from './filler.ts'
import { charactersPerToken, tokensIn } from './prompt.ts'
import { exampleOf } from './schema.ts'

/** Unless the study says otherwise, a model calls each tool once, but no more than this many. */
const usualRounds = 3
/** Characters of the strings in JSON that do not take the length of the answer. */
const shortText = 15
/** Stands for the string that does. */
const gap = '\u{E000}'

function toolCallsOf(
  { tools = [], needsTool, prompt: { round } }: Question,
  said: Said,
): NonNullable<Said['toolCalls']> {
  if (said.toolCalls !== undefined || said.text !== undefined || tools.length === 0) return said.toolCalls ?? []
  const rounds = said.toolRounds ?? Math.min(tools.length, usualRounds)
  return needsTool || round < rounds ? [{ name: tools[round % tools.length]!.name }] : []
}

/** What a model says, before its length is known: a fixed start, filler, a fixed end, and tool calls. */
export class Draft {
  private readonly seed: number
  private readonly start: string
  /** Undefined if there is no filler. */
  private readonly end: string | undefined
  private readonly toolCalls: readonly ToolCall[]
  private readonly isDeclared: boolean
  private written = ''

  /** @param id of the answer @param seed of its filler */
  constructor(question: Question, said: Said, id: string, seed: number) {
    this.seed = seed
    this.isDeclared = said.text !== undefined || said.toolCalls !== undefined
    let strings = 0
    const short = (): string => filler(seed + ++strings, 0, shortText)
    this.toolCalls = toolCallsOf(question, said).map(({ name, arguments: given }, i) => {
      const schema = question.tools?.find((tool) => tool.name === name)?.schema
      return {
        id: `${id}_${i}`,
        name,
        arguments: JSON.stringify(given ?? exampleOf({ type: 'object', ...(schema as object) }, short)),
      }
    })
    const text =
      said.text ??
      (question.schema === undefined
        ? gap
        : this.toolCalls.length > 0
          ? ''
          : JSON.stringify(exampleOf(question.schema, () => (strings++ === 0 ? gap : short()))))
    const [start, end] = said.text === undefined ? text.split(gap) : [text]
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
  finish(output: number, reachesLimit: boolean): Pick<Answer, 'text' | 'toolCalls' | 'isCut'> & { piece: string } {
    const { start, end = '', toolCalls } = this
    if (reachesLimit && (!this.isDeclared || tokensIn(start) > output))
      return { piece: this.upTo(output), text: this.written, toolCalls: [], isCut: true }
    const others = toolCalls.reduce((sum, call) => sum + call.name.length + call.arguments.length, end.length)
    const least = start.length + (end === '' ? 0 : 1)
    const piece = this.write(Math.max(least, output * charactersPerToken - others)) + end
    return { piece, text: this.written + end, toolCalls, isCut: false }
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
