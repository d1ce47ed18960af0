import { join } from 'node:path'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { type Columns, factorText } from '../../../analysis/csv/factor-table.ts'
import { checkResults } from '../../../analysis/write-guard.ts'
import { planSettings } from '../../../experiments/study/design/plan.ts'
import { runCode } from '../../../experiments/run/store/code-hash.ts'
import { idRuleOf } from '../../../experiments/run/store/id-rule.ts'
import { Journal, otherResults } from '../../../experiments/run/store/journal.ts'
import { withStoredIds } from '../../../experiments/run/store/stored-ids.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import type { PlannedStudy } from '../../../experiments/study/planned.ts'
import { lookForOtherCode } from '../../../experiments/run/sweep/runs-of-other-code.ts'
import type { SweepOptions } from '../../../experiments/run/sweep/sweep.ts'
import { type Cheapest, findCheapest } from './find-cheapest.ts'
import type { CheapestQuestion } from './read-question.ts'
import type { Search } from './search.ts'
import type { Figure } from './sequential-test.ts'
import type { Trial } from './evidence.ts'

/** File in a results folder with the designs that a search has tried. */
export const designsFile = 'designs.csv'

type Options = Pick<SweepOptions, 'out' | 'executor' | 'signal' | 'fresh' | 'reuse' | 'sameCode' | 'notice'>

/**
 * Searches with the journal of a results folder, which it shares with sweeps of the study; their tables stay as they are.
 * @throws when the folder cannot be used
 */
export async function savedSearch(asked: CheapestQuestion, options: Options): Promise<Cheapest> {
  const { out, fresh = false, reuse = [] } = options
  const study = withStoredIds(asked.study, fresh ? undefined : out, reuse)
  const question = { ...asked, study }
  // A run is identified by all its parameters, so a search with --set can use the folder of a sweep with or without it.
  const plain = { study: study.name, model: study.description.model }
  const identity = fresh || otherResults(out, plain) === undefined ? plain : { ...plain, set: question.set }
  checkResults(out, [designsFile])
  const journal = Journal.open(out, identity, {
    fresh,
    reuse,
    ids: idRuleOf(study),
    code: runCode(planSettings(study)),
  })
  try {
    const look = lookForOtherCode(journal, { ...options, metrics: question.objective.metrics })
    const found = await findCheapest(question, { ...options, store: journal, look })
    journal.sync()
    if (found.missing === 0) writeWholeFile(join(out, designsFile), designsText(question, found.searches))
    return found
  } finally {
    journal.close()
  }
}

/**
 * The journal of `limit` and `plan`. It holds the runs of one model, whatever study and options they are for.
 * @throws when the folder cannot be used
 */
export function openSearchJournal(study: PlannedStudy, folder: string, fresh: boolean): Journal {
  const identity = { study: 'search', model: study.model.name }
  const other = otherResults(folder, identity)
  if (other !== undefined) throw new Error(`${folder} holds other results; name another folder with --results.`)
  return Journal.open(folder, identity, { fresh, code: runCode(planSettings(study)) })
}

/** What the search has found out about a design: its verdict, or for one without, whether it is ruled out. */
function standingOf(search: Search, trial: Trial): string {
  if (trial === search.answer) return 'cheapest'
  if (trial.verdict !== 'open') return trial.verdict
  return search.failureAbove(trial) === undefined ? 'not-needed' : 'ruled-out'
}

interface Row {
  readonly factors: Assignment
  readonly search: Search
  readonly trial: Trial
  readonly figures: readonly Figure[]
}

/** A row for each design that has runs, rules out others, or is a cheaper neighbour of the answer; in order of cost. */
function designsText({ objective }: CheapestQuestion, searches: readonly Search[]): string {
  const rows = searches.flatMap((search) => {
    const { space, answer, failures } = search
    const shown = new Set([
      ...search.trials.filter(({ runs }) => runs.length > 0),
      ...failures,
      ...(answer ? search.neighboursOf(answer) : []),
    ])
    return [...shown]
      .sort((a, b) => a.cost - b.cost)
      .map((trial): Row => ({
        factors: { ...space.scenario, ...space.levelsOf(trial.design) },
        search,
        trial,
        figures: trial.figures(),
      }))
  })
  const ofMetrics = objective.metrics.flatMap(({ name }, i) =>
    (['estimate', 'low', 'high'] as const).map((key) => {
      const cell = ({ figures }: Row): number | null => (Number.isNaN(figures[i]![key]) ? null : figures[i]![key])
      return [key === 'estimate' ? name : `${name}.${key}`, cell] as const
    }),
  )
  const { scenario, axes } = searches[0]!.space
  const factors = [...Object.keys(scenario), ...axes.flatMap(({ names }) => names)].map((name) => ({ name }))
  const isTaken = (name: string): boolean => [...factors, ...objective.metrics].some((one) => one.name === name)
  const searchColumns: Columns<Row> = {
    cost: ({ trial }) => trial.cost,
    standing: ({ search, trial }) => standingOf(search, trial),
    replications: ({ trial }) => trial.runs.length,
  }
  // A model may have a parameter or a metric that is called `cost`.
  const renamed = Object.entries(searchColumns).map(
    ([name, cell]) => [isTaken(name) ? `design.${name}` : name, cell] as const,
  )
  return factorText(
    factors,
    { point: ({ trial }) => trial.point?.id ?? null },
    Object.fromEntries([...renamed, ...ofMetrics]),
    rows,
  )
}
