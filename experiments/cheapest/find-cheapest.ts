import type { RunRecord } from '../../analysis/record.ts'
import type { RunSpec } from '../design/plan.ts'
import { runStudy, type StudyOptions, type StudyRuns } from '../sweep/run-study.ts'
import type { CheapestQuestion } from './question.ts'
import { Search } from './search.ts'
import type { Steps } from './trial.ts'

/** The searches of a question and their runs. If runs are missing, the user has stopped it, and the searches are unfinished. */
export interface Cheapest extends StudyRuns {
  readonly searches: readonly Search[]
}

type Options = Omit<StudyOptions, 'sampler'>

/** Finds the cheapest design that meets an objective, in each space of a question. */
export async function findCheapest(question: CheapestQuestion, options: Options): Promise<Cheapest> {
  const searches = question.spaces.map((space) => new Search(question, space))
  return {
    searches,
    ...(await runSteps(
      question,
      searches.map((search) => search.run()),
      options,
    )),
  }
}

/** Does the runs that some computations ask for. They proceed side by side, so that workers have more to do in each round. */
export function runSteps({ study }: CheapestQuestion, all: readonly Steps[], options: Options): Promise<StudyRuns> {
  const byId = new Map<string, RunRecord>()
  const asked = all.map((steps) => steps.next())
  const more = (records: readonly RunRecord[]): RunSpec[] => {
    for (const record of records.slice(byId.size)) byId.set(record.id, record)
    const wanted = all.flatMap((steps, i) => {
      // Designs can be the same design point, where `derive` undoes their difference.
      while (asked[i]!.value?.every(({ id }) => byId.has(id)))
        asked[i] = steps.next(asked[i]!.value!.map(({ id }) => byId.get(id)!))
      return (asked[i]!.value ?? []).filter(({ id }) => !byId.has(id))
    })
    return [...new Map(wanted.map((spec) => [spec.id, spec])).values()]
  }
  return runStudy(study, { ...options, sampler: { more } })
}
