import { useAwaited } from '../use-awaited.ts'
import './model-stage.css'
import type { ModelStageProps } from './running-model.tsx'

/** The stage of a model that is no system of parts. Its code is loaded when it is first shown. */
export function ModelStage(props: ModelStageProps) {
  const loaded = useAwaited(() => import('./running-model.tsx'), [])
  return loaded ? <loaded.RunningModel {...props} /> : <div class="stage model-stage loading" aria-busy="true" />
}
