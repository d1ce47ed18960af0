import { useMemo } from 'preact/hooks'
import { hasFormulas } from '../../experiments/study/design/has-formulas.ts'
import type { Formulas } from '../../models/solver/answer.ts'
import { firstPicture } from '../runs/first-picture.ts'
import type { Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'

/** What formulas say of the setting of a system. The solvers are loaded after the first picture; from then on they answer at once. */
export function useFormulas(setting: Setting | undefined): Formulas | undefined {
  const study = setting && hasFormulas(setting.study.model) ? setting.study : undefined
  const solvers = useAwaited(
    // The runs say so if the page cannot load its code.
    async () =>
      study && firstPicture.then(() => import('../../experiments/study/design/formulas.ts')).catch(() => undefined),
    [study === undefined],
  )
  return useMemo(() => study && solvers?.formulasAt(study, study.points[0]!), [study, solvers])
}
