import { PrefixTree } from './prefix-tree.ts'
import type { Sequence } from './sequence.ts'

/** The memory for the keys and values of tokens. Running sequences hold a part of it; the rest keeps what earlier ones have left. */
export class KvCache {
  private readonly size: number
  private readonly keepsPrefixes: boolean
  private readonly tree = new PrefixTree()
  /** Tokens of running sequences that are not in the tree. */
  private own = 0

  /** @param size tokens */
  constructor(size: number, keepsPrefixes: boolean) {
    this.size = size
    this.keepsPrefixes = keepsPrefixes
  }

  /** Tokens that running sequences hold; a shared prefix counts once. */
  get used(): number {
    return this.own + this.tree.held
  }

  /** Tokens that can be allocated, if need be by eviction. */
  get free(): number {
    return this.size - this.used
  }

  /**
   * How many tokens of a waiting sequence are cached; undefined if there is no room for all of it.
   * @param reusable how many of those that are found it may use
   */
  lookUp({ text, pending }: Sequence, reusable?: (found: number) => number): number | undefined {
    this.evict()
    // The last token is always processed, because that yields the next one.
    const { cached, held } = this.tree.find(text, pending - 1)
    return pending - held <= this.free ? (reusable?.(cached) ?? cached) : undefined
  }

  /** Gives a waiting sequence the tokens that `lookUp` has found. */
  admit(sequence: Sequence, cached: number): void {
    sequence.span = this.tree.hold(this.tree.root, sequence.text, 0, cached)
    sequence.computed = sequence.shared = cached
  }

  /** Allocates further tokens, which must be free. As in vLLM, a prefix can be shared from the step that computes it. */
  allocate(sequence: Sequence, tokens: number): void {
    this.own += tokens
    sequence.computed += tokens
    if (sequence.shared < sequence.sharable && this.keepsPrefixes)
      this.share(sequence, Math.min(sequence.computed, sequence.sharable))
  }

  /** Allocates a generated token for each of so many sequences, which count it among their `computed` themselves. */
  grow(sequences: number): void {
    this.own += sequences
  }

  /** Takes back the memory of a sequence. */
  release(sequence: Sequence): void {
    // Tokens that nobody will ask for stay too, and push older prefixes out. A cache without a limit would only hoard them.
    const keepsAll = this.size < Infinity || typeof sequence.text.at(-1)!.id === 'number'
    if (this.keepsPrefixes && keepsAll) this.share(sequence, sequence.computed)
    this.evict()
    this.tree.release(sequence.span!)
    this.own -= sequence.computed - sequence.shared
    sequence.computed = sequence.shared = 0
  }

  /** Forgets all that no running sequence holds. */
  clear(): void {
    this.tree.evictTo(0)
  }

  private share(sequence: Sequence, to: number): void {
    sequence.span = this.tree.hold(sequence.span!, sequence.text, sequence.shared, to)
    this.own -= to - sequence.shared
    sequence.shared = to
  }

  /** Allocation evicts nothing itself: that is done here, before it can make a difference. */
  private evict(): void {
    this.tree.evictTo(this.free)
  }
}
