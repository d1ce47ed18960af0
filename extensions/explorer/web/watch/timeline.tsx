import type { Rows, Span } from '../../workers/protocol.ts'
import { partLabel } from '../words.ts'
import { Canvas, type Paper } from './canvas.tsx'

/** The stretch of simulated time that can be seen, s. */
export interface TimeWindow {
  readonly from: number
  readonly to: number
  /** The current time of the run. Nothing is drawn after it. */
  readonly now: number
}

/** Where a time stands on a picture of some width. */
export function across({ from, to }: TimeWindow, width: number): (time: number) => number {
  return (time) => ((time - from) / (to - from || 1)) * width
}

/** Seconds of the wall clock for which a message between nodes is seen after it has arrived. */
export const fading = 0.6

/**
 * The stretch that ends at a time; at the start of a run it fills from the left.
 * @param span its length, s
 */
export function windowAt(now: number, span: number): TimeWindow {
  const to = Math.max(now, span)
  return { from: to - span, to, now }
}

/** CSS pixels of the lowest row in which words can be read. */
const readable = 17

interface TimelineProps {
  readonly group: Rows
  readonly window: TimeWindow
  /** CSS pixels. */
  readonly rowHeight: number
  readonly onPick?: ((span: Span) => void) | undefined
}

/** Classifies a span: that of a process by what it waits for, any other by its first word. */
function stateOf(group: string, what: string): 'working' | 'waiting' | 'blocked' {
  const [waiting, blocked] =
    group === 'processes' ? [/^waits|: resource/, /^blocks|: (?!delay|service|work)/] : [/^waits/, /^blocks/]
  return waiting.test(what) ? 'waiting' : blocked.test(what) ? 'blocked' : 'working'
}

/** The activity of servers or processes over time, one row each. */
export function Timeline({ group: { name, rows, isPartial }, window, rowHeight, onPick }: TimelineProps) {
  const busy = rows.filter((row) =>
    row.some(({ to, what }) => to > window.now && stateOf(name, what) === 'working'),
  ).length
  const activities = [...new Set(rows.flatMap((row) => row.map(({ what }) => what)))]
  const states = new Set(activities.map((what) => stateOf(name, what)))
  // The model's own words, where they say more than the state.
  const wordsOf = (state: string): string =>
    activities.filter((what) => stateOf(name, what) === state && /^(computes|waits|blocks)\D*$/.test(what)).join(', ')
  const pick = (x: number, y: number, width: number): void => {
    const time = window.from + (x / width) * (window.to - window.from)
    const span = rows[Math.floor(y / rowHeight)]?.find(({ from, to }) => from <= time && time < to)
    if (span !== undefined) onPick?.(span)
  }
  const draw = (paper: Paper): void => {
    for (const [i, row] of rows.entries()) drawRow(paper, name, row, i * rowHeight, rowHeight, window)
  }
  return (
    <figure>
      <figcaption>
        <strong>{partLabel(name)}</strong>
        {isPartial && <span>{rows.length} shown</span>}
        {[...states.add('working')]
          .toSorted()
          .toReversed()
          .map((state) => (
            <span key={state} data-is={state}>
              {wordsOf(state) || (state === 'working' ? 'busy' : state)}
            </span>
          ))}
      </figcaption>
      <Canvas
        label={`${partLabel(name)} over time: ${busy} of ${rows.length} shown are busy`}
        height={rows.length * rowHeight}
        draw={draw}
        onPick={onPick && pick}
      />
    </figure>
  )
}

function drawRow(
  paper: Paper,
  group: string,
  row: readonly Span[],
  top: number,
  rowHeight: number,
  window: TimeWindow,
) {
  const { pen, width, colours } = paper
  const x = across(window, width)
  const height = rowHeight - (rowHeight < 8 ? 1 : 3)
  // An idle row still shows its line.
  pen.fillStyle = colours.line
  pen.fillRect(0, top + Math.floor(height / 2), width, 1)
  pen.strokeStyle = colours.edge
  for (const { from, to, what } of row) {
    const left = Math.max(0, x(from))
    const right = Math.min(width, x(Math.min(to, window.now)))
    if (right <= 0 || left >= width) continue
    const state = stateOf(group, what)
    // A gap tells one from the next.
    const length = Math.max(1, right - left - 1)
    pen.fillStyle = { working: colours.accent, waiting: colours.warn, blocked: colours.stage }[state]
    // Waiting is thinner than work, so that colour is not the only sign.
    const inset = state === 'waiting' && rowHeight < readable ? height * 0.375 : 0
    pen.fillRect(left, top + inset, length, height - 2 * inset)
    if (state === 'blocked') pen.strokeRect(left + 0.5, top + 0.5, length - 1, height - 1)
    // A job that is no process has no name.
    if (length < 24 || rowHeight < readable || what === 'unknown') continue
    pen.fillStyle = state === 'blocked' ? colours.ink : colours['on-accent']
    const words = [what, what.split(': ')[0]!].find((text) => pen.measureText(text).width < length - 6)
    if (words !== undefined) pen.fillText(words, left + 3, top + height / 2 + 4)
  }
}
