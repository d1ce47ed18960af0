import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { pictureIsDrawn } from '../runs/first-picture.ts'
import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import { metricLabel, metricText } from '../words.ts'
import { timeText } from '../words/amounts.ts'
import type { Clock } from './clock.ts'
import { courseOf, type Outcome } from './outcome.ts'
import { Panel } from './panel.tsx'
import type { Shown } from './use-runs.ts'
import { isSuccess, observed, type Run, valueAt } from './run.ts'
import './curves.css'

interface CurvesProps {
  readonly shown: Shown
  readonly metrics: readonly string[]
  /** The outcome of the first metric. */
  readonly outcome?: Outcome
  readonly clock: Clock
  /** The height of a single plot on a wide screen, px. */
  readonly height: number
  readonly remark: string
}

/** Metrics over time, one below the other, each on an axis of its own. */
export function Curves({ shown, metrics, outcome, clock, height, remark }: CurvesProps) {
  useEffect(pictureIsDrawn, [])
  const box = useRef<HTMLDivElement>(null)
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const measure = (): void => setWidth(box.current?.clientWidth ?? 0)
    const sizes = new ResizeObserver(measure)
    sizes.observe(box.current!)
    measure()
    return () => sizes.disconnect()
  }, [])
  const whole = width < 560 ? Math.min(height, 144) : height
  const heightOf = (i: number): number => (metrics.length === 1 ? whole : i === 0 ? Math.max(100, 0.58 * whole) : 64)
  return (
    <div class="curves-over-time" ref={box}>
      {width > 100 &&
        metrics.map((metric, i) => (
          <Panel
            key={metric}
            {...{ shown, metric, clock, width }}
            outcome={
              i === 0 ? outcome : isSuccess(shown.runs[0]!.model, metric) ? courseOf(shown.runs[0]!, metric) : undefined
            }
            height={heightOf(i)}
            isFirst={i === 0}
            isLast={i === metrics.length - 1}
            remark={i === 0 ? remark : ''}
          />
        ))}
      <Hover {...{ shown, metrics, clock }} />
    </div>
  )
}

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
function Hover({ shown, metrics, clock }: HoverProps) {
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
