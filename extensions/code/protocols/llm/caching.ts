// What the providers reuse of a prefix that a server has cached.
import type { CacheEntry, Recent } from './memory.ts'
import { type Fields, fieldsOf, type Prompt } from './prompt.ts'

/** A request's mark to cache its prompt up to a block: the index of that block, and the lifetime of the entry, s. */
interface Breakpoint {
  readonly place: number
  readonly lifetime: number
}

/** How one request is cached. */
export interface CacheRules {
  /** Tokens of the shortest prefix that is cached. */
  readonly least: number
  /** Undefined where every prefix is cached. */
  readonly breakpoints?: readonly Breakpoint[]
  /** How many blocks are searched for an entry, from each breakpoint backwards. */
  readonly lookback?: number
}

const mostBreakpoints = 4
export const fiveMinutes = 300
export const oneHour = 3600

/** @source Claude API documentation, "Prompt caching", of 2026; other models have 1024 */
const leastByModel: readonly (readonly [RegExp, number])[] = [
  [/opus-4-[56]|haiku-4-5/, 4096],
  [/opus-4-7|mythos-preview|3-(5-)?haiku/, 2048],
  [/(opus|fable|mythos)-5|(sonnet|haiku)-5-5/, 512],
]

/**
 * @returns the rules, or an error message if the request has too many breakpoints
 * @source as above
 */
export function claudeRules(request: Fields, { blocks }: Prompt): CacheRules | string {
  const breakpoints = blocks.flatMap(({ block }, place) => {
    const control = block['cache_control'] ?? (place === blocks.length - 1 && request['cache_control'])
    return control ? { place, lifetime: fieldsOf(control)['ttl'] === '1h' ? oneHour : fiveMinutes } : []
  })
  // A thread also has the breakpoints of its earlier requests.
  if (breakpoints.length > mostBreakpoints && fieldsOf(request['thread'])['type'] !== 'continue')
    return `A maximum of ${mostBreakpoints} blocks with cache_control may be provided. Found ${breakpoints.length}.`
  const least = leastByModel.find(([model]) => model.test(String(request['model'])))?.[1] ?? 1024
  return { least, breakpoints, lookback: 20 }
}

/** @source OpenAI, "Prompt caching", and `prompt_cache_options` in the types of its SDK */
export function openaiRules(request: Fields, { blocks }: Prompt): CacheRules {
  if (fieldsOf(request['prompt_cache_options'])['mode'] !== 'explicit') return { least: 1024 }
  const breakpoints = blocks.flatMap(({ block }, place) =>
    block['prompt_cache_breakpoint'] ? { place, lifetime: 1800 } : [],
  )
  return { least: 1024, breakpoints, lookback: 1 }
}

/** One request at the provider's cache. It reads only entries that earlier requests have written at their breakpoints. */
export class PromptCache {
  private readonly entries: Recent<number, CacheEntry>
  private readonly prompt: Prompt
  private readonly rules: CacheRules

  /** @param entries by the hash of their prefix */
  constructor(entries: Recent<number, CacheEntry>, prompt: Prompt, rules: CacheRules) {
    this.entries = entries
    this.prompt = prompt
    this.rules = rules
  }

  /** How many of the tokens that the server has found are read from the cache. That renews their entry. */
  read(found: number, now: number): number {
    const { least, breakpoints, lookback = 1 } = this.rules
    if (breakpoints === undefined) return found < least ? 0 : found
    for (const { place } of breakpoints.toReversed())
      for (let i = place; i >= 0 && i > place - lookback; i--) {
        const entry = this.entries.get(this.prompt.blocks[i]!.hash)
        if (entry === undefined || entry.tokens > found || now > entry.usedAt + entry.lifetime) continue
        entry.usedAt = now
        return entry.tokens
      }
    return 0
  }

  /**
   * Writes an entry at each breakpoint.
   * @param cached tokens read
   * @returns the further tokens written, by their lifetime
   */
  write(cached: number, now: number): Record<number, number> {
    const written: Record<number, number> = {}
    let from = cached
    for (const { place, lifetime } of this.rules.breakpoints?.slice(-mostBreakpoints) ?? []) {
      const end = this.prompt.blocks[place]!
      if (end.tokens < this.rules.least) continue
      // A server always processes the last token of a prompt.
      const tokens = Math.min(end.tokens, this.prompt.tokens - 1)
      this.entries.set(end.hash, { tokens, lifetime, usedAt: now })
      written[lifetime] = (written[lifetime] ?? 0) + Math.max(0, tokens - from)
      from = Math.max(from, tokens)
    }
    return written
  }
}
