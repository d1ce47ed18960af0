import { useState } from 'preact/hooks'
import { Select } from '../select.tsx'
import { metricLabel, metricText } from '../words.ts'
import { speedText, timeText } from '../words/amounts.ts'
import { type Clock, useReading, usualSpeed } from './clock.ts'
import { type Stop, stopsOf } from './moments.ts'
import { statisticsOf } from './picture.ts'
import { type Run, valueAt } from './run.ts'
import type { Box } from './place.ts'
import type { Scales } from './scales.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

interface TimeProps {
  readonly clock: Clock
  /** The run that is replayed; undefined until the first run has finished. */
  readonly run: Run | undefined
}

/** How many intervals of the time series each arrow key moves the playback position. */
const intervalsByKey: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 }

/**
 * The play button and the time slider, which is aligned with the time axis of the chart above it.
 * @param metric whose current value the slider announces to screen readers
 */
export function Time({ clock, run, metric }: TimeProps & { readonly metric: string | undefined }) {
  const time = useReading(clock, () => clock.time)
  const isPlaying = useReading(clock, () => clock.isPlaying)
  const press = (event: KeyboardEvent): void => {
    const by = intervalsByKey[event.key]
    if (event.altKey || event.metaKey || (by === undefined && event.key !== ' ')) return
    event.preventDefault()
    if (by === undefined) clock.toggle()
    else clock.step(by, run!.step)
  }
  return (
    <div class="time">
      <button
        type="button"
        class="play"
        aria-label={isPlaying ? 'Pause' : 'Play'}
        disabled={!run}
        onClick={() => clock.toggle()}
      >
        <svg width="14" height="14" aria-hidden="true">
          <path d={isPlaying ? 'M3 2h3v10H3zM8 2h3v10H8z' : 'M4 1.8v10.4L12.2 7z'} fill="currentColor" />
        </svg>
      </button>
      <input
        type="range"
        class="range"
        aria-label="Time in the run"
        aria-valuetext={run && metric && `${metricLabel(run.model, metric)} ${readout(clock, run, metric)}`}
        disabled={!run}
        min={0}
        max={run?.horizon ?? 1}
        step="any"
        value={time}
        style={{ '--part': run ? time / run.horizon : 0 }}
        onInput={({ currentTarget }) => clock.set({ time: currentTarget.valueAsNumber })}
        onKeyDown={press}
      />
    </div>
  )
}

interface MoreTimeProps extends TimeProps {
  /** The metric that the user has chosen to plot instead of the default chart; empty for none. */
  readonly chosen: string
  readonly onChoose: (metric: string) => void
  /** The conditions on which playback can stop. Default: the disturbances, symptoms and recovery of the run. */
  readonly stops?: readonly Stop[]
  /** An extra speed, slow enough to follow single events. It is offered only if it is below all the others. */
  readonly slowest?: number | undefined
}

/** Further playback controls: single steps, the speed, a condition to stop on, and the metric to plot. */
export function MoreTime({ clock, run, chosen, onChoose, stops: given, slowest }: MoreTimeProps) {
  const [wantedSpeed, setSpeed] = useState(0)
  const [wantedStop, setStop] = useState('')
  if (run === undefined) return <div class="more-time" />
  const usual = usualSpeed(run.horizon)
  // Speeds are simulated seconds per real second. Besides the usual one, the menu has two slower ones and a faster one,
  // rounded to one digit, and real time if that is slower than usual. The factors only space the choices.
  const rounded = [Math.min(slowest ?? Infinity, usual / 50), usual / 50, usual / 6, usual * 3.4].map((speed) =>
    toDigits(speed, 1),
  )
  const speeds = [...new Set([...rounded, usual, ...(usual > 1 ? [1] : [])])].toSorted((a, b) => a - b)
  const stops = given ?? stopsOf(run)
  const stop = stops.find(({ name }) => name === wantedStop)
  clock.speed = speeds.includes(wantedSpeed) ? wantedSpeed : usual
  clock.stops = stop?.times ?? []
  return (
    <div class="more-time">
      <button type="button" class="button plain" onClick={() => clock.step(-1, run.step)}>
        Step back
      </button>
      <button type="button" class="button plain" onClick={() => clock.step(1, run.step)}>
        Step
      </button>
      <label>
        Speed
        <Select value={String(clock.speed)} onChoose={(speed) => setSpeed(Number(speed))}>
          {speeds.map((speed) => (
            <option key={speed} value={speed}>
              {speedText(speed)}
            </option>
          ))}
        </Select>
      </label>
      <label>
        Stop when
        <Select value={stop?.name ?? ''} among={stops.map(({ name }) => name)} onChoose={setStop}>
          <option value="">the run ends</option>
        </Select>
      </label>
      <label>
        Show
        <Select value={chosen} onChoose={onChoose}>
          <option value="">{chosen === '' ? 'another statistic' : 'the first picture'}</option>
          {statisticsOf(run).map((metric) => (
            <option key={metric} value={metric}>
              {metricLabel(run.model, metric)}
            </option>
          ))}
        </Select>
      </label>
    </div>
  )
}

interface AtTime {
  readonly clock: Clock
  readonly run: Run
  readonly metric: string
}

/** `0 % at 64 s`. While playing it changes once in an interval. */
function readout({ time, isPlaying }: Clock, { model, series, horizon, step }: Run, metric: string): string {
  const shown = isPlaying ? Math.floor(time / step + 1e-9) * step : time
  return `${metricText(model, metric, valueAt(series[metric]!, horizon, time))} at ${timeText(shown, horizon)}`
}

/** The value of a metric at the playback position, as text. */
export function Readout({ clock, run, metric }: AtTime) {
  return <span class="readout">{useReading(clock, () => readout(clock, run, metric))}</span>
}

/** A vertical line at the playback position in a chart, with a dot on the curve of the metric. */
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
