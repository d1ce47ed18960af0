import type { PlanAnswer, SizesAnswer } from './plan-answer.ts'
import type { Plan } from './plan.ts'
import type { Tried } from './sizing.ts'

/** A plan for programs and files: JSON keeps all of it. */
export function answerOf(plan: Plan): PlanAnswer {
  const { verdict, doubts, scenario, objective, limits, full, now, ample, tooFew, enough, margin, retries, runs } = plan
  const { load, scaled } = scenario
  return {
    verdict,
    doubts,
    until: objective.expression.text,
    load: { by: load.by, from: load.at, until: load.until, scaled },
    limits,
    full,
    now: triedAnswer(now),
    enough: enough.map(triedAnswer),
    ...(tooFew && { tooFew: triedAnswer(tooFew) }),
    ...(ample && { ample: triedAnswer(ample) }),
    ...(margin && { margin: { ...margin, failsAt: margin.failsAt < Infinity ? margin.failsAt : 'none' } }),
    retries: retries.map(({ set, recovers, isWorkedOut }) => ({
      set,
      recovers: recovers < Infinity ? recovers : 'never',
      isWorkedOut,
    })),
    runs,
  }
}

function triedAnswer({ sizes, cost, test }: Tried): SizesAnswer {
  const metrics = Object.fromEntries(test.figures().map(({ metric, ...figure }) => [metric, figure]))
  const verdict = test.verdict === 'meets' ? 'holds' : test.fails ? 'fails' : 'undecided'
  const { warmUp, horizon } = test.window
  return { sizes, cost, holds: verdict === 'holds', verdict, metrics, measured: { warmUp, horizon } }
}
