import { runSteps } from '../../experiments/questions/cheapest/find-cheapest.ts'
import type { CheapestQuestion } from '../../experiments/questions/cheapest/read-question.ts'
import type { Design, Space } from '../../experiments/questions/cheapest/space.ts'
import { Evidence } from '../../experiments/questions/cheapest/evidence.ts'
import type { Steps } from '../../experiments/questions/cheapest/sequential-test.ts'
import type { Trial } from '../../experiments/questions/cheapest/trial.ts'
import type { StudyOptions } from '../../experiments/run/sweep/run-study.ts'

/** Every design of a space. */
export const designsOf = ({ counts }: Space): Design[] =>
  counts.reduce<Design[]>(
    (all, count) => all.flatMap((design) => Array.from({ length: count }, (_, i) => [...design, i])),
    [[]],
  )

/**
 * Decides every design by the test that the search uses, at the same probability of error, and stops each as soon as it is decided.
 * Overloaded designs cost as few runs as in the search, and only the answer gets the runs that confirm it.
 */
export async function fullSearch(
  question: CheapestQuestion,
  space: Space,
  options: StudyOptions,
): Promise<{ answer: Trial | undefined; runs: number }> {
  const evidence = new Evidence(question, space)
  const trials = designsOf(space).map((design) => evidence.at(design))
  let answer: Trial | undefined
  function* decide(trial: Trial): Steps {
    while (trial.verdict === 'open') yield* trial.advance()
  }
  function* confirm(): Steps {
    const excess = (trial: Trial): number => evidence.excessIn(trial, 0, 3)
    const meeting = trials.filter(({ verdict }) => verdict === 'meets')
    for (const trial of meeting.sort((a, b) => a.cost - b.cost || excess(a) - excess(b))) {
      yield* trial.decide()
      if (!trial.isConfirmed) continue
      answer = trial
      return
    }
  }
  await runSteps(question, trials.map(decide), options)
  await runSteps(question, [confirm()], options)
  return { answer, runs: trials.reduce((sum, { runs }) => sum + runs.length, 0) }
}
