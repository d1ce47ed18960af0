/**
 * The diagram of a system, with the load of each part and call at one moment of a run, or on average.
 * `boxes.ts` reads the parts from the setting. `use-recording.ts` records one replication in a worker, and `loads.ts`
 * reads that recording at a time. `layout.ts` places the parts from left to right (`grid.ts`) or, on a narrow screen,
 * from top to bottom (`column.ts`). The browser sizes them, and the wires are then routed between the measured boxes.
 * `part.tsx` and `wires.tsx` draw. Several services, or many parts, are drawn by `map.tsx` instead.
 * The moving dots (`dots.tsx`) show rates by their density. They are not single requests.
 * @module
 */
import type { ComponentChildren, RefObject } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { largest } from '../../../../models/framework/values/extremes.ts'
import type { DrawnPart } from '../../../../analysis/record.ts'
import type { FaultRecording, Recording, Series } from '../../workers/recording/recording.ts'
import type { Setting } from '../setting/setting.ts'
import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import { type Box, boxesOf } from './boxes.ts'
import { busiestOf } from './dots.tsx'
import { type Layout, layoutOf } from './layout.ts'
import { badgeOf, faultsAt, intervalAt, isPassing, loadsAt, type Time } from './loads.ts'
import { mostRows } from './meters.tsx'
import { Part } from './part.tsx'
import { useRecording } from './use-recording.ts'
import { Wires } from './wires.tsx'
import { middleY, type Rect, type Route } from './paths.ts'
import './live-system.css'

interface LiveSystemProps {
  /** Undefined while there is no sound one: `parts` are then drawn without numbers. */
  readonly setting: Setting | undefined
  /** The moment of the first replication that is shown, s; `average` for the mean after the warm-up. */
  readonly time: Time
  /** Whether requests move on the wires. */
  readonly isMoving: boolean
  /** Drawn instead of the parts of the setting. They need not be sound: calls of unknown names are left out. */
  readonly parts?: readonly DrawnPart[] | undefined
  /** Whether the setting is no longer the one on the screen: its numbers dim. */
  readonly isOld?: boolean | undefined
  readonly selected?: string | undefined
  /** Makes the name of each part a button. A click anywhere on the part selects it. */
  readonly onSelect?: ((name: string) => void) | undefined
  /** A line in orange at the foot of a part, by its name. */
  readonly warnings?: Readonly<Record<string, string>> | undefined
  /** Put last into the box of each part, which is positioned and has `data-part`: handles, for example. */
  readonly extend?: ((part: DrawnPart) => ComponentChildren) | undefined
  /** Whether the key stands below. Default: at a moment, but not on average. */
  readonly hasKey?: boolean | undefined
}

/** The parts of a system with their load, and the calls between them. */
export function LiveSystem(props: LiveSystemProps) {
  const { setting, time, isMoving, parts, selected, onSelect, warnings, extend, hasKey } = props
  const recorded = useRecording(setting)
  const { soFar } = recorded
  const isReached = soFar !== undefined && time !== 'average' && time < (soFar.ends.at(-1) ?? 0)
  const recording = setting && (isReached ? soFar : recorded.recording)
  const isOld = props.isOld === true || (recorded.isOld && !isReached)
  const faults = recording === undefined ? [] : faultsAt(recording, time)
  const interval = recording === undefined || time === 'average' ? time === 'average' : intervalAt(recording, time)
  const faultsKey = faults.map(({ part, kind, from }) => `${part} ${kind} ${from}`).join()
  const partsKey = JSON.stringify(parts)
  const boxes = useMemo(() => boxesOf(setting, parts), [setting?.key, partsKey])
  // The time changes in every frame, the picture only with the interval.
  return useMemo(
    () => <Drawing {...props} {...{ boxes, recording, faults, isOld }} />,
    [boxes, recording, interval, faultsKey, isOld, isMoving, selected, onSelect, warnings, extend, hasKey],
  )
}

/** Parts up to which each is drawn in full. */
const mostParts = 12
const loadMap = () => import('./map.tsx').catch(() => ({ ServiceMap: NotLoaded }))

interface DrawingProps extends LiveSystemProps {
  readonly boxes: readonly Box[]
  readonly recording: Recording | undefined
  readonly faults: readonly FaultRecording[]
  readonly isOld: boolean
}

function Drawing(props: DrawingProps) {
  const { boxes, recording, faults, time, isOld, isMoving, selected, onSelect, warnings, extend } = props
  const isAverage = time === 'average'
  const { hasKey = !isAverage } = props
  const root = useRef<HTMLDivElement>(null)
  const list = useRef<HTMLUListElement>(null)
  const width = useWidth(root)
  const rows = useMemo(() => new Map(boxes.map((box) => [box, copyRows(box, recording)])), [boxes, recording])
  const isMap = boxes.length > mostParts || boxes.filter(({ kind }) => kind === 'service').length > 1
  const map = useAwaited(async () => isMap && (await loadMap()), [isMap])
  const layout = useMemo(() => layoutOf(isMap ? [] : boxes, (box) => rows.get(box)!, width), [rows, width])
  const routes = useRoutes(list, layout)
  const busiest = useMemo(() => (recording ? busiestOf(recording) : 0), [recording])
  const hasZones = layout.parts.some(({ box, columns }) => columns > 1 && recording?.parts[box.name]?.[0]?.zone)
  const key = useMemo(() => <Key recording={recording} isTerse={layout.isTerse || hasZones} />, [recording, layout])
  const loads = useMemo(() => recording && loadsAt(recording, time, boxes, isOld), [recording, time, boxes, isOld])
  const partOf = (box: Box, style = {}, columns = 1) => {
    const boxFaults = faults.filter(({ part }) => part === box.name)
    const badge = badgeOf(boxFaults, loads?.parts.get(box.name)?.copies.length ?? box.copies)
    const isAtTimes = isAverage && boxFaults.some((one) => isPassing(one, recording!))
    return (
      <Part
        key={box.name}
        {...{ box, loads, style, columns, isAverage, isOld, onSelect }}
        rows={rows.get(box)!}
        badge={isAtTimes ? `${badge} at times` : badge}
        struck={new Set(boxFaults.flatMap(({ copies }) => copies))}
        isSelected={selected === box.name}
        warning={warnings && Object.hasOwn(warnings, box.name) ? warnings[box.name] : undefined}
      >
        {extend?.(box.drawn)}
      </Part>
    )
  }
  return (
    <div
      ref={root}
      class={`live-system ${layout.look}${isAverage ? ' average' : ''}`}
      role="group"
      aria-label={isAverage ? 'The system, with its mean load' : 'The system at this moment of the run'}
      aria-busy={isOld}
    >
      {isMap && map && (
        <map.ServiceMap {...props} {...{ loads, busiest, width, partOf }} isList={layout.look === 'down'} />
      )}
      <div class="sheet" hidden={isMap}>
        <Wires {...{ boxes, routes, loads, busiest, isAverage, isMoving, isOld }} />
        <ul ref={list} class="parts" style={layout.style}>
          {layout.parts.map(({ box, style, columns }) => partOf(box, style, columns))}
          {Array.from({ length: layout.rows }, (_, i) => (
            <li key={i} class="row" style={{ gridRow: i + 1 }} aria-hidden="true" />
          ))}
        </ul>
      </div>
      {hasKey && !isMap && key}
    </div>
  )
}

/** Rows that the copies of a part take at most during a run; 0 if it has no copies with servers. */
function copyRows({ name, servers, copies, isScaled }: Box, recording: Recording | undefined): number {
  if (servers === 0 || (copies === 1 && !isScaled)) return 0
  const varies = isScaled || recording?.faults.some(({ part, kind }) => part === name && kind === 'rollout')
  const recorded = varies && recording && Object.hasOwn(recording.parts, name) ? recording.parts[name]! : []
  const counts = recording?.ends.map((_, i) => recorded.reduce((sum, { present }) => sum + present[i]!, 0)) ?? []
  return largest([1, ...[copies, ...counts].map(Math.round).map((count) => (count > mostRows ? 3 : count))])
}

const happens = (series: Series): boolean => series.some((value) => value > 0)

interface KeyProps {
  readonly recording: Recording | undefined
  /** See `Layout.isTerse`. */
  readonly isTerse: boolean
}

/** What the dots and the hatching mean, as far as a run has them. */
function Key({ recording, isTerse }: KeyProps) {
  const { wires = [], parts = {} } = recording ?? {}
  const hasWaste = Object.values(parts).some((copies) =>
    copies.some(({ wasted, servers }) => happens(wasted) && happens(servers)),
  )
  const hasQueues = Object.values(parts).some(
    (copies) => copies.length > 1 && copies.some(({ queue }) => queue.some((jobs) => jobs >= 0.5)),
  )
  const hasRepeats = wires.some(({ repeated }) => happens(repeated))
  const items = [
    ['plain', hasRepeats ? 'first attempt, or answer in time' : 'request, or answer in time'],
    hasRepeats && ['repeated', 'repeated attempt'],
    wires.some(({ failures, late }) => happens(failures) || happens(late)) && ['lost', 'failed or too late'],
    hasWaste && ['wasted', 'server busy for a caller who has gone'],
  ].filter((item) => item !== false)
  return (
    <ul class="key" aria-hidden="true">
      {items.map(([look, words]) => (
        <li key={look}>
          <i class={look} /> {words}
        </li>
      ))}
      {isTerse && hasQueues && <li>+7: seven waiting at that copy</li>}
    </ul>
  )
}

/** The width of an element, px; before it is known, that of a lesson's stage. */
export function useWidth(element: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(Math.min(870, innerWidth - 32))
  useLayoutEffect(() => {
    const measure = (): void => setWidth((before) => element.current!.offsetWidth || before)
    // In the next frame: another layout changes the height of what is observed.
    const observer = new ResizeObserver(() => requestAnimationFrame(() => element.current && measure()))
    observer.observe(element.current!)
    measure()
    return () => observer.disconnect()
  }, [])
  return width
}

/** The wires between the parts in a list, whenever these have moved. */
function useRoutes(list: RefObject<HTMLElement | null>, layout: Layout): readonly Route[] {
  const [routes, setRoutes] = useState<readonly Route[]>([])
  useLayoutEffect(() => {
    const root = list.current!
    const items = [...root.children] as HTMLElement[]
    const measure = (): void => {
      const origin = root.getBoundingClientRect()
      const rectOf = (item: HTMLElement): Rect => {
        const { left, right, top, bottom } = item.getBoundingClientRect()
        const x = (at: number) => Math.round(at - origin.left)
        const y = (at: number) => Math.round(at - origin.top)
        return { left: x(left), right: x(right), top: y(top), bottom: y(bottom) }
      }
      const parts = items.filter(({ dataset }) => dataset['part'] !== undefined)
      const next = layout.routes({
        parts: new Map(parts.map((item) => [item.dataset['part']!, rectOf(item)])),
        rows: items.slice(parts.length).map((item) => Math.round(middleY(rectOf(item)))),
      })
      setRoutes((before) => (JSON.stringify(before) === JSON.stringify(next) ? before : next))
    }
    const observer = new ResizeObserver(measure)
    for (const item of [root, ...items]) observer.observe(item)
    measure()
    return () => observer.disconnect()
  }, [layout])
  return routes
}
