import type { Simulation } from '../../../engine/index.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { rounded } from '../../../models/framework/run-length/sufficient-window.ts'
import {
  countRuns,
  type DesignPoint,
  planSettings,
  type PlanSettings,
  pointsOf,
  type RunSpec,
  specOf,
} from '../../study/design/plan.ts'
import type { PlannedStudy } from '../../study/planned.ts'
import type { SeriesRule } from '../../study/run-settings/series-runs.ts'
import { runSpec } from '../executor/run-spec.ts'
import { runId } from '../../study/design/run-id.ts'

/** Pilot replications of each design point: enough to average the noise of one out. */
export const pilotReplications = 10
/** Intervals of a pilot's time series: 100 batches of 5 for MSER-5. */
const pilotIntervals = 500

/**
 * The pilot runs in which a warm-up is looked for: the first replications of each design point, from the very start, as
 * time series.
 * @throws when the runs have no finite horizon, or are too many
 */
export function pilotSpecs(
  settings: PlanSettings,
  points: readonly DesignPoint[],
  { replications = pilotReplications, intervals = pilotIntervals } = {},
): RunSpec[] {
  if (settings.horizon === Infinity) {
    throw new Error(
      `Study "${settings.study}": the warm-up cannot be detected in runs without a horizon. Give a horizon, or a warm-up of 0.`,
    )
  }
  countRuns({ replications }, points)
  // Independent of one another, also where the runs of the study are not.
  const { pairs: _, ...single } = settings
  return points.flatMap((point) =>
    Array.from({ length: replications }, (_, replication) => {
      const spec = { ...specOf(single, point, replication), warmUp: 0 }
      return { ...spec, id: runId({ ...settings, ...spec, intervals }), intervals }
    }),
  )
}

/** The ends of the replications differ, so a series lasts this many times as long as the first. */
const endMargin = 1.25

/** The runs of the time series of a study. Where runs end by themselves, the first is repeated here to find a horizon. */
export async function specsOfSeries(study: PlannedStudy, rule: SeriesRule): Promise<RunSpec[]> {
  const settings = planSettings(study)
  const points = pointsOf(study)
  countRuns(rule, points)
  const specs: RunSpec[][] = []
  for (const point of points) {
    const first = specOf(settings, point, 0)
    const end =
      first.horizon === Infinity || endsByItself(study, point)
        ? rounded(endMargin * (await endOf(study.model, first)), 1)
        : Infinity
    const horizon = Math.min(first.horizon, end)
    specs.push(pilotSpecs({ ...settings, horizon, windows: {} }, [point], rule))
  }
  return specs.flat()
}

/** Whether the runs of a design point end with their work, and not at a horizon that the study has chosen. */
export function endsByItself({ model, description, rules }: PlannedStudy, { parameters }: DesignPoint): boolean {
  if (description.horizon === Infinity) return true
  const p = resolvedPoint(model, parameters)
  const hasEnd = model.laws?.ends?.(p) === true || (model.laws?.endsAt?.(p) ?? Infinity) < Infinity
  return hasEnd && rules.stated.horizon === undefined && !description.terminating
}

/** When a run ends or fails, s; 1 if it takes no time. */
async function endOf(model: Model, run: RunSpec): Promise<number> {
  let sim: Simulation | undefined
  const simulate = (): unknown =>
    caught(Error, () => runSpec(model, run, undefined, { begins: (begun) => (sim = begun) }))
  await model.prepare?.()
  // The promises of the user's code can be settled only from a task of the event loop.
  await new Promise((resolve) => setTimeout(() => resolve(simulate())))
  return sim?.now || 1
}
