import { largest } from '../../../../models/framework/values/extremes.ts'
import { type NodesShown, nodeSize, recordsOf } from '../../workers/protocol.ts'
import type { LookupPath, RingLookup } from '../../../../models/framework/model/spectator.ts'
import { inFull } from '../words/amounts.ts'
import { type Arc, arc, depthsOf, idWriter, labelCentre, onCircle, spreadLabels } from './ring-geometry.ts'
import './ring.css'

/** CSS pixels. */
const radius = 116
const labelRadius = radius + 13
/** On a larger ring, only the nodes of the lookup have their ids. */
const mostLabelled = 24

interface RingProps {
  readonly shown: NodesShown
  readonly lookup: LookupPath
  readonly ring: RingLookup
}

/** A lookup with all that is needed to name its nodes. */
interface Named extends RingLookup {
  readonly origin: number
  /** The position of the key. */
  readonly sought: number
  readonly id: (position: number) => string
}

/** A ring of ids with the messages of one lookup, beside the finger table of its origin and the same messages in words. */
export function Ring({ shown, lookup, ring }: RingProps) {
  const [origin] = lookup.origin
  const [sought] = lookup.key
  const { fingers, requests, answer, bits } = ring
  const nodes = [...recordsOf(shown.nodes, nodeSize)].map(([, position, , state]) => ({ position, state }))
  const labelled = new Set([
    ...(nodes.length <= mostLabelled ? nodes.map(({ position }) => position) : []),
    origin,
    ...requests.map(({ to }) => to),
    ...(answer ? [answer.owner] : []),
  ])
  const inTable = fingers.flatMap(({ span, node = origin }) => [(origin + span) % 1, node])
  const named = { ...ring, origin, sought, id: idWriter([...labelled, sought, ...inTable], bits) }
  const counts = shown.states.map((name, i) => [nodes.filter(({ state }) => state === i).length, name] as const)
  const words = counts.flatMap(([count, name]) => (count > 0 ? `${inFull(count)} ${name}` : [])).join(', ')
  const dots = (state: number): string =>
    nodes.map((node) => (node.state === state ? `M${onCircle(node.position, radius).join()}h0` : '')).join('')
  return (
    <figure class="ring">
      <svg viewBox="-180 -152 360 304" role="img" aria-label={`A ring of nodes: ${words}`}>
        <circle r={radius} class="circle" />
        {shown.states.map((name, state) => (
          <path key={name} class="nodes" data-state={name} d={dots(state)} stroke-width={nodes.length > 64 ? 3 : 8} />
        ))}
        <Ids lookup={named} nodes={labelled} />
        <Messages lookup={named} />
      </svg>
      <Fingers lookup={named} />
      <Steps lookup={named} />
      <figcaption>
        {shown.step > 1 ? `One node in ${shown.step}` : 'Nodes'}: {words}. Ids run clockwise, scaled to 0–
        {2 ** bits - 1}; decimals tell close ones apart.
      </figcaption>
    </figure>
  )
}

/** The ids outside the ring, each joined to its place, and the marks of the origin and the key. */
function Ids({ lookup, nodes }: { readonly lookup: Named; readonly nodes: ReadonlySet<number> }) {
  const { origin, sought, requests, answer, id } = lookup
  const involved = new Set([origin, answer?.owner, ...requests.map(({ to }) => to)])
  const labels = [
    ...[...nodes].map((at) => ({ at, text: id(at), kind: involved.has(at) ? 'involved' : 'other' })),
    ...(answer ? [{ at: sought, text: `key ${id(sought)}`, kind: 'key' }] : []),
  ]
    .toSorted((a, b) => a.at - b.at)
    .map((label) => ({ ...label, position: label.at, width: 7.4 * label.text.length + 4, height: 14 }))
  const [keyX, keyY] = onCircle(sought, radius)
  const [originX, originY] = onCircle(origin, radius)
  return (
    <>
      {spreadLabels(labels, labelRadius).map((label) => {
        const [x, y] = labelCentre(label, labelRadius)
        return (
          <g key={label.text} class="id" data-kind={label.kind}>
            <path d={`M${onCircle(label.at, radius + 4).join()}L${onCircle(label.position, labelRadius - 1).join()}`} />
            <text x={x} y={y + 4}>
              {label.text}
            </text>
          </g>
        )
      })}
      {answer && <rect class="key" x={keyX - 4} y={keyY - 4} width={8} height={8} />}
      <circle class="origin" cx={originX} cy={originY} r={6} />
    </>
  )
}

/** Each node of an iterative lookup replies to the origin. Of a recursive lookup, only the last one does. */
function Messages({ lookup: { origin, requests, answer, isIterative } }: { readonly lookup: Named }) {
  // The requests of an iterative lookup leave from one node and end close together, so they bend more and more.
  const more = isIterative ? Math.min(26, 85 / requests.length) : 0
  const depths = depthsOf(
    requests.map((request, step) => ({ ...request, depth: 18 + step * more })),
    radius,
    17,
  )
  const arrow = (kind: string, { line, head }: Arc) => (
    <g class="message" data-kind={kind}>
      <path d={line} />
      <path d={head} class="tip" />
    </g>
  )
  const arcs = requests.map(({ from, to }, step) => arc(from, to, radius, depths[step]!))
  return (
    <>
      {isIterative
        ? requests.map(
            ({ to, timedOut }, step) => timedOut || arrow('reply', arc(to, origin, radius, depths[step]! + 11)),
          )
        : answer && answer.from !== origin && arrow('reply', arc(answer.from, origin, radius, largest(depths) + 24))}
      {requests.map(({ timedOut }, step) => arrow(timedOut ? 'time-out' : 'request', arcs[step]!))}
      {arcs.map(({ middle: [x, y] }, step) => (
        <g key={step} class="number" data-kind={requests[step]!.timedOut ? 'time-out' : 'request'}>
          <circle cx={x} cy={y} r={7.5} />
          <text x={x} y={y + 3.7}>
            {step + 1}
          </text>
        </g>
      ))}
    </>
  )
}

/** The finger table of the origin. The longest finger to the first node that it contacts is marked. */
function Fingers({ lookup: { origin, fingers, requests, bits, id } }: { readonly lookup: Named }) {
  const used = fingers.findLastIndex(({ node }) => node !== undefined && node === requests[0]?.to)
  return (
    <table>
      <caption>
        {fingers.length < bits ? 'Longest fingers' : 'Finger table'} of {id(origin)}
      </caption>
      <thead>
        <tr>
          <th scope="col">Span</th>
          <th scope="col">Start</th>
          <th scope="col">Node</th>
        </tr>
      </thead>
      <tbody>
        {fingers.map(({ span, node, isDead }, row) => (
          <tr key={span} aria-current={row === used || undefined}>
            <td>+{span * 2 ** bits}</td>
            <td>{id((origin + span) % 1)}</td>
            <td>{node === undefined ? '–' : isDead ? <s title="failed">{id(node)}</s> : id(node)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** The requests of a lookup in words, numbered as in the picture. */
function Steps({ lookup: { origin, sought, requests, answer, isIterative, id } }: { readonly lookup: Named }) {
  if (answer === undefined) return <p class="steps">No lookup has gone to another node and back yet.</p>
  const inWords = ({ from, to, timedOut }: RingLookup['requests'][number], step: number): string => {
    const request = `${id(from)} ${isIterative ? 'asks' : 'forwards to'} ${id(to)}`
    if (timedOut) return `${request}: time-out.`
    if (!isIterative) return `${request}.`
    const next = requests[step + 1]?.to ?? answer.owner
    return next === to ? `${request}, which replies.` : `${request}, which names ${id(next)}.`
  }
  return (
    <div class="steps">
      <strong>
        {id(origin)} looks up key {id(sought)}
      </strong>
      <p class="legend">
        <span data-is="latest">request</span> <span data-is="reply">reply</span>
      </p>
      <ol>
        {requests.map((request, step) => (
          <li key={step} data-kind={request.timedOut ? 'time-out' : undefined}>
            {inWords(request, step)}
          </li>
        ))}
      </ol>
      <p>
        {!isIterative && answer.from !== origin && `${id(answer.from)} replies to ${id(origin)}. `}
        {answer.isRight
          ? `The key belongs to ${id(answer.owner)}.`
          : `The answer is ${id(answer.owner)}, but another node owns the key.`}
      </p>
    </div>
  )
}
