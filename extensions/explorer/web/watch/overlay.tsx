import { useRef } from 'preact/hooks'
import type { LookupPath } from '../../../../models/framework/model/spectator.ts'
import { inFull } from '../words/amounts.ts'
import { arrowHead, Canvas, line, type Paper, type Point } from './canvas.tsx'
import { messageSize, type MessagesShown, type NodesShown, nodeSize, recordsOf } from '../../workers/protocol.ts'
import { between } from '../system/paths.ts'

/** CSS pixels of the picture, and at its edges. */
const side = 232
const edge = 8
/** Messages that are drawn at most: more would hide the nodes. */
const mostLines = 30

interface OverlayProps {
  readonly shown: NodesShown
  readonly messages: MessagesShown | undefined
  readonly lookup: LookupPath | undefined
  readonly now: number
  /** Simulated seconds for which a message stays visible after it has arrived. */
  readonly underWay: number
}

/** The name of the CSS colour for the nodes in a state. */
const colourOf = (states: readonly string[], state: number): 'warn' | 'accent' | 'ink' | 'edge' =>
  states[state] === 'failed' ? 'warn' : state === 0 ? 'accent' : state === 1 ? 'ink' : 'edge'

/**
 * Draws an overlay network, such as a peer-to-peer ring: its nodes, coloured by state, and the messages between them.
 */
export function Overlay(props: OverlayProps) {
  const hasSent = useRef(false)
  hasSent.current ||= (props.messages?.messages.length ?? 0) > 0
  const { nodes, states, step } = props.shown
  const { lookup } = props
  const inState = states.map(() => 0)
  // `nodes` is a flat array with four numbers for each node: id, x, y and the index of its state.
  for (let i = 3; i < nodes.length; i += nodeSize) inState[nodes[i]!]!++
  const words = states.map((state, i) => `${inFull(inState[i]!)} ${state}`)
  return (
    <figure class="overlay">
      <Canvas label={words.join(', ')} height={side} draw={(paper) => draw(paper, props, inState)} />
      <figcaption>
        <strong>{step > 1 ? `One node in ${step}` : 'Nodes'}</strong>
        {words.map((word, i) => (
          <span key={i} data-is="node" style={{ '--colour': `var(--${colourOf(states, i)})` }}>
            {word}
          </span>
        ))}
        {lookup && (
          <>
            <strong>A recent lookup</strong>
            <span data-is="latest">
              {lookup.hops.length} {lookup.hops.length > 1 ? 'hops' : 'hop'} from ● towards the key □
            </span>
            <span data-is="sent">{lookup.table.name} of ●</span>
          </>
        )}
        {hasSent.current && !lookup && <span data-is="latest">the latest messages</span>}
      </figcaption>
    </figure>
  )
}

function drawLookup({ pen, width, height, colours }: Paper, lookup: LookupPath, at: (place: Point) => Point): void {
  const origin = at(lookup.origin)
  const key = at(lookup.key)
  const arc = (from: Point, to: Point, isHop: boolean): void => {
    // Bent towards the centre, or a short hop would vanish in the ring.
    const bend = between(between(from, to, 0.5), [width / 2, height / 2], 0.35)
    pen.strokeStyle = isHop ? colours.ink : colours.accent
    pen.lineWidth = isHop ? 1.75 : 0.75
    pen.beginPath()
    pen.moveTo(...from)
    pen.quadraticCurveTo(...bend, ...to)
    // The heads of the last, short hops would hide the key.
    if (isHop && Math.hypot(to[0] - from[0], to[1] - from[1]) > 12) arrowHead(pen, bend, to)
    pen.stroke()
  }
  for (const entry of lookup.table.entries) arc(origin, at(entry), false)
  for (const [from, to] of lookup.hops) arc(at(from), at(to), true)
  pen.strokeRect(key[0] - 6, key[1] - 6, 12, 12)
  pen.beginPath()
  pen.arc(...origin, 6, 0, 2 * Math.PI)
  pen.fill()
}

/** @param inState how many nodes are in each state */
function draw(
  paper: Paper,
  { shown, messages, lookup, now, underWay }: OverlayProps,
  inState: readonly number[],
): void {
  const { pen, width, height, colours } = paper
  const { shape, nodes, zones, links } = shown
  const size = Math.min(width, height) - 2 * edge
  const left = (width - size) / 2
  const top = (height - size) / 2
  const point = (x: number, y: number): Point => {
    if (shape === 'square') return [left + x * size, top + (1 - y) * size]
    const angle = 2 * Math.PI * x - Math.PI / 2
    return [left + (size / 2) * (1 + Math.cos(angle)), top + (size / 2) * (1 + Math.sin(angle))]
  }
  const places = new Map<number, Point>()
  pen.strokeStyle = colours.edge
  pen.lineWidth = 0.5
  pen.beginPath()
  if (shape === 'ring') pen.arc(width / 2, height / 2, Math.max(0, size / 2), 0, 2 * Math.PI)
  pen.stroke()
  for (const [x0, x1, y0, y1] of recordsOf(zones, 4)) {
    const [x, y] = point(x0, y1)
    pen.strokeRect(x, y, (x1 - x0) * size, (y1 - y0) * size)
  }
  const count = nodes.length / nodeSize
  // So that there is some room between two, as long as they can be seen.
  const radius = Math.max(
    0.8,
    Math.min(
      5,
      shape === 'ring' ? Math.max(1.5, size / count) : size / Math.sqrt(count) / (zones.length > 0 ? 6 : 3.2),
    ),
  )
  for (const [node, x, y, state] of recordsOf(nodes, nodeSize)) {
    const place = point(x, y)
    places.set(node, place)
    pen.fillStyle = colours[colourOf(shown.states, state)]
    // Nodes in the last of three states are drawn as the background.
    pen.globalAlpha = state < 2 ? 1 : 0.45
    // One in a hundred would not be found among the others.
    const dot = inState[state]! < count / 100 ? Math.max(2.5, radius) : radius
    if (dot < 2) {
      pen.fillRect(place[0] - dot, place[1] - dot, 2 * dot, 2 * dot)
      continue
    }
    pen.beginPath()
    pen.arc(...place, dot, 0, 2 * Math.PI)
    pen.fill()
  }
  pen.strokeStyle = colours.accent
  pen.globalAlpha = 0.5
  pen.beginPath()
  for (let i = 0; i < links.length; i += 2) {
    const start = places.get(links[i]!)
    const end = places.get(links[i + 1]!)
    if (start !== undefined && end !== undefined) line(pen, start, end)
  }
  pen.stroke()
  pen.globalAlpha = 1
  pen.strokeStyle = pen.fillStyle = colours.ink
  if (lookup) return drawLookup(paper, lookup, (place) => point(...place))
  const sent = messages ? [...recordsOf(messages.messages, messageSize)].filter(([sentAt]) => sentAt <= now) : []
  for (const [sentAt, arrivesAt, from, to] of sent.slice(-mostLines)) {
    const start = places.get(from)
    const end = places.get(to)
    const age = now - arrivesAt
    if (start === undefined || end === undefined || age > underWay) continue
    const share = arrivesAt > sentAt ? Math.min(1, (now - sentAt) / (arrivesAt - sentAt)) : Math.min(1, age / underWay)
    pen.globalAlpha = age > 0 ? 1 - age / underWay : 1
    pen.lineWidth = 1.25
    pen.beginPath()
    line(pen, start, between(start, end, share))
    pen.stroke()
  }
  pen.globalAlpha = 1
}
