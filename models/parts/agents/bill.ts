import type { Segment, Tokens, Usage } from '../../systems/calls/tokens.ts'
import type { Settings } from './parameters.ts'
import type { AgentsSeen, Ledger } from './seen.ts'

/** The tokens that one task has used, and their price. */
export class Bill {
  private readonly p: Settings
  private readonly seen: AgentsSeen
  private tokens = 0
  private cost = 0
  /** Set when the task has ended. */
  private ledger: Ledger | undefined = undefined

  constructor(p: Settings, seen: AgentsSeen) {
    this.p = p
    this.seen = seen
  }

  /** The tokens of a call. Each attempt that a server completes is charged, also one that was hedged or timed out. */
  call(prompt: number, output: number, prefix: readonly Segment[]): Tokens {
    return new ChargedTokens(this, prompt, output, this.p.maxOutputTokens, prefix)
  }

  charge(prompt: number, { cached, output }: Usage): void {
    const { inputPrice, cachedPrice = inputPrice, outputPrice } = this.p
    const cost = ((prompt - cached) * inputPrice + cached * cachedPrice + output * outputPrice) / 1e6
    this.seen.prompts.increment(prompt)
    this.seen.cached.increment(cached)
    this.seen.spent.increment(cost)
    this.tokens += prompt + output
    this.cost += cost
    if (this.ledger !== undefined) this.close(this.ledger)
  }

  /** Enters the charges so far in a ledger, and later ones too. */
  close(ledger: Ledger): void {
    this.ledger = ledger
    ledger.tokens.increment(this.tokens)
    ledger.cost.increment(this.cost)
    this.tokens = this.cost = 0
  }
}

class ChargedTokens implements Tokens {
  readonly prompt: number
  readonly output: number
  readonly maxOutput: number
  readonly prefix: readonly Segment[]
  readonly isUnique = true
  private readonly bill: Bill
  private latest: Usage | undefined = undefined

  constructor(bill: Bill, prompt: number, output: number, maxOutput: number, prefix: readonly Segment[]) {
    this.bill = bill
    this.prompt = prompt
    this.output = output
    this.maxOutput = maxOutput
    this.prefix = prefix
  }

  get usage(): Usage | undefined {
    return this.latest
  }

  set usage(usage: Usage | undefined) {
    this.latest = usage
    if (usage !== undefined) this.bill.charge(this.prompt, usage)
  }
}
