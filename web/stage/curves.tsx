import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { pictureIsDrawn } from '../runs/first-picture.ts'
import type { Clock } from './clock.ts'
import './curves.css'
import { Hover } from './hover.tsx'
import { courseOf, type Outcome } from './outcome.ts'
import { Panel } from './panel.tsx'
import type { Shown } from './use-shown.ts'

interface CurvesProps {
  readonly shown: Shown
  readonly metrics: readonly string[]
  /** Of the first metric. */
  readonly outcome?: Outcome
  readonly clock: Clock
  /** Of a single plot on a wide screen, px. */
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
            outcome={i === 0 ? outcome : metric.endsWith('.success') ? courseOf(shown.runs[0]!, metric) : undefined}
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
