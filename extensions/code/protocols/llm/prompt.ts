import type { Segment } from '../../../../models/framework/systems/calls/tokens.ts'

/** A JSON object of a request. Nothing is known of its fields. */
export type Fields = Readonly<Record<string, unknown>>

export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : {}
export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

/** @source OpenAI, "What are tokens and how to count them?": the rule of thumb for English */
export const charactersPerToken = 4
/**
 * For the role and the delimiters.
 * @source OpenAI Cookbook, "How to count tokens with tiktoken"
 */
const tokensPerMessage = 4
/** An image, a recording or a file, whose bytes say little about its tokens. */
const tokensPerAttachment = 1000
/**
 * Texts that differ share their start in steps of this.
 * @source OpenAI, "Prompt caching": hits come in steps of 128 tokens
 */
const charactersPerSegment = 128 * charactersPerToken

export const tokensIn = (text: string): number => Math.ceil(text.length / charactersPerToken)

/** The end of a block of a prompt: a tool, a message, or a part of a message. */
interface BlockEnd {
  /** Number of tokens in the prompt up to here. */
  readonly tokens: number
  readonly hash: number
  /** The block as it was sent, which may have a breakpoint for the cache. */
  readonly block: Fields
}

const attachment = /image|audio|file|document/

/**
 * The prompt of a language model, reduced to token counts and hashes. It is cut into segments, each identified by a
 * hash of everything up to it, so that a server's prefix cache can tell how much two prompts share.
 */
export class Prompt {
  tokens = 0
  /** Stands for the model and for all that has been added. */
  hash = 0x811c9dc5
  /** Answers with tool calls whose results have come back since the user last spoke. */
  round = 0
  /** The end of each block, in order: the places at which the provider's cache can hold a prefix (caching.ts). */
  readonly blocks: BlockEnd[] = []
  private readonly segments: Segment[] = []
  private lastRole = ''

  /** All segments of the prompt. The last one is marked, because a server caches the answer as part of it. */
  get prefix(): readonly Segment[] {
    const last = this.segments.at(-1)
    return last === undefined ? [] : [...this.segments.slice(0, -1), { ...last, takesAnswer: true }]
  }

  /**
   * Adds what tells prompts apart, and takes no tokens.
   * @source FNV-1a, 32 bits: Fowler, Noll and Vo
   */
  mark(text: string, from = 0, to = text.length): this {
    let hash = this.hash | 0
    for (let i = from; i < to; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
    this.hash = hash >>> 0
    return this
  }

  /** Adds a stretch whose length is known. */
  count(tokens: number): this {
    const { segments } = this
    // An earlier answer extends the segment before it, as it does in the server's cache.
    const last = this.lastRole === 'assistant' ? segments.pop() : undefined
    if (last !== undefined) segments.push({ id: last.id, tokens: last.tokens + tokens })
    else if (tokens > 0) segments.push({ id: this.hash, tokens })
    this.tokens += tokens
    return this
  }

  /** @param more tokens that belong to the text and are not in it */
  text(text: string, more = 0): this {
    let from = 0
    for (; text.length - from > charactersPerSegment; from += charactersPerSegment, more = 0)
      this.mark(text, from, from + charactersPerSegment).count(charactersPerSegment / charactersPerToken + more)
    return this.mark(text, from).count(Math.ceil((text.length - from) / charactersPerToken) + more)
  }

  /** Adds the tools or the schema of a request, if it has any. */
  definition(value: unknown): this {
    for (const one of value ? [value].flat() : []) this.text(JSON.stringify(one, withoutBreakpoints)).endBlock(one)
    return this
  }

  /**
   * @param role `tool` for the result of a tool
   * @param content text, or blocks in the form of any of the APIs
   */
  message(role: string, content: unknown): this {
    if (role === 'user') this.round = 0
    else if (role === 'tool' && this.lastRole !== 'tool') this.round++
    this.lastRole = role
    this.mark(role)
    const blocks = Array.isArray(content) ? content : [content]
    for (const [i, block] of blocks.entries()) this.content(block, i === 0 ? tokensPerMessage : 0).endBlock(block)
    return this
  }

  private endBlock(block: unknown): void {
    // A breakpoint within the result of a tool counts for the whole result.
    const inner = listOf(fieldsOf(block)['content']).find((one) => fieldsOf(one)['cache_control'])
    this.blocks.push({ tokens: this.tokens, hash: this.hash, block: fieldsOf(inner ?? block) })
  }

  private content(content: unknown, more: number): this {
    if (content === undefined || content === null) return this.count(more)
    if (typeof content !== 'object') return this.text(String(content), more)
    if (Array.isArray(content)) {
      for (const [i, block] of content.entries()) this.content(block, i === 0 ? more : 0)
      return this
    }
    const { type, text, thinking, content: inner, source } = content as Fields
    const plain =
      text ?? thinking ?? inner ?? (fieldsOf(source)['type'] === 'text' ? fieldsOf(source)['data'] : undefined)
    if (plain !== undefined) return this.content(plain, more)
    const json = JSON.stringify(content, withoutBreakpoints)
    return attachment.test(String(type)) ? this.mark(json).count(tokensPerAttachment + more) : this.text(json, more)
  }
}

/** Callers move the breakpoints for the cache from one request to the next, and the prompt stays the same. */
const withoutBreakpoints = (key: string, value: unknown): unknown =>
  key === 'cache_control' || key === 'prompt_cache_breakpoint' ? undefined : value
