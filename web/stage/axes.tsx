import { useId } from 'preact/hooks'
import { timeText } from '../words/times.ts'
import { disturbanceWords } from './disturbance-words.ts'
import { type Box, textWidth } from './place.ts'
import type { Run } from './run.ts'
import type { Scales } from './scales.ts'
import { roundStep } from './series.ts'

interface OverTime {
  readonly x: Scales['x']
  readonly plot: Box
}

export function TimeAxis({ horizon, x, plot }: OverTime & { readonly horizon: number }) {
  const step = roundStep(horizon, Math.max(3, Math.min(8, Math.floor(plot.width / 80))))
  const bottom = plot.top + plot.height
  const times = Array.from({ length: Math.floor(horizon / step + 1e-9) + 1 }, (_, i) => i * step)
  return (
    <g>
      {times.map((time) => (
        <g key={time}>
          <line class="base" x1={x(time)} x2={x(time)} y1={bottom} y2={bottom + 4} />
          <text class="axis" x={x(time)} y={bottom + 19} text-anchor={x(horizon) - x(time) < 16 ? 'end' : 'middle'}>
            {time === 0 ? '0' : timeText(time, horizon)}
          </text>
        </g>
      ))}
    </g>
  )
}

/** The name of a disturbance above the plot; rows count upwards. */
interface Name {
  readonly text: string
  readonly left: number
  readonly row: number
}

/** Each name begins where its disturbance does, in the lowest row that has room for it. */
export function namesOf({ disturbances }: Run, x: Scales['x'], width: number): Name[] {
  const ends: number[] = []
  return disturbances.map((disturbance) => {
    const text = disturbanceWords(disturbance).name
    const left = Math.max(0, Math.min(x(disturbance.windows[0]!.from), width - 1.05 * textWidth(text)))
    const free = ends.findIndex((end) => end < left)
    const row = free === -1 ? ends.length : free
    ends[row] = left + 1.05 * textWidth(text) + 12
    return { text, left, row }
  })
}

/** The disturbances of a run. One that takes most of it is a band along the top, so that the curve stays clear. */
export function Hatching({ run, names, x, plot }: OverTime & { readonly run: Run; readonly names: readonly Name[] }) {
  const id = useId()
  const { top, height, width } = plot
  // Only the plot that names them has the band.
  const band = names.length > 0 ? 9 : 0
  return (
    <g>
      <pattern id={id} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <line class="hatch" y2="6" />
      </pattern>
      {run.disturbances.flatMap(({ windows }, i) =>
        windows.map(({ from, until }) => {
          const length = Math.max(1, x(until) - x(from))
          const edges = windows.length > 12 ? [] : [from, until].filter((time) => time > 0 && time < Infinity)
          return (
            <g key={`${i} ${from}`} class="disturbance">
              <rect
                x={x(from)}
                y={top}
                width={length}
                height={length > width / 2 ? band : height}
                fill={`url(#${id})`}
              />
              {edges.map((time) => (
                <line key={time} class="edge" x1={x(time)} x2={x(time)} y1={top - 4} y2={top + height} />
              ))}
            </g>
          )
        }),
      )}
      {names.map(({ text, left, row }) => (
        <text key={`${row} ${left}`} class="cause" x={left} y={top - 8 - 15 * row}>
          {text}
        </text>
      ))}
    </g>
  )
}
