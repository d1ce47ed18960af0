import { groupBy } from '../../analysis/group-by.ts'
import type { RunRecord } from '../../analysis/record.ts'
import type { RunSpec } from '../design/plan.ts'
import { sampleOf } from '../design/sample.ts'
import type { Executor } from '../executor/executor.ts'
import { runCode } from '../store/code-hash.ts'
import type { Journal } from '../store/journal.ts'
import { codeChange } from '../store/why.ts'

/** Of the runs that are to be taken over, so many are done again, at least three. */
const sample = { share: 0.05 }

export interface TakeOverOptions {
  readonly executor: Executor
  /** Have them count where a sample gives the same results; otherwise they are only told of. */
  readonly sameCode?: boolean | undefined
  readonly notice?: (text: string) => void
  readonly signal?: AbortSignal | undefined
  /** What the study measures: a run without one of them is done again. */
  readonly metrics: readonly string[]
}

/** Saved runs that are wanted and were made by other code. */
export class RunsOfOtherCode {
  readonly #journal: Journal
  readonly #options: TakeOverOptions
  /** Hashes of code that the user has been told of. */
  readonly #known = new Set<string | undefined>()

  constructor(journal: Journal, options: TakeOverOptions) {
    this.#journal = journal
    this.#options = options
  }

  /** Looks for them among some runs, and takes them over where that is asked for and right. */
  async look(wanted: readonly RunSpec[]): Promise<void> {
    this.#leaveOut(wanted.filter(({ id }) => this.#journal.has(id)))
    const codeOf = ({ id }: RunSpec) => (this.#journal.has(id) ? null : this.#journal.otherCodeOf(id))
    for (const [code, runs] of groupBy(wanted, codeOf)) {
      if (code === null || this.#known.has(code)) continue
      this.#known.add(code)
      if (this.#options.sameCode === true && code !== undefined) await this.#compare(code, runs)
      else this.#tell(code, runs)
    }
  }

  #tell(code: string | undefined, runs: readonly RunSpec[]): void {
    this.#options.notice?.(
      `${runsText(runs.length)} made by other code and done again: ${this.#change(code, runs)}. ` +
        'With --same-code they are kept, if a sample of them gives the same results.',
    )
  }

  async #compare(code: string, runs: readonly RunSpec[]): Promise<void> {
    const { executor, signal, notice } = this.#options
    if (this.#lacksMetrics(runs, this.#journal.readOther(runs[0]!.id)!)) return
    const chosen = sampleOf(
      runs.map(({ id }) => id),
      sample,
      'same code',
    ).map((position) => runs[position]!)
    let equal = 0
    let other: RunRecord | undefined
    for await (const record of executor.execute(chosen, signal)) {
      if (hasOutcomeOf(this.#journal.readOther(record.id)!, record)) equal++
      else other ??= record
      this.#journal.append(record)
    }
    if (other === undefined && equal < chosen.length) return
    if (other === undefined) {
      this.#journal.acceptCode(code)
      notice?.(
        `${runsText(runs.length)} taken over from other code: ${equal} of them, done again, gave the same results.`,
      )
      return
    }
    notice?.(
      `${runsText(runs.length)} not taken over but done again: replication ${other.replication} of point ${other.point} ` +
        `comes out otherwise, for ${this.#change(code, runs)}.`,
    )
  }

  /** Runs that were taken over once count no longer where the study has come to measure more. */
  #leaveOut(saved: readonly RunSpec[]): void {
    for (const runs of groupBy(saved, ({ id }) => this.#journal.makerOf(id)).values())
      if (this.#lacksMetrics(runs, this.#journal.read(runs[0]!.id)!))
        for (const { id } of runs) this.#journal.forget(id)
  }

  /** Whether some runs by one version of the code, such as this one, have no value of something that the study measures. */
  #lacksMetrics(runs: readonly RunSpec[], { series, responses }: RunRecord): boolean {
    const unknown = this.#options.metrics.filter((name) => !Object.hasOwn(series ?? responses, name))
    if (unknown.length === 0) return false
    this.#options.notice?.(
      `${runsText(runs.length)} made when the model had no ${unknown.join(', ')}, and done again. ` +
        'A study whose "measure" leaves that out can keep them.',
    )
    return true
  }

  #change(code: string | undefined, [run]: readonly RunSpec[]): string {
    return codeChange(runCode(run!), this.#journal.codeOf(code))
  }
}

const runsText = (count: number): string => (count === 1 ? '1 saved run was' : `${count} saved runs were`)

/** Whether a run tells all that another one told; metrics that the model has gained since may come on top. */
function hasOutcomeOf(before: RunRecord, now: RunRecord): boolean {
  const plain = ({ events, stop, fingerprint }: RunRecord): string => JSON.stringify([events, stop, fingerprint])
  return (
    plain(before) === plain(now) &&
    (['responses', 'series', 'sketches'] as const).every((key) =>
      Object.entries(before[key] ?? {}).every(
        ([metric, value]) => JSON.stringify(value) === JSON.stringify(now[key]?.[metric]),
      ),
    )
  )
}
