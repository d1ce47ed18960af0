import type { Model } from '../../models/definition.ts'
import { Chart } from './chart.tsx'
import { absenceOf, comparisonOf, isOfOther, methodOf, subtitleOf } from './notes.ts'
import type { Shown } from './shown.ts'
import { HeatMap } from './tables.tsx'

interface CaptionedProps {
  readonly model: Model
  readonly shown: Shown
  /** Whether it is the sweep of an earlier setting, which the runs under way replace. */
  readonly isOutdated: boolean
  readonly isBusy: boolean
  /** Sweeps the present setting over the published chart. */
  readonly onSweep: () => void
}

/** A chart with what it shows, which setting it is for, and how its values were made. */
export function Captioned({ model, shown, isOutdated, isBusy, onSweep }: CaptionedProps) {
  const isOld = isOutdated || isOfOther(shown.standing)
  const absence = absenceOf(model, shown)
  return (
    <figure class={isOld ? 'other-setting' : undefined} aria-busy={isBusy}>
      <p class="small quiet">{subtitleOf(model, shown)}</p>
      {shown.figure ? (
        <Chart figure={shown.figure} />
      ) : (
        <HeatMap {...shown} model={model} findings={shown.swept.findings} />
      )}
      <figcaption class="small">
        {absence !== undefined && (
          <p class="absence">
            {absence}{' '}
            {shown.isPublished && !isBusy && (
              <button type="button" class="button plain" onClick={onSweep}>
                Sweep this setting
              </button>
            )}
          </p>
        )}
        {!isOld && <p>{comparisonOf(shown)}</p>}
        <p class="quiet">{methodOf(model, shown)}</p>
      </figcaption>
    </figure>
  )
}
