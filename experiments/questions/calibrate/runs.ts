import type { RunRecord } from '../../../analysis/record.ts'
import { planSettings, type RunSpec } from '../../study/design/plan.ts'
import type { Executor } from '../../run/executor/executor.ts'
import { runCode } from '../../run/store/code-hash.ts'
import { idRuleOf } from '../../run/store/id-rule.ts'
import { Journal, otherResults } from '../../run/store/journal.ts'
import type { Study } from '../../study/study.ts'
import { runStudy, type StudyOptions } from '../../run/sweep/run-study.ts'
import { lookForOtherCode } from '../../run/sweep/runs-of-other-code.ts'

export interface RunOptions {
  readonly executor: Pick<Executor, 'execute'>
  /** Where the runs are saved, so that the same calibration resumes. Default: they are not saved. */
  readonly folder?: string | undefined
  /** Aborted when the user wants to stop. */
  readonly signal?: AbortSignal | undefined
  /** Receives messages for the user. */
  readonly notice?: (text: string) => void
}

/** Makes the runs of a calibration. The search is a function of their records, so it takes the same path through saved ones. */
export class Runs {
  /** Ids of the runs so far, and how many of them an earlier command had saved. */
  readonly ids = new Set<string>()
  reused = 0
  private readonly study: Study
  private readonly journal: Journal | undefined
  private readonly options: StudyOptions

  /** @param needed the metrics that were measured: a saved run without one of them is made again */
  constructor(study: Study, needed: readonly string[], options: RunOptions) {
    const { executor, signal } = options
    const journal = journalOf(study, options)
    const metrics = study.description.metrics.filter(({ name }) => needed.includes(name))
    const look = journal && lookForOtherCode(journal, { executor, metrics })
    this.study = study
    this.journal = journal
    this.options = { executor, signal, ...(journal && look && { store: journal, look }) }
  }

  /**
   * @returns a record for each spec, in the same order
   * @throws the reason of the signal, once it is aborted
   */
  async recordsOf(specs: readonly RunSpec[]): Promise<readonly RunRecord[]> {
    let records: readonly RunRecord[] = []
    const more = (done: readonly RunRecord[]): readonly RunSpec[] => ((records = done).length === 0 ? specs : [])
    for (const { id } of specs) {
      if (!this.ids.has(id) && this.journal?.has(id) === true) this.reused++
      this.ids.add(id)
    }
    await runStudy(this.study, { ...this.options, sampler: { more } })
    this.options.signal?.throwIfAborted()
    return records
  }

  close(): void {
    this.journal?.close()
  }
}

/** The values are what the user wants, so a folder that is locked or cannot be written does not stop the calibration. */
function journalOf(study: Study, { folder, notice }: RunOptions): Journal | undefined {
  if (folder === undefined) return undefined
  const identity = { study: study.name, model: study.description.model }
  try {
    const fresh = otherResults(folder, identity) !== undefined
    return Journal.open(folder, identity, { fresh, ids: idRuleOf(study), code: runCode(planSettings(study)) })
  } catch (problem) {
    notice?.(`The runs are not saved: ${(problem as Error).message}`)
    return undefined
  }
}
