import type { Tried } from './enough.ts'
import type { PlanAnswer, SizesAnswer } from './plan-answer.ts'
import type { Plan } from './plan.ts'

/** A plan for programs and files: JSON keeps all of it. */
export function answerOf(plan: Plan): PlanAnswer {
  const { scenario, objective, limits, full, now, ample, tooFew, enough, margin, retries, runs } = plan
  const { load } = scenario
  return {
    until: objective.text,
    load: { by: load.by, from: load.at, until: load.until },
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

function triedAnswer({ sizes, cost, verdict, window }: Tried): SizesAnswer {
  const metrics = Object.fromEntries(verdict.figures.map(({ metric, ...figure }) => [metric, figure]))
  return { sizes, cost, holds: verdict.holds, metrics, measured: window }
}
