import type { Baseline, Setting } from '../setting/setting.ts'
import { useAwaited } from '../use-awaited.ts'
import './model-stage.css'

export interface ModelStageProps {
  readonly setting: Setting
  /** Its curve is dashed. */
  readonly baseline?: Baseline | undefined
  /** The metrics that the study is about, the most important first. */
  readonly first: readonly string[]
}

/** The stage of a model that is no system of parts. Its code is loaded when it is first shown. */
export function ModelStage(props: ModelStageProps) {
  const loaded = useAwaited(() => import('./running-model.tsx'), [])
  return loaded ? <loaded.RunningModel {...props} /> : <div class="stage model-stage loading" aria-busy="true" />
}
