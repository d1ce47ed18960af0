// `node meanwhile.js STUDY [--warm]` does the runs of a study in this thread, without theory, tables or charts.
import { runSpec } from '../../../experiments/run/executor/run-spec.ts'
import { planSettings, pointsOf, specOf } from '../../../experiments/study/design/plan.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { type DesignPoint, printReport } from './report.ts'

const study = await loadStudy(process.argv[2]!)
printReport((seed) => {
  const settings = { ...planSettings(study), seed: String(seed) }
  return pointsOf(study).map((point) => ({
    point: point.parameters as DesignPoint,
    runs: Array.from({ length: settings.replications }, (_, replication) => {
      const { responses, events } = runSpec(study.model, specOf(settings, point, replication))
      return { ...responses, events }
    }),
  }))
})
