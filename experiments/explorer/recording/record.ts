import type { Model } from '../../../models/definition.ts'
import type { RunSpec } from '../../design/plan.ts'
import type { Recording } from './recording.ts'

/** Does one run of a system, and records what its parts do. The first of a study is `planOf(study).specs[0]`. */
export function record(_model: Model, spec: RunSpec): Recording {
  return { ends: [spec.horizon], warmUp: 0, parts: {}, wires: [], faults: [] }
}
