import { metricText } from '../words.ts'
import { timeText } from '../words/times.ts'
import type { Clock } from './clock.ts'
import type { Box } from './place.ts'
import type { Run } from './run.ts'
import type { Scales } from './scales.ts'
import { valueAt } from './series.ts'
import { useReading } from './use-clock.ts'

interface AtTime {
  readonly clock: Clock
  readonly run: Run
  readonly metric: string
}

/** `0 % at 64 s`. While playing it changes once in an interval. */
export function readout({ time, isPlaying }: Clock, { model, series, horizon, step }: Run, metric: string): string {
  const shown = isPlaying ? Math.floor(time / step + 1e-9) * step : time
  return `${metricText(model, metric, valueAt(series[metric]!, horizon, time))} at ${timeText(shown, horizon)}`
}

export function Readout({ clock, run, metric }: AtTime) {
  return <span class="readout">{useReading(clock, () => readout(clock, run, metric))}</span>
}

export function PlayHead({
  clock,
  run,
  metric,
  scales,
  plot,
}: AtTime & { readonly scales: Scales; readonly plot: Box }) {
  const time = useReading(clock, () => clock.time)
  const value = valueAt(run.series[metric]!, run.horizon, time)
  return (
    <g transform={`translate(${scales.x(time).toFixed(1)})`}>
      <line class="play-head" y1={plot.top} y2={plot.top + plot.height + 4} />
      {value !== null && <circle class="play-dot" r="4.5" cy={scales.y(value)} />}
    </g>
  )
}
