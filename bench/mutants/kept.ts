import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import type { Tried } from './report.ts'

/** What came of the changes of a model, in the order of its sample. */
export interface Outcome {
  /** Hash of the seed and of what was changed. */
  readonly sources: string
  /** Hash of the model with its tests and claims. */
  readonly whole: string
  readonly tried: readonly Tried[]
}

/** Outcomes by model, in a file, so that a run that was broken off can go on. */
export class Kept {
  private readonly file: string | undefined
  private readonly outcomes: Record<string, Outcome>

  /** @throws when the file holds something else, or cannot be written */
  constructor(file: string | undefined) {
    this.file = file
    this.outcomes = file !== undefined && existsSync(file) ? read(file) : {}
    this.write()
  }

  /**
   * What is known of the first changes of a model: nothing of others than those that were tried, and what nobody noticed only as long as
   * tests and claims are the same.
   */
  known(model: string, { sources, whole }: Omit<Outcome, 'tried'>): readonly (Tried | undefined)[] {
    const before = this.outcomes[model]
    if (before?.sources !== sources) return []
    return before.tried.map((one) => (one.noticed === 'nobody' && before.whole !== whole ? undefined : one))
  }

  keep(model: string, outcome: Outcome): void {
    this.outcomes[model] = outcome
    this.write()
  }

  private write(): void {
    if (this.file !== undefined) writeFileSync(this.file, `${JSON.stringify(this.outcomes, undefined, 1)}\n`)
  }
}

function read(file: string): Record<string, Outcome> {
  try {
    const outcomes = JSON.parse(readFileSync(file, 'utf8')) as Record<string, Outcome>
    if (Object.values(outcomes).every(({ tried }) => Array.isArray(tried))) return outcomes
  } catch {
    // It is said below.
  }
  throw new Error(`${file}: expected what --json has written there. Name another file, or delete this one.`)
}
