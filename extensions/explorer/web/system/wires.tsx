import type { ComponentChildren } from 'preact'
import type { Box } from './boxes.ts'
import { Dots, laneOffset } from './dots.tsx'
import { type Loads, wireKey } from './loads.ts'
import { flowInWords } from './part-words.ts'
import { arrowHead, beside, type Label, lineThrough, type Route } from './paths.ts'

interface WiresProps {
  readonly boxes: readonly Box[]
  readonly routes: readonly Route[]
  readonly loads: Loads | undefined
  /** See `busiestOf`. */
  readonly busiest: number
  /** On average a wire is an arrow; at a moment it has two lanes with dots. */
  readonly isAverage: boolean
  readonly isMoving: boolean
  readonly isOld: boolean
}

export const isClients = ({ kind }: Box): boolean => /-clients$|^sessions$|^agents$/.test(kind)

/**
 * The lines between the parts of a system, labelled with the rates of calls and answers. They are hidden from screen
 * readers, because the box of each caller has the same information as text.
 */
export function Wires({ boxes, routes, loads, busiest, isAverage, isMoving, isOld }: WiresProps) {
  return (
    <div class="wires" aria-hidden="true">
      <svg>
        {routes.map(({ from, to, points, labels }) => (
          <g key={wireKey(from, to)} data-from={from} data-to={to}>
            {labels === undefined ? (
              <path class="watching" d={lineThrough(points)} />
            ) : isAverage ? (
              <>
                <path class="arrow" d={lineThrough(points)} />
                <path class="head" d={arrowHead(points)} />
              </>
            ) : (
              <path
                class="lanes"
                d={lineThrough(beside(points, laneOffset)) + lineThrough(beside(points, -laneOffset))}
              />
            )}
          </g>
        ))}
        <g class={isOld ? 'old' : ''}>{loads && !isAverage && <Dots {...{ routes, loads, busiest, isMoving }} />}</g>
      </svg>
      <div class={isOld ? 'old' : ''}>
        {routes.map((route) => {
          const caller = boxes.find(({ name }) => name === route.from)
          return (
            caller && loads && <Numbers key={wireKey(route.from, route.to)} {...{ route, caller, loads, isAverage }} />
          )
        })}
      </div>
    </div>
  )
}

interface NumbersProps {
  readonly route: Route
  readonly caller: Box
  readonly loads: Loads
  readonly isAverage: boolean
}

function Numbers({ route: { from, to, labels, namesCaller }, caller, loads, isAverage }: NumbersProps) {
  const flow = loads.wires.get(wireKey(from, to))
  if (flow === undefined || labels === undefined) return null
  const { calls, isRepeating, answers, isBad } = flowInWords(flow, isClients(caller), isAverage ? 3 : 2)
  const there = <b class={isRepeating ? 'bad' : ''}>{calls}</b>
  const back = (isBad || (!isAverage && flow.calls + flow.answers > 0)) && (
    <b class={isBad ? 'bad' : ''}>
      {answers[0]} <span>{answers[1]}</span>
    </b>
  )
  const at = ({ left, width, y, place }: Label, text: ComponentChildren) => (
    <p
      class={namesCaller ? `${place} named` : place}
      style={{ left: `${left}px`, width: `${width}px`, top: `${y}px` }}
      data-wire={wireKey(from, to)}
    >
      {text}
    </p>
  )
  if (namesCaller === true)
    return at(labels[0], [<span class="quiet">{caller.label}: </span>, there, back && ', ', back])
  return (
    <>
      {at(labels[0], there)}
      {at(labels[1], back)}
    </>
  )
}
