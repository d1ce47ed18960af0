import type { Model } from '../../../../models/framework/model/definition.ts'
import { lookAtCriticalPath } from '../../../../models/framework/systems/parts/critical-path.ts'
import { runSpec } from '../../../../experiments/run/executor/run-spec.ts'
import type { RunSpec } from '../../../../experiments/study/design/plan.ts'
import type { Recording } from './recording.ts'

/** Repeats a recorded run for its critical path: a job has one frame, which the recorder uses too. */
export function withCriticalPath(recording: Recording, model: Model, spec: RunSpec): Recording {
  let path!: ReturnType<typeof lookAtCriticalPath>
  runSpec(model, spec, undefined, { begins: (sim) => (path = lookAtCriticalPath(sim, spec.warmUp, model.system!)) })
  return { ...recording, criticalPath: path.table() }
}
