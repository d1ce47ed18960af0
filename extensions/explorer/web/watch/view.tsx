import { type Frame, messageSize, type MessagesShown, recordsOf, type Span } from '../../workers/protocol.ts'
import { quantity } from '../words/amounts.ts'
import { partLabel } from '../words.ts'
import { Matrix } from './matrix.tsx'
import { Overlay } from './overlay.tsx'
import { Ring } from './ring.tsx'
import { Sequence } from './sequence.tsx'
import { across, Timeline, type TimeWindow } from './timeline.tsx'
import { Canvas, cross, line, type Paper, type Point } from './canvas.tsx'
import './view.css'
import { between } from '../system/paths.ts'

/** CSS pixels for the rows of all timelines on a stage, and the groups of rows that it has room for. */
const room = 168
const mostGroups = 3

/** Whether a frame, the snapshot of a run that a worker sends, has something to draw. */
export const hasView = ({ nodes, matrix, sequence, messages, rows }: Frame): boolean =>
  (nodes ?? matrix ?? sequence) !== undefined || (messages?.lanes.length ?? 0) > 0 || rows.length > 0

interface ViewProps {
  readonly frame: Frame
  readonly window: TimeWindow
  /** How long a message between nodes is seen after it has arrived, s. */
  readonly underWay: number
  /** Whether it has to fit above a curve. */
  readonly isCompact?: boolean
  readonly onPick?: ((span: Span) => void) | undefined
}

/** What a model is made of at a moment: its nodes, or its messages and servers over the time before. */
export function View({ frame, window, underWay, isCompact = false, onPick }: ViewProps) {
  const { nodes, lookup, matrix, sequence, messages, rows } = frame
  // Below a diagram, a timeline shows whether the servers are full. Some out of many do not.
  const isTimed = !nodes && !matrix && (!sequence || !isCompact || rows.some(({ isPartial }) => !isPartial))
  return (
    <div class="model-view">
      {nodes && lookup?.ring && <Ring shown={nodes} lookup={lookup} ring={lookup.ring} />}
      {nodes && !lookup?.ring && <Overlay shown={nodes} now={window.now} {...{ messages, lookup, underWay }} />}
      {matrix && <Matrix {...matrix} />}
      {sequence && <Sequence {...sequence} />}
      {isTimed && <OverTime {...{ frame, window, isCompact, onPick }} />}
    </div>
  )
}

/** Messages and timelines, on one axis of time. */
function OverTime({ frame, window, isCompact, onPick }: Omit<ViewProps, 'underWay'>) {
  const { sequence, messages, rows } = frame
  const lanes = messages?.lanes.length ?? 0
  const groups = isCompact ? rows.slice(0, lanes > 0 ? mostGroups - 1 : mostGroups) : rows
  const count = groups.reduce((sum, group) => sum + group.rows.length, 0)
  const fitting = Math.floor((lanes > 0 || sequence ? room / 2 : room) / count)
  const rowHeight = isCompact ? Math.max(3, Math.min(20, fitting)) : 18
  const span = window.to - window.from
  return (
    <div class="model-view">
      {lanes > 0 && (
        <Messages shown={messages!} window={window} height={lanes > 4 ? 180 : groups.length > 0 ? 96 : 140} />
      )}
      {groups.map((group) => (
        <Timeline key={group.name} {...{ group, window, onPick }} rowHeight={group.rows.length > 1 ? rowHeight : 20} />
      ))}
      {frame.isCrowded && <p>Slow down to see individual servers and processes.</p>}
      <p class="seen">
        <span>{window.from > 0 ? `${quantity(span, 's')} ago` : '0'}</span>
        {groups.length < rows.length && (
          <span>
            Not shown:{' '}
            {rows
              .slice(groups.length)
              .map(({ name }) => name)
              .join(', ')}
          </span>
        )}
        <span>{window.from > 0 ? 'now' : quantity(span, 's')}</span>
      </p>
    </div>
  )
}

/** CSS pixels above the first line and below the last, for their names. */
const edge = 18
/** Lines closer than this have no names. */
const readable = 13

/** Codes for the fate of a message. The third, 2, means that it found no room: a cross at its sender shows that. */
const arrives = 0
const isLost = 1

interface MessagesProps {
  readonly shown: MessagesShown
  readonly window: TimeWindow
  /** CSS pixels. */
  readonly height: number
}

/** Messages as lines in time from sender to receiver: a space-time diagram. */
function Messages({ shown, window, height }: MessagesProps) {
  const { lanes, messages } = shown
  const y = (lane: number): number => Math.round(edge + (lane / (lanes.length - 1 || 1)) * (height - 2 * edge)) + 0.5
  return (
    <figure>
      <figcaption>
        <strong>Messages</strong> <span data-is="sent">delivered</span> <span data-is="lost">lost</span>
      </figcaption>
      <Canvas
        label={`${messages.length / messageSize} messages between ${lanes.join(', ')}, over time`}
        height={height}
        draw={(paper) => drawMessages(paper, shown, window, y)}
      />
    </figure>
  )
}

function drawMessages(paper: Paper, shown: MessagesShown, window: TimeWindow, y: (node: number) => number): void {
  const { pen, width, height, colours } = paper
  const { lanes, messages } = shown
  const x = across(window, width)
  pen.strokeStyle = colours.edge
  pen.lineWidth = 1
  pen.beginPath()
  for (const lane of lanes.keys()) line(pen, [0, y(lane)], [width, y(lane)])
  pen.stroke()
  // One path for all of a kind: ten thousand lines then take no longer than a picture may.
  const come = new Path2D()
  const gone = new Path2D()
  for (const [sentAt, arrivesAt, from, to, what] of recordsOf(messages, messageSize)) {
    if (sentAt > window.to || arrivesAt < window.from) continue
    const path = what === arrives ? come : gone
    const start: Point = [x(sentAt), y(from)]
    const end: Point = [x(arrivesAt), y(to)]
    // A message in flight is drawn as far as it has come; a lost one ends halfway.
    const most = what === isLost ? 0.5 : 1
    const share = arrivesAt === sentAt ? 1 : Math.min(most, (window.now - sentAt) / (arrivesAt - sentAt))
    if (what === arrives || what === isLost) line(path, start, between(start, end, share))
    if (what === arrives) continue
    cross(path, what === isLost ? between(start, end, most) : start)
  }
  pen.strokeStyle = colours.accent
  pen.stroke(come)
  pen.strokeStyle = colours.warn
  pen.stroke(gone)
  if (lanes.length * readable > height - edge) return
  for (const [lane, name] of lanes.map(partLabel).entries()) {
    pen.strokeStyle = colours.stage
    pen.lineWidth = 4
    pen.lineJoin = 'round'
    // Outside of the lines where there are two.
    const place = y(lane) + (lanes.length === 2 && lane === 1 ? 14 : -5)
    pen.strokeText(name, 4, place)
    pen.fillStyle = colours.ink
    pen.fillText(name, 4, place)
  }
}
