import { join } from 'node:path'
import type { PlannedStudy } from '../../../experiments/study/planned.ts'
import type { StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import { interruptible } from '../../../cli/terminal/interrupt.ts'
import { exitCodes, note, print, stop } from '../../../cli/terminal/terminal.ts'
import { chosenExecutor } from '../../../cli/options/chosen-executor.ts'
import type { Command } from '../../../cli/options/command.ts'
import { runCount, type ThreadOptions } from '../../../cli/options/options.ts'

/** What `limit` and `plan` are told of their search. */
export interface SearchOptions extends ThreadOptions {
  within?: string
  atMost?: number
  results?: string
  fresh?: boolean
  json?: boolean
}

export function addSearchOptions(command: Command): Command {
  return command
    .option(
      '--within <difference>',
      'tolerance around each threshold of the objective, such as 2% or 5ms (default: 5% for whole numbers and plans, else none)',
    )
    .option(
      '--at-most <n>',
      'maximum number of replications before a setting is left undecided (default: 1000)',
      runCount,
    )
    .option(
      '--results <folder>',
      'folder for the saved runs, from which a search resumes (default: results/.searches/<model>)',
    )
    .takes('fresh')
}

/**
 * Runs a search on threads, with its runs in a journal. It ends at ^C, and at the `budget` of the study.
 * @returns undefined if it was ended so; that has been reported
 */
export async function searching<T>(
  study: PlannedStudy,
  options: SearchOptions,
  search: (options: Omit<StudyOptions, 'sampler'>) => Promise<T>,
): Promise<T | undefined> {
  const { openSearchJournal } = await import('../search/saved-search.ts')
  const { limits, budget } = study.rules
  const folder = options.results ?? join('results', '.searches', ...study.model.name.split('/'))
  let store: ReturnType<typeof openSearchJournal> | undefined
  try {
    store = openSearchJournal(study, folder, options.fresh === true)
  } catch (problem) {
    if (options.results !== undefined) throw problem
    note(`The runs are not saved, so this search cannot resume. ${(problem as Error).message}`)
  }
  const executor = await chosenExecutor(Infinity, { ...options, limits, expectsOverload: true })
  try {
    return await withinBudget({ budget, folder: store && folder, json: options.json }, (signal) =>
      search({ executor, signal, ...(store && { store }) }),
    )
  } finally {
    store?.close()
    await executor.close?.()
  }
}

interface Bounded {
  /** Wall-clock seconds; undefined: as long as it takes. */
  readonly budget: number | undefined
  /** Where the runs are saved. */
  readonly folder: string | undefined
  readonly json: boolean | undefined
}

/**
 * Runs a search that throws the reason of its signal.
 * @returns undefined if the user or the budget has ended it; that has been reported
 */
export async function withinBudget<T>(
  { budget, folder, json }: Bounded,
  search: (signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
  const resume = folder === undefined ? '' : ` The runs are saved in ${folder}; run the same command to resume.`
  return await interruptible(async (user) => {
    const signal = budget === undefined ? user : AbortSignal.any([user, AbortSignal.timeout(Math.ceil(1000 * budget))])
    try {
      return await search(signal)
    } catch (problem) {
      if (problem !== signal.reason) throw problem
      if (user.aborted) return void stop(`Stopped.${resume}`)
      const why = `study's budget of ${budget} s is used up.${resume}`
      if (json === true) print(JSON.stringify({ verdict: 'undecided', doubts: [`The ${why}`] }, undefined, 2))
      note(`Undecided: the ${why}`)
      process.exitCode = exitCodes.incomplete
      return undefined
    }
  })
}
