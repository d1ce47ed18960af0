import { useMemo } from 'preact/hooks'
import { largest } from '../../analysis/extremes.ts'
import type { Outcome } from './outcome.ts'
import { asObstacle, type Box, type Obstacle, placeFor, textWidth } from './place.ts'
import type { Point, Scales } from './scales.ts'

type Curve = readonly Point[][]

interface NotesProps {
  readonly outcome: Outcome | undefined
  /** Of the dashed curve. */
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
export function Notes(props: NotesProps) {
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
  // The dashed curve is named where it last stands apart from the thick one.
  const isApart = ([at, y]: Point): boolean => Math.abs(levelAt(main, at) - y) > 24
  const end = dashed.flat().findLast(isApart) ?? dashed.at(-1)?.at(-1)
  if (label !== undefined && end !== undefined) {
    const width = Math.min(textWidth(label), plot.width - 16)
    const height = lineHeight * Math.ceil(textWidth(label) / width)
    // It belongs to the dashed curve, whatever else passes there.
    const near = obstacles.map((obstacle) => ({ ...obstacle, weight: obstacle.weight / 2000 }))
    const wanted = {
      left: end[0] - width - 8,
      top: end[1] < plot.top + 28 ? end[1] + 5 : end[1] - height - 5,
      width,
      height,
    }
    notes.push({ ...placeFor(wanted, plot, near), detail: label })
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
