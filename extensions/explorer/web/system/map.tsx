import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { largest } from '../../../../models/framework/values/extremes.ts'
import { average } from '../../../../analysis/statistics/moments.ts'
import type { FaultRecording, Recording } from '../../workers/recording/recording.ts'
import { partLabel } from '../words.ts'
import { wholePerCent } from '../words/amounts.ts'
import type { Box } from './boxes.ts'
import { inOrder } from './grid.ts'
import { badgeOf, fullUtilisation, isFull, type Loads, loadsAt, type Time, utilisationOf, wireKey } from './loads.ts'
import { type Arrow, boxHeight, mapOf, narrowBox, wideBox } from './map-layout.ts'
import { flowInWords, notable } from './part-words.ts'
import './map.css'

interface MapProps {
  readonly boxes: readonly Box[]
  readonly recording: Recording | undefined
  readonly faults: readonly FaultRecording[]
  readonly time: Time
  readonly isOld: boolean
  readonly selected?: string | undefined
  readonly onSelect?: ((name: string) => void) | undefined
  readonly extend?: ((part: Box['drawn']) => ComponentChildren) | undefined
  readonly loads: Loads | undefined
  /** See `busiestOf`. */
  readonly busiest: number
  /** The width of the stage, px. */
  readonly width: number
  readonly isList: boolean
  /** Draws a part in full. */
  readonly partOf: (box: Box) => ComponentChildren
}

/** Pixels that a map may take from top to bottom. */
const tallest = 510
const shapes: Readonly<Record<string, string>> = {
  retry: 'M-26,0a3.5,3.5 0 1 0 7,0a3.5,3.5 0 1 0 -7,0',
  balancer: 'M-17,0l4,-4l4,4l-4,4z',
}

/**
 * The parts with a limit, by their busiest copy: a mean would hide a hot shard, and count dead copies as idle.
 * Of those that are full or reject calls the last is first, since its callers may only wait for it.
 */
function ranked({ recording, boxes, isOld }: MapProps) {
  const means = recording && loadsAt(recording, 'average', boxes, isOld).parts
  const all = (inOrder(boxes) as Box[]).toReversed().flatMap((box) => {
    const busy = largest([0, ...(means?.get(box.name)?.copies.map(utilisationOf) ?? [])])
    const { used = 0, rejected = 0, poolTo } = recording?.limits.find(({ part }) => part === box.name) ?? {}
    const share = Math.max(busy, used)
    const rank = (limit: string, words: string, full = share >= fullUtilisation) => ({ box, share, limit, words, full })
    if (rejected > notable) return rank('rejects', `which rejects ${wholePerCent(rejected)} of its calls`, true)
    const mean = box.copies > 1 || box.isScaled ? 'on average at its busiest copy' : 'on average'
    if (busy >= used && used < fullUtilisation) return busy > 0 ? rank('', `${wholePerCent(busy)} ${mean}`) : []
    return poolTo === undefined
      ? rank('limit', `${wholePerCent(used)} of its limit on average`)
      : rank('pool', `${wholePerCent(used)} of its connections to ${partLabel(poolTo)} ${mean}`)
  })
  return all.toSorted((a, b) => (a.full || b.full ? Number(b.full) - Number(a.full) : b.share - a.share))
}

/** A large system: a small box for each service, which opens on a click. On a narrow screen, a list by utilisation. */
export function ServiceMap(props: MapProps) {
  const { boxes, recording, loads, busiest, isList, isOld, partOf, onSelect, extend } = props
  const wide = useMemo(() => mapOf(boxes, wideBox), [boxes])
  const room = props.width - 32
  const fits = isList || wide.width * Math.min(1, tallest / wide.height) <= room
  const map = useMemo(() => (fits ? wide : mapOf(boxes, narrowBox)), [wide, fits])
  const { boxWidth, middles, arrows, top, width, height } = map
  const ranks = useMemo(() => ranked(props), [recording, boxes, isOld])
  const [zoom, setZoom] = useState(1)
  const [opened, open] = useState('')
  const fit = Math.min(1, room / width, tallest / height)
  const [first] = ranks
  const path = recording?.criticalPath?.slice(0, 3) ?? []
  const slowest = path.find(({ part }) => boxes.some(({ name }) => name === part))?.part
  const upstream = new Set([slowest])
  for (const name of upstream) for (const { from, to } of arrows) if (to.name === name) upstream.add(from.name)
  const order = [...new Set([...(isList ? ranks.map(({ box }) => box) : []), ...middles.keys()])]
  const chosen = order.find(({ name }) => name === opened)
  const details = chosen && (
    <ul class="opened" tabIndex={0} style={{ [middles.get(chosen)![0] > width / 2 ? 'left' : 'right']: 0 }}>
      {[chosen, ...new Set(arrows.flatMap(({ to, via }) => (to === chosen ? via : [])))].map((box) => partOf(box))}
    </ul>
  )
  const lookOf = ({ from, to, via }: Arrow) => {
    const flows = [from, ...via].flatMap(({ name }, i) => loads?.wires.get(wireKey(name, (via[i] ?? to).name)) ?? [])
    const isBad = flows.map((flow) => flowInWords(flow, false, 2)).some((one) => one.isBad || one.isRepeating)
    return {
      class: from.watches.length > 0 ? 'watching' : isBad ? 'bad' : upstream.has(to.name) ? 'critical' : '',
      opacity: chosen && from !== chosen && to !== chosen ? 0.2 : 1,
      'stroke-width': 0.75 + 4.5 * Math.min(1, (flows[0]?.calls ?? 0) / (busiest || 1)),
    }
  }
  const item = (box: Box) => {
    const [x, y] = middles.get(box)!
    const place = { left: `${x - boxWidth / 2}px`, top: `${y - top - boxHeight / 2}px`, width: `${boxWidth}px` }
    const choose = (): void => {
      open(box === chosen ? '' : box.name)
      onSelect?.(box.name)
    }
    return (
      <li key={box.name} data-part={box.name} class={box === first?.box ? 'busiest' : ''} style={isList ? {} : place}>
        <Tile
          {...props}
          {...{ box, choose }}
          rank={ranks.find((one) => one.box === box && (isList || (one === first && one.limit)))}
          isOpen={box === chosen}
        />
        {isList ? box === chosen && details : extend?.(box.drawn)}
      </li>
    )
  }
  const now = props.time === 'average' ? '' : ' now'
  const zooms = { 'Zoom in': Math.min(3 / fit, zoom * 1.5), 'Zoom out': Math.max(1, zoom / 1.5), Fit: 1 }
  const shares = path.map(({ part, share }) => `${partLabel(part.replace(/^\((.*)\)$/, '$1'))} ${wholePerCent(share)}`)
  return (
    <div class={isOld ? 'map old' : 'map'} onKeyDown={({ key }) => key === 'Escape' && open('')}>
      <header>
        <p>
          <strong>{first && `Busiest: ${first.box.label}, ${first.words}`}</strong>
          {path.length > 0 && `Critical path: ${shares.join(', ')} of the latency`}
        </p>
        {!isList &&
          Object.entries(zooms).map(([label, next]) => (
            <button key={label} type="button" class="button plain" onClick={() => setZoom(next)}>
              {label}
            </button>
          ))}
      </header>
      {isList ? (
        <ul class="list">{order.map(item)}</ul>
      ) : (
        <div class="window" style={{ height: `${Math.ceil(fit * height) + 1}px` }} onPointerMove={pan}>
          <div class={fit * zoom < 0.75 ? 'far' : ''} style={{ width: `${width}px`, zoom: fit * zoom }}>
            <svg viewBox={`0 ${top} ${width} ${height}`} aria-hidden="true" onClick={() => open('')}>
              {arrows.map((arrow) => (
                <path {...lookOf(arrow)} d={arrow.path} />
              ))}
              {arrows.map(({ tip, marks }) => (
                <g transform={tip}>
                  <path class="tip" d="M0,0l-7,-4.5v9z" />
                  <path class="marks" d={marks.map((kind) => shapes[kind]).join('')} />
                </g>
              ))}
            </svg>
            <ul>{order.map(item)}</ul>
          </div>
        </div>
      )}
      {!isList && details}
      <p class="key">
        {isList
          ? 'Mean utilisation of the busiest copy. '
          : `Width: calls. Shade and %: busy${now}. ○ retry, ◇ balancer. `}
        Dashes: copies. Orange: full, failing or retrying.{' '}
        {!isList && slowest && `Blue: leads to ${partLabel(slowest)}.`}
      </p>
    </div>
  )
}

/** Dragging with a mouse scrolls, as a finger does. */
function pan({ currentTarget, target, buttons, movementX, movementY }: PointerEvent): void {
  if (buttons === 1 && target instanceof SVGElement) (currentTarget as Element).scrollBy(-movementX, -movementY)
}

type Rank = ReturnType<typeof ranked>[number]
/** `rank` is shown in place of the present load. */
type TileProps = MapProps & { box: Box; rank: Rank | undefined; isOpen: boolean; choose: () => void }

/** A box with the utilisation of the copies that are up, and a dash for each of its first copies, zone by zone. */
function Tile({ box, loads, faults, time, selected, rank, isList, isOpen, choose }: TileProps) {
  const load = loads?.parts.get(box.name)
  const boxFaults = faults.filter(({ part }) => part === box.name)
  const down =
    time === 'average' ? [] : boxFaults.flatMap((one) => (/crash|churn|partition/.test(one.kind) ? one.copies : []))
  const up = load?.copies.filter(({ number, servers }) => servers > 0 && !down.includes(number)) ?? []
  const share = rank?.share ?? (up.length > 0 ? average(up.map(utilisationOf)) : undefined)
  const copies = load && (load.copies.length > 1 || boxFaults.length > 0) ? load.copies.slice(0, 24) : []
  const title = `${box.label} ${badgeOf(boxFaults, load?.copies.length ?? box.copies)}`
  const look = {
    class: rank?.full || (share ?? 0) >= fullUtilisation ? 'tile full' : 'tile',
    style: { '--busy': share ?? 0, height: `${boxHeight}px` },
  }
  return (
    <button
      type="button"
      {...look}
      title={title}
      aria-current={selected === box.name}
      aria-expanded={isOpen}
      onClick={choose}
    >
      <b>{box.label}</b> {boxFaults.some(({ kind }) => kind === 'rollout') && '↻ '}
      {rank?.limit} {share !== undefined && (!rank || (isList && rank.limit !== 'rejects')) && wholePerCent(share)}
      <span>
        {copies.map((copy) => (
          <i class={isFull(copy) || boxFaults.some((one) => one.copies.includes(copy.number)) ? 'bad' : ''} />
        ))}
      </span>
    </button>
  )
}
