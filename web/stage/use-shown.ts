import { useMemo, useRef } from 'preact/hooks'
import type { Baseline, Setting } from '../setting/setting.ts'
import { type Run, runOf } from './run.ts'
import { seriesSpecs } from './series.ts'
import { type Runs, useRuns } from './use-runs.ts'

/** The runs that a stage draws. */
export interface Shown {
  readonly setting: Setting
  /** The first replication, then the others. */
  readonly runs: readonly Run[]
  /** The first replication of the baseline. */
  readonly before: (Pick<Baseline, 'label' | 'otherLabel'> & { readonly run: Run }) | undefined
  /** Whether another setting was drawn before this one. */
  readonly isChanged: boolean
}

function useExplained(setting: Setting | undefined, { series, places }: Runs): Run[] {
  return useMemo(() => {
    const specs = series.length === 0 ? [] : seriesSpecs(setting!.study, setting!.replication)
    return series.map((one, i) => runOf(setting!.study.model, specs[places[i]!]!, one))
  }, [setting?.key, series.length])
}

/** The runs of a setting as soon as its first is there; until then those of the setting before. */
export function useShown(setting: Setting, baseline: Baseline | undefined, most: number): [Shown | undefined, Runs] {
  const progress = useRuns(setting, most)
  const runs = useExplained(setting, progress)
  const [run] = useExplained(baseline, useRuns(baseline, 1))
  const last = useRef<Shown | undefined>(undefined)
  last.current = useMemo(() => {
    const old = last.current
    if (runs.length === 0) return old
    const before = baseline && run && { label: baseline.label, otherLabel: baseline.otherLabel, run }
    return { setting, runs, before, isChanged: old !== undefined && (old.isChanged || old.setting.key !== setting.key) }
  }, [runs, run, baseline?.label, baseline?.otherLabel])
  return [last.current, progress]
}
