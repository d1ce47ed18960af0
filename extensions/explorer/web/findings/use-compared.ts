import { useMemo } from 'preact/hooks'
import type { Results } from '../../../../experiments/api/results.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Formulas } from '../../../../models/framework/solver/answer.ts'
import type { Content } from '../catalogue.ts'
import { type Explored, resultsOf, useExplored } from '../runs/use-explored.ts'
import type { Baseline, Setting } from '../setting/setting.ts'
import { hasFormulas } from '../../../../experiments/study/design/has-formulas.ts'
import { firstPicture } from '../runs/first-picture.ts'
import { useAwaited } from '../use-awaited.ts'

/** The runs of a setting, and of the one that it is compared with. */
export interface Compared extends Explored {
  /** The results of all runs of the present setting. */
  readonly results: Results | undefined
  /** Present only when both settings have all their runs: before that there is no difference to show. */
  readonly comparison: { readonly baseline: Baseline; readonly kept: Results; readonly study: Study } | undefined
  /** The formulas of the present setting of a system, even while the runs belong to an earlier setting. */
  readonly formulas: Formulas | undefined
}

/** Runs a setting, and then its baseline. */
export function useCompared(setting: Setting | undefined, baseline?: Baseline): Compared {
  const explored = useExplored(setting?.study.content as Content | undefined)
  const results = resultsOf(explored)
  const other = useExplored(results && (baseline?.study.content as Content | undefined))
  const kept = results && baseline && resultsOf(other)
  const formulas = useFormulas(setting)
  return { ...explored, results, formulas, comparison: kept && { baseline, kept, study: other.study! } }
}

/** What formulas say of the setting of a system. The solvers are loaded after the first picture; from then on they answer at once. */
function useFormulas(setting: Setting | undefined): Formulas | undefined {
  const study = setting && hasFormulas(setting.study.model) ? setting.study : undefined
  const solvers = useAwaited(
    // A failure to load is ignored here: if the page cannot fetch its code, the runs report that.
    async () =>
      study &&
      firstPicture.then(() => import('../../../../experiments/study/design/formulas.ts')).catch(() => undefined),
    [study === undefined],
  )
  return useMemo(() => study && solvers?.formulasAt(study, study.points[0]!), [study, solvers])
}
