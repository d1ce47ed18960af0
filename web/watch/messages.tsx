import { partLabel } from '../words.ts'
import { between, Canvas, line, type Paper, type Point } from './canvas.tsx'
import { messageSize, type MessagesShown, recordsOf } from '../../experiments/explorer/protocol.ts'
import { across, type TimeWindow } from './time-window.ts'

/** CSS pixels above the first line and below the last, for their names. */
const edge = 18
/** Lines closer than this have no names. */
const readable = 13

const arrives = 0
const isLost = 1

interface MessagesProps {
  readonly shown: MessagesShown
  readonly window: TimeWindow
  /** CSS pixels. */
  readonly height: number
}

/** Messages as lines in time from who sends to who receives: a space-time diagram. */
export function Messages({ shown, window, height }: MessagesProps) {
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
  const [come, gone] = [new Path2D(), new Path2D()]
  for (const [sentAt, arrivesAt, from, to, what] of recordsOf(messages, messageSize)) {
    if (sentAt > window.to || arrivesAt < window.from) continue
    const path = what === arrives ? come : gone
    const start: Point = [x(sentAt), y(from)]
    const end: Point = [x(arrivesAt), y(to)]
    // Who is on the way has come so far; who gets lost comes half the way.
    const most = what === isLost ? 0.5 : 1
    const share = arrivesAt === sentAt ? 1 : Math.min(most, (window.now - sentAt) / (arrivesAt - sentAt))
    if (what === arrives || what === isLost) line(path, start, between(start, end, share))
    if (what === arrives) continue
    const [cx, cy] = what === isLost ? between(start, end, most) : start
    for (const arm of [-4, 4]) line(path, [cx - 4, cy + arm], [cx + 4, cy - arm])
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
