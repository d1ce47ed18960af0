/**
 * Finds the cheapest design that meets an objective (`best --minimise`). `limit` and `plan` use the same test and
 * searches. In reading order:
 * - `objective.ts`, `sequential-test.ts`: whether one setting meets the objective, with replications added as needed.
 * - `read-question.ts`, `question.ts`, `space.ts`, `cost.ts`: the designs, one level on each axis, and their cost.
 * - `search.ts`: takes the cheapest design that is not ruled out, from a branch and bound (`open-designs.ts`, with the
 *   interval arithmetic of `ranges.ts`). If it seems to fail, `enlarge.ts` finds a larger design that seems to fail
 *   too, so that one test rules out all designs below that.
 * - `evidence.ts`, `forecast.ts`: cheap guesses, from formulas or few runs, that choose the next design to test.
 * - `boundary.ts`: bisection along a single number, such as the load.
 *
 * A test or search never executes a run: it is a generator (`Steps`) that yields run specs and receives their records.
 * `runSteps` executes them, and `saved-search.ts` adds the journal.
 *
 * A guess never decides a design. The probability of error is divided among all designs, looks and metrics
 * (Bonferroni). A higher level of an ordered axis is assumed to be no worse; the search drops that assumption for an
 * axis where runs contradict it, and `--exhaustive` drops it for all.
 * @module
 */
import type { RunRecord } from '../../../analysis/record.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { wholeRunId } from '../../../experiments/study/design/run-id.ts'
import {
  memoryStore,
  type RunStore,
  runStudy,
  type StudyOptions,
  type StudyRuns,
} from '../../../experiments/run/sweep/run-study.ts'
import type { SearchQuestion } from './question.ts'
import { Search } from './search.ts'
import type { Criterion, Steps } from './sequential-test.ts'

/** The searches of a question and their runs. If runs are missing, the user has stopped it, and the searches are unfinished. */
export interface Cheapest extends StudyRuns {
  readonly searches: readonly Search[]
}

type Options = Omit<StudyOptions, 'sampler'>

/** Finds the cheapest design that meets an objective, in each space of a question. */
export async function findCheapest(question: SearchQuestion, options: Options): Promise<Cheapest> {
  const searches = question.spaces.map((space) => new Search(question, space))
  const steps = searches.map(function* (search): Steps {
    yield* search.run()
    // The figures of these designs are reported.
    const { answer, trials } = search
    for (const trial of answer === undefined ? trials : search.neighboursOf(answer)) yield* trial.complete()
  })
  return { searches, ...(await runSteps(question, steps, options)) }
}

/**
 * Does the runs that some computations ask for. They proceed side by side, so that workers have more to do in each round.
 * @returns the result of each too; undefined if the signal has stopped it
 */
export async function runSteps<T>(
  { study }: Pick<Criterion, 'study'>,
  all: readonly Steps<T>[],
  options: Options,
): Promise<StudyRuns & { readonly results: readonly (T | undefined)[] }> {
  const byId = new Map<string, RunRecord>()
  const recordOf = ({ id }: RunSpec): RunRecord | undefined => byId.get(id) ?? byId.get(wholeRunId(id))
  const asked = all.map((steps) => steps.next())
  const more = (records: readonly RunRecord[]): RunSpec[] => {
    for (const record of records.slice(byId.size)) byId.set(record.id, record)
    const wanted = all.flatMap((steps, i) => {
      for (let step = asked[i]!; step.done !== true; step = asked[i]!) {
        // Designs can be the same design point, where `derive` undoes their difference.
        const missing = step.value.filter((spec) => recordOf(spec) === undefined)
        if (missing.length > 0) return missing
        asked[i] = steps.next(step.value.map((spec) => recordOf(spec)!))
      }
      return []
    })
    return [...new Map(wanted.map((spec) => [spec.id, spec])).values()]
  }
  // Time series are for the charts of a sweep.
  const searched = { ...study, rules: { ...study.rules, series: undefined } }
  const made = await runStudy(searched, {
    ...options,
    store: sharingWholeRuns(options.store ?? memoryStore()),
    look: async (wanted) => await options.look?.(wanted.map(asWhole)),
    sampler: { more },
  })
  return { ...made, results: asked.map((step) => (step.done === true ? step.value : undefined)) }
}

const asWhole = <Run extends RunSpec>({ queueBounds: _, ...run }: Run): Omit<Run, 'queueBounds'> => ({
  ...run,
  id: wholeRunId(run.id),
})

/**
 * A run that may be cut short has an id of its own, so that no sweep takes it for a whole one. If it reaches its horizon
 * after all, this store saves it as the whole run, which also answers for it.
 */
function sharingWholeRuns(store: RunStore): RunStore {
  const savedId = (id: string): string => (store.has(id) ? id : wholeRunId(id))
  return {
    has: (id) => store.has(savedId(id)),
    knows: (id) => store.knows(savedId(id)),
    read: (id) => store.read(savedId(id)),
    append: (record) => store.append(record.isCutShort ? record : asWhole(record)),
    refresh: () => store.refresh(),
  }
}
