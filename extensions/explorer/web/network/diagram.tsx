import { useMemo, useRef } from 'preact/hooks'
import { layoutSequence } from '../../../../analysis/chart/sequence/layout.ts'
import { yOfTime } from '../../../../analysis/chart/sequence/time-axis.ts'
import type { Label, Sequence, SequenceLayout } from '../../../../analysis/chart/sequence/types.ts'
import { type Clock, useReading } from '../stage/clock.ts'
import type { Point } from '../stage/scales.ts'
import { useWidth } from '../system/live-system.tsx'
import { arrowPath, crossPath } from './paths.ts'
import { roundedLine } from '../system/paths.ts'

interface DiagramProps {
  readonly name: string
  readonly sequence: Sequence
  readonly clock: Clock
  /** CSS pixels; by default as much as the labels need. */
  readonly height: number | undefined
  /** The id of the chosen message. */
  readonly chosen: number | undefined
  readonly onChoose: (id: number) => void
}

/** The narrowest diagram that has room for twelve hosts, in CSS pixels. */
const narrowest = 270
/** The layout measures a font that is narrower than the page's, so it is given a larger size. */
const labelSize = 13

const text = ({ text: content, x, y, angle }: Label, kind?: string) => (
  <text class={kind} transform={`translate(${x} ${y}) rotate(${angle})`} y={4}>
    {content}
  </text>
)

/** A sequence diagram with the play head. Its geometry is that of the figures for papers. */
export function Diagram({ name, sequence, clock, height, chosen, onChoose }: DiagramProps) {
  const frame = useRef<HTMLDivElement>(null)
  const width = Math.max(narrowest, useWidth(frame))
  const key = JSON.stringify(sequence)
  const layout = useMemo(() => layoutSequence(sequence, { width, height, labelSize }), [key, width, height])
  const { plot, lifelines, breaks, ticks, bars, arrows, labels, legend } = layout
  const words = sequence.arrows
    .slice(0, 40)
    .map(({ name: what, fate }) => (fate === 'delivered' ? what : `${what} (${fate})`))
  return (
    <div ref={frame}>
      <svg class="sequence" role="img" aria-label={`${name}: ${words.join(', ')}`} width={width} height={layout.height}>
        {breaks.map(({ top, bottom }) => (
          <rect key={top} class="break" x={plot.left} y={top} width={plot.right - plot.left} height={bottom - top} />
        ))}
        <path class="lifeline" d={lifelines.map(({ x, top }) => `M${x} ${top}V${plot.bottom}`).join('')} />
        <path
          class="idle"
          d={`M${plot.left} ${plot.top}V${plot.bottom}${ticks.map(({ y }) => `M${plot.left} ${y}h-3`).join('')}`}
        />
        <PlayHead {...{ clock, sequence, layout }} />
        {bars.map(({ kind, ...box }, i) => (
          <rect key={i} class={kind} {...box} />
        ))}
        {legend.map(({ kind, x, y, width: length }) =>
          kind === 'dropped' ? (
            <path key={kind} class="cross" d={crossPath([x, y])} />
          ) : kind === 'critical' || kind === 'message' ? (
            <path
              key={kind}
              class={kind === 'critical' ? 'arrow critical' : 'arrow'}
              d={`M${x - length / 2} ${y}h${length}`}
            />
          ) : (
            <rect key={kind} class={kind} x={x - 3} y={y - 5} width={6} height={10} />
          ),
        )}
        {arrows.map(({ id, points, end, isCritical }) => {
          const line = points.map(({ x, y }): Point => [x, y])
          const kind = id === chosen ? 'arrow chosen' : isCritical ? 'arrow critical' : 'arrow'
          return (
            <g key={id} data-message={id} onClick={() => onChoose(id)}>
              <path class="target" d={roundedLine(line)} />
              <path
                class={kind}
                d={roundedLine(line) + (end === 'head' ? arrowPath(line.at(-2)!, line.at(-1)!) : '')}
              />
              {end === 'cross' && <path class="cross" d={crossPath(line.at(-1)!)} />}
            </g>
          )
        })}
        {[layout.axisTitle, ...[...ticks, ...breaks, ...legend].map(({ label }) => label)].map((one) =>
          text(one, 'site'),
        )}
        {lifelines.map(({ label }) => text(label))}
        {labels.map((label) => text(label, label.kind === 'fate' ? 'high' : undefined))}
      </svg>
    </div>
  )
}

function PlayHead({
  clock,
  sequence,
  layout,
}: Pick<DiagramProps, 'clock' | 'sequence'> & { readonly layout: SequenceLayout }) {
  const { plot, stretches } = layout
  const y = useReading(clock, ({ time }) =>
    time < sequence.from || time > sequence.until ? -1 : yOfTime(stretches, time),
  )
  return y < 0 ? null : <path class="now" d={`M${plot.left} ${y}H${plot.right}`} />
}
