import type { Clock } from '../stage/clock.ts'
import type { Run } from '../stage/run.ts'
import { valueAt } from '../stage/series.ts'
import { useReading } from '../stage/use-clock.ts'
import { metricLabel, metricText } from '../words.ts'

/** Statistics that stand side by side. */
const most = 4

interface ReadingsProps {
  readonly run: Run
  readonly clock: Clock
  /** The most telling first. */
  readonly metrics: readonly string[]
  /** The one that has the curve. */
  readonly shown: string | undefined
  readonly isOld: boolean
  readonly onChoose: (metric: string) => void
}

/** The main statistics at the play head, for a model with nothing to draw. Each is a button that shows its curve. */
export function Readings({ run, clock, metrics, shown, isOld, onChoose }: ReadingsProps) {
  const { model, series, horizon, step } = run
  const time = useReading(clock, () => Math.floor(clock.time / step + 1e-9) * step)
  if (metrics.length < 2) return null
  return (
    <div class={isOld ? 'readings old' : 'readings'} role="group" aria-label="Statistics now" aria-busy={isOld}>
      {metrics.slice(0, most).map((metric) => (
        <button
          key={metric}
          type="button"
          class="reading"
          aria-pressed={metric === shown}
          onClick={() => onChoose(metric)}
        >
          <span>{metricLabel(model, metric)}</span>{' '}
          <strong>{metricText(model, metric, valueAt(series[metric]!, horizon, Math.min(time, horizon)))}</strong>
        </button>
      ))}
    </div>
  )
}
