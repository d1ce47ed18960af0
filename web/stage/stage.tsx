import type { ComponentChildren } from 'preact'
import type { Baseline, Setting } from '../subject/setting.ts'
import { LiveSystem } from '../system/live-system.tsx'

interface StageProps {
  readonly setting: Setting
  readonly baseline?: Baseline | undefined
  /** What stands beside the stage; the story of the run follows below both. */
  readonly side?: ComponentChildren
}

/** A system at work, its curve over the whole run, and the story of that run. */
export function Stage({ setting, side }: StageProps) {
  return (
    <div class="bench">
      <section class="stage" aria-label="The run">
        <LiveSystem setting={setting} time={0} isMoving={false} />
      </section>
      {side}
    </div>
  )
}
