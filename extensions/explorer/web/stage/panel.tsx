import { useId, useMemo } from 'preact/hooks'
import { largest } from '../../../../models/framework/values/extremes.ts'
import { metricLabel } from '../words.ts'
import { timeText } from '../words/amounts.ts'
import type { Clock } from './clock.ts'
import type { Outcome } from './outcome.ts'
import { PlayHead, Readout } from './time.tsx'
import { areaPath, gutter, linePath, type Point, type Scales, stretchesOf, valueAxis } from './scales.ts'
import { isSuccess, observed, roundStep, type Run } from './run.ts'
import type { Shown } from './use-runs.ts'
import { disturbanceWords } from './disturbance-words.ts'
import { asObstacle, type Box, type Obstacle, placeAlong, placeFor, textWidth } from './place.ts'

interface PanelProps {
  readonly shown: Shown
  readonly metric: string
  readonly outcome: Outcome | undefined
  readonly clock: Clock
  readonly width: number
  /** The height of the plot alone, px. */
  readonly height: number
  /** The first names the disturbances, the last has the axis of time. */
  readonly isFirst: boolean
  readonly isLast: boolean
  /** What stands at the right of its name. */
  readonly remark: string
}

/** One metric over the whole run: thick for the run that is shown, thin for the others, dashed for the baseline. */
export function Panel({ shown, metric, outcome, clock, width, height, isFirst, isLast, remark }: PanelProps) {
  const { runs, before, setting, isChanged } = shown
  const run = runs[0]!
  const { model, horizon } = run
  const drawn = useMemo(() => {
    const all = [...runs, ...(before ? [before.run] : [])]
    const axis = valueAxis(model, metric, largest(all.flatMap(({ series }) => observed(series[metric] ?? []))))
    const x = (time: number): number => gutter + ((width - gutter) * Math.min(time, horizon)) / horizon
    const names = isFirst ? namesOf(run, x, width) : []
    const top = 8 + 15 * largest([0, ...names.map(({ row }) => row + 1)])
    const scales = { x, y: (value: number): number => top + height * (1 - value / axis.top) }
    const curves = all.map((one) => {
      const values = (one.series[metric] ?? []).map((value, i) => (i * one.step < horizon ? value : null))
      return stretchesOf(values, one.horizon, scales)
    })
    const plot = { left: gutter, top, width: width - gutter, height }
    const main = curves[0]!
    const others = curves.slice(1, runs.length)
    const dashed = curves[runs.length]
    return { axis, names, scales, plot, main, others, dashed }
  }, [shown, metric, width, height, isFirst])
  const { axis, names, scales, plot, main, others, dashed } = drawn
  const bottom = plot.top + height
  const hasFailures = isSuccess(model, metric)
  const name = metricLabel(model, metric)
  const said = [
    `${name} over time`,
    ...names.map(({ text }) => text),
    outcome?.result,
    outcome?.detail?.replace(/\.$/, ''),
  ]
  const alternative = [...said, before && `Dashed: ${before.label}`].filter(Boolean).join('. ')
  const shares = height > 150 ? [0, 0.25, 0.5, 0.75, 1] : [0, 0.5, 1]
  return (
    <div class="panel">
      <p class="head">
        <strong>{name}</strong> <Readout {...{ clock, run, metric }} /> {remark && <span class="remark">{remark}</span>}
      </p>
      <div class="paper">
        <svg width={width} height={bottom + (isLast ? 24 : 6)} role="img" aria-label={alternative}>
          {hasFailures && <path class="bad-area" d={areaPath(main, plot.top)} />}
          <path class="good-area" d={areaPath(main, bottom)} />
          {shares.map((share) => {
            const y = scales.y(share * axis.top)
            return (
              <g key={share}>
                <line class={share === 0 ? 'base' : 'grid'} x1={gutter} x2={width} y1={y} y2={y} />
                {share % 0.5 === 0 && (
                  <text class="axis" x={gutter - 8} y={y + 4} text-anchor="end">
                    {axis.label(share * axis.top)}
                  </text>
                )}
              </g>
            )
          })}
          {isLast && <TimeAxis {...{ horizon, plot }} x={scales.x} />}
          <Hatching {...{ run, plot, names }} x={scales.x} />
          <path class="curve other" d={linePath(others.flat())} />
          {dashed && <path class="curve before" d={linePath(dashed)} />}
          <path key={setting.key} class={isChanged ? 'curve now drawn' : 'curve now'} d={linePath(main)} />
          <PlayHead {...{ clock, run, metric, scales, plot }} />
        </svg>
        <Notes
          {...{ outcome, plot, main, others, dashed, hasFailures }}
          label={isFirst ? before?.label : undefined}
          x={scales.x}
        />
      </div>
    </div>
  )
}

interface OverTime {
  readonly x: Scales['x']
  readonly plot: Box
}

function TimeAxis({ horizon, x, plot }: OverTime & { readonly horizon: number }) {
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
function namesOf({ disturbances }: Run, x: Scales['x'], width: number): Name[] {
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
function Hatching({ run, names, x, plot }: OverTime & { readonly run: Run; readonly names: readonly Name[] }) {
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

type Curve = readonly Point[][]

interface NotesProps {
  readonly outcome: Outcome | undefined
  /** The label of the dashed curve. */
  readonly label: string | undefined
  readonly plot: Box
  readonly x: Scales['x']
  readonly main: Curve
  readonly others: readonly Curve[]
  readonly dashed: Curve | undefined
  /** Whether the area above the curve is orange. */
  readonly hasFailures: boolean
}

const lineHeight = 19

/** How far down a curve is at some place, px; Infinity beyond its end. */
const levelAt = (curve: Curve, at: number): number => curve.flat().find(([x]) => x >= at)?.[1] ?? Infinity

/** What a picture says, written into it where it covers no curve. The picture's text alternative says the same. */
function Notes(props: NotesProps) {
  const { outcome, label, main, hasFailures } = props
  const notes = useMemo(() => notesOf(props), [outcome?.result, outcome?.detail, label, main])
  return (
    <div aria-hidden="true">
      {notes.map(({ left, top, width, height, isFree, result, detail }) => {
        // A note stands before the play head, on the colour of its area.
        const level = levelAt(main, left + width / 2)
        const ground = !isFree ? 'raised' : top + height / 2 > level ? 'good' : hasFailures ? 'bad' : 'plain'
        return (
          <p
            key={result ?? ''}
            class={`note on-${ground}`}
            style={`left:${left}px;top:${top}px;max-width:${width + 12}px`}
          >
            {result && <strong>{result}</strong>}
            {detail && <span>{detail}</span>}
          </p>
        )
      })}
    </div>
  )
}

type Note = ReturnType<typeof placeFor> & { readonly result?: string; readonly detail?: string | undefined }

function notesOf({ outcome, label, plot, x, main, others, dashed = [] }: NotesProps): Note[] {
  const obstacles: Obstacle[] = [
    { stretches: main, weight: 3 },
    { stretches: dashed, weight: 1 },
    { stretches: others.flat(), weight: 0.02, isFaint: true },
  ]
  const notes: Note[] = []
  if (label !== undefined && dashed.flat().length > 0) {
    const width = Math.min(textWidth(label), plot.width - 16)
    const height = lineHeight * Math.ceil(textWidth(label) / width)
    notes.push({ ...placeAlong({ width, height }, plot, dashed, main), detail: label })
    obstacles.push(asObstacle(notes[0]!))
  }
  if (outcome === undefined) return notes
  const { result, time } = outcome
  const left = time === undefined ? plot.left + 0.2 * plot.width : x(time) + 16
  const place = (detail: string | undefined, room: number): Note => {
    const widths = [1.06 * textWidth(result), textWidth(detail ?? '')]
    const width = Math.min(room, largest(widths))
    const height = lineHeight * widths.reduce((lines, each) => lines + Math.ceil(each / width), 0)
    const wanted = { left, top: plot.top + (plot.height - height) / 2, width, height }
    return { ...placeFor(wanted, plot, obstacles), result, detail }
  }
  // The detail is wrapped where there is little room, and left out where there is none.
  const room = plot.width - 24
  const forms = [place(outcome.detail, room), place(outcome.detail, Math.max(190, 0.55 * room)), place(undefined, room)]
  return [
    ...notes,
    forms.find(({ isFree, height }) => isFree && height < plot.height - 8) ?? forms[room > 400 ? 0 : 2]!,
  ]
}
