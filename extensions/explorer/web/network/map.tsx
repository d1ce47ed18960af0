import { useMemo, useRef } from 'preact/hooks'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { HostShown, MessageShown, NetworkMap, Snapshot } from '../../workers/network/types.ts'
import type { Point } from '../stage/scales.ts'
import { useWidth } from '../system/live-system.tsx'
import { counted, wholePerCent } from '../words/amounts.ts'
import { arrowPath, crossPath } from './paths.ts'
import { type Label, placeLabels, placesOf } from './places.ts'
import { between, roundedLine } from '../system/paths.ts'

/** Above this utilisation a link or a processor is marked. */
export const busy = 0.8
/** A map with less width for each site and host, in CSS pixels, names only those that matter now. */
const roomForName = 16

interface MapProps {
  readonly map: NetworkMap
  readonly snapshot: Snapshot
  readonly host: number | undefined
  readonly message: MessageShown | undefined
  readonly onHost: (host: number) => void
}

/** A link in both directions, or the traffic between two places. */
interface Line {
  readonly ends: readonly [Point, Point]
  readonly messages: number
  readonly utilisation: number
  readonly isFailed: boolean
  readonly isLink?: true
}

/** Sites, links and hosts with their loads, and the messages of the diagram that are under way. */
export function MapOfNetwork({ map, snapshot, host, message, onHost }: MapProps) {
  const frame = useRef<HTMLDivElement>(null)
  const width = useWidth(frame)
  const places = useMemo(() => placesOf(map, width), [map, width])
  const { sites, height, arcs } = places
  const ground = useMemo(
    () => ({
      links: map.links.map((ends) => roundedLine(ends.map((site) => sites[site]!))).join(''),
      sites: sites.map((site) => `${roundedLine([site])}h0`).join(''),
    }),
    [places],
  )
  const { hosts, time, diagram } = snapshot
  const placeOf = (one: number): Point | undefined => places.host(one, hosts)
  const lines = linesOf(map, snapshot, (place) => sites[place] ?? placeOf(place)!)
  const isCrowded = sites.length > 0 && (sites.length + hosts.length) * roomForName > width
  const hasSiteNames = sites.length * roomForName <= width
  const troubled = snapshot.links.filter(({ isUp, utilisation }) => !isUp || utilisation > busy).slice(0, 12)
  const named = new Set([
    ...troubled.flatMap(({ link }) => map.links[link >> 1]!),
    ...(hasSiteNames ? [...hosts.flatMap(({ site }) => (sites.length > 0 ? site : [])), ...sites.keys()] : []),
  ])
  const rank = (one: HostShown): number =>
    4 * +(one.host === host) + 2 * +(labelOf(one).kind === 'high') + +diagram.sequence.hosts.includes(one.host)
  const marked = hosts.filter((one) => !isCrowded || rank(one) > 0).sort((a, b) => rank(b) - rank(a))
  const labels: Label[] = [
    ...lines
      .filter(({ utilisation }) => utilisation > busy)
      .slice(0, 12)
      .map(({ ends, utilisation }): Label => ({ text: wholePerCent(utilisation), at: between(...ends), kind: 'high' })),
    ...marked.map((one): Label => ({ ...labelOf(one), at: placeOf(one.host)!, from: sites[one.site] })),
    ...arcs.map(({ name, points }): Label => ({ text: name, at: points[points.length >> 1]!, kind: 'site' })),
    ...[...named].map((site): Label => ({ text: map.sites[site]!.name, at: sites[site]!, kind: 'site' })),
  ]
  const marks = [...hosts.map((one) => placeOf(one.host)!), ...[...named].map((site) => sites[site]!)]
  const all = map.roles.map(({ name, count }) => `${name} (${count})`).join(', ')
  return (
    <div ref={frame}>
      <svg
        class="network-map"
        role="img"
        aria-label={`Map of the hosts ${all}${sites.length > 0 ? ` on ${counted(sites.length, 'sites')}` : ''}`}
        {...{ width, height }}
      >
        <path class="idle" d={ground.links} />
        {arcs.map(({ name, points }) => (
          <path key={name} class="arc" d={roundedLine(points)} />
        ))}
        <Lines {...{ lines }} isDense={snapshot.pairs.length > 40} />
        <path class="sites" d={ground.sites} stroke-width={sites.length > 60 ? 3 : 7} />
        {hosts.map((one) => (
          <HostMark
            key={one.host}
            {...{ one, onHost }}
            at={placeOf(one.host)!}
            site={sites[one.site]}
            isChosen={one.host === host}
          />
        ))}
        {diagram.messages
          .filter(({ sent, ended }) => sent <= time && time < ended)
          .map(({ id, from, to, sent, ended }) => {
            const [cx, cy] = between(placeOf(from)!, placeOf(to)!, (time - sent) / (ended - sent))
            return <circle key={id} class="under-way" {...{ cx, cy }} r={3.5} />
          })}
        {message && <Arrow start={placeOf(message.from)} goal={placeOf(message.to)} fate={message.fate} />}
        {placeLabels(labels, marks, { width, height }).map(({ text, left, top, kind }, i) => (
          <text key={i} class={kind} x={left} y={top + 11}>
            {text}
          </text>
        ))}
      </svg>
    </div>
  )
}

/**
 * The width of a line is its share of the traffic.
 * @param isDense whether there are so many that each must be faint
 */
function Lines({ lines, isDense }: { readonly lines: readonly Line[]; readonly isDense: boolean }) {
  const most = largest([1, ...lines.map(({ messages }) => messages)])
  const widest = lines.length > 40 ? 2 : 3.5
  return (
    <g class={isDense ? 'dense' : undefined}>
      {lines.toReversed().map(({ ends, messages, utilisation, isFailed, isLink }, i) => {
        const kind = isFailed ? 'failed' : utilisation > busy ? 'busy' : 'traffic'
        return (
          <g key={i} class={kind}>
            <path d={roundedLine(ends)} stroke-width={1 + ((widest - 1) * messages) / most} />
            {isFailed && isLink && <path class="cross" d={crossPath(between(...ends))} />}
          </g>
        )
      })}
    </g>
  )
}

/** The chosen message, straight from its sender to its receiver. */
function Arrow({ start, goal, fate }: Readonly<Record<'start' | 'goal', Point | undefined> & { fate: string }>) {
  if (start === undefined || goal === undefined) return null
  const rim = 9 / (Math.hypot(goal[0] - start[0], goal[1] - start[1]) || 9)
  const tip = between(start, goal, fate === 'delivered' ? 1 - rim : 0.6)
  const end = fate === 'delivered' ? arrowPath(start, tip) : crossPath(tip)
  return <path class="message" d={roundedLine([between(start, goal, rim), tip]) + end} />
}

/**
 * The most important first.
 * @param placeOf that of a site, or of a host where there are no sites
 */
function linesOf(map: NetworkMap, { links, pairs }: Snapshot, placeOf: (place: number) => Point): Line[] {
  const byLink = new Map<number, Line>()
  for (const { link, isUp, messages, utilisation } of links) {
    const [from, to] = map.links[link >> 1]!
    const back = byLink.get(link >> 1)
    byLink.set(link >> 1, {
      ends: [placeOf(from), placeOf(to)],
      messages: messages + (back?.messages ?? 0),
      utilisation: isUp ? Math.max(utilisation, back?.utilisation ?? 0) : 0,
      isFailed: !isUp,
      isLink: true,
    })
  }
  const direct = pairs.map(({ from, to, messages, isCut }): Line => ({
    ends: [placeOf(from), placeOf(to)],
    messages,
    utilisation: 0,
    isFailed: isCut,
  }))
  return [...byLink.values(), ...direct]
}

/** What is busiest at a host. */
const loadOf = ({ processor, uplink, downlink }: HostShown): [what: string, utilisation: number] =>
  Object.entries({ processor, uplink, downlink }).reduce((a, b) => (b[1] > a[1] ? b : a))

function labelOf(one: HostShown): Pick<Label, 'text' | 'kind'> {
  const [what, load] = loadOf(one)
  if (!one.isUp) return { text: `${one.name}: down`, kind: 'high' }
  return load > busy ? { text: `${one.name}: ${what} ${wholePerCent(load)}`, kind: 'high' } : { text: one.name }
}

interface HostMarkProps {
  readonly one: HostShown
  readonly at: Point
  readonly site: Point | undefined
  readonly isChosen: boolean
  readonly onHost: (host: number) => void
}

/** A circle that fills with the utilisation of what is busiest at the host, and its access link. */
function HostMark({ one, at: [cx, cy], site, isChosen, onHost }: HostMarkProps) {
  const [what, load] = loadOf(one)
  return (
    <g class={load > busy || !one.isUp ? 'host-mark high' : 'host-mark'} onClick={() => onHost(one.host)}>
      <title>{load > 0 ? `${one.name}: ${what} ${wholePerCent(load)}` : one.name}</title>
      {site && <path class="idle" d={roundedLine([site, [cx, cy]])} />}
      <circle class={isChosen ? 'target chosen' : 'target'} {...{ cx, cy }} r={11} />
      <circle class="rim" {...{ cx, cy }} r={7} />
      {one.isUp ? (
        <circle
          class="load"
          {...{ cx, cy }}
          r={3.5}
          pathLength={1}
          stroke-dasharray={`${load} 1`}
          transform={`rotate(-90 ${cx} ${cy})`}
        />
      ) : (
        <path class="cross" d={crossPath([cx, cy])} />
      )}
    </g>
  )
}
