import { useState } from 'preact/hooks'
import { largest, smallest } from '../../analysis/extremes.ts'
import { metricLabel, metricText } from '../words.ts'
import { timeText } from '../words/times.ts'
import type { Clock } from './clock.ts'
import type { Run } from './run.ts'
import { observed, valueAt } from './series.ts'
import type { Shown } from './use-shown.ts'

interface HoverProps {
  readonly shown: Shown
  readonly metrics: readonly string[]
  readonly clock: Clock
}

function shareAt({ clientX, currentTarget }: MouseEvent): number {
  const { left, width } = (currentTarget as HTMLElement).getBoundingClientRect()
  return Math.min(1, Math.max(0, (clientX - left) / width))
}

/** Lies over the curves: shows their values under the pointer, and goes there on a click. The slider does the same by keyboard. */
export function Hover({ shown, metrics, clock }: HoverProps) {
  const [share, setShare] = useState<number | undefined>()
  const { horizon, step, model } = shown.runs[0]!
  const time = Math.floor(((share ?? 0) * horizon) / step) * step
  return (
    <div
      class="hover"
      aria-hidden="true"
      onPointerMove={(event) => setShare(event.pointerType === 'touch' ? undefined : shareAt(event))}
      onPointerLeave={() => setShare(undefined)}
      onClick={(event) => clock.set({ time: shareAt(event) * horizon })}
    >
      {share !== undefined && (
        <div class="cross" style={{ left: `${share * 100}%` }}>
          <div class={share > 0.55 ? 'tip leftwards' : 'tip'}>
            <strong>{timeText(time, horizon)}</strong>
            {metrics.map((metric) => (
              <div key={metric}>
                {metrics.length > 1 && <strong>{metricLabel(model, metric)}</strong>}
                {rowsAt(shown, metric, time).map((row) => (
                  <div key={row}>{row}</div>
                ))}
              </div>
            ))}
          </div>
        </div>
      )}
    </div>
  )
}

function rowsAt({ runs: [run, ...others], before }: Shown, metric: string, time: number): string[] {
  const at = ({ series, horizon }: Run): number | null => valueAt(series[metric] ?? [], horizon, time)
  const text = (value: number | null): string => metricText(run!.model, metric, value)
  const rest = observed(others.map(at))
  const range = new Set([smallest(rest), largest(rest)].map(text))
  return [
    `${before?.otherLabel ?? 'This run'}: ${text(at(run!))}`,
    ...(rest.length > 0 ? [`Other runs: ${[...range].join(' to ')}`] : []),
    ...(before ? [`${before.label} (dashed): ${text(at(before.run))}`] : []),
  ]
}
