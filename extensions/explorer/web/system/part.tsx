import type { ComponentChildren, CSSProperties } from 'preact'
import { partLabel } from '../words.ts'
import type { Box } from './boxes.ts'
import { isFull, type Loads, wireKey } from './loads.ts'
import { Copies, Meter, Tasks } from './meters.tsx'
import {
  batchInWords,
  flowInWords,
  hasQueue,
  loadInWords,
  queueInWords,
  settingLine,
  stateInWords,
  waitInWords,
} from './part-words.ts'
import { isClients } from './wires.tsx'

interface PartProps {
  readonly box: Box
  readonly loads: Loads | undefined
  readonly style: CSSProperties
  /** Rows for its copies, 0 if it has only one; and in how many columns they stand. */
  readonly rows: number
  readonly columns: number
  readonly badge: string
  /** Numbers of the copies that a fault strikes. */
  readonly struck: ReadonlySet<number>
  readonly isAverage: boolean
  readonly isOld: boolean
  readonly isSelected: boolean
  readonly onSelect: ((name: string) => void) | undefined
  readonly warning: string | undefined
  readonly children: ComponentChildren
}

/** One part: its name, its setting, its servers and their queues. */
export function Part(props: PartProps) {
  const { box, loads, style, rows, columns, badge, struck, isAverage, isOld, isSelected, onSelect, warning } = props
  const load = loads?.parts.get(box.name)
  const state = loads && stateInWords(box, loads)
  const old = isOld ? ' old' : ''
  const isSingle = rows === 0 && box.servers > 0 && box.servers < Infinity
  // A pool grows, and consumers scale.
  const servers = load === undefined || isOld ? box.servers : Math.round(load.servers)
  const isLlm = box.kind === 'llm-server'
  const wait = load && !isLlm && waitInWords(box, load)
  const queueWords = (
    <span class={load && hasQueue(load) ? 'queue long' : 'queue'}>
      {load && (isLlm ? batchInWords(load) : queueInWords(load))}
      {wait && <span class="wait">, {wait}</span>}
    </span>
  )
  // It stands beside the name, or at the foot of a part that is too narrow for that.
  const loadWords = <span class={`load${old}`}>{load && load.copies.length > 0 && loadInWords(load)}</span>
  const looks = [
    box.servers === 0 && 'simple',
    isSingle && 'single',
    isLlm && 'llm',
    load && isFull(load) && !isOld && 'full',
    isSelected && 'selected',
  ]
  return (
    <li
      class={['part', ...looks.filter(Boolean)].join(' ')}
      data-part={box.name}
      style={style}
      onClick={onSelect && (() => onSelect(box.name))}
    >
      <div class="head">
        {onSelect ? (
          <button type="button" class="name" aria-pressed={isSelected}>
            {box.label}
          </button>
        ) : (
          <strong class="name">{box.label}</strong>
        )}
        {box.servers > 0 && !(isLlm && box.servers === Infinity) && loadWords}
      </div>
      <p class="words">{settingLine(box, isOld ? undefined : load)}</p>
      {rows > 0 && <Copies {...{ box, load, columns, struck, isAverage, isOld }} room={rows} />}
      {isSingle && (
        <div class={`servers${old}`}>
          <Meter load={load} servers={isAverage ? 0 : servers} />
          <p class="foot">
            {loadWords}
            {queueWords}
          </p>
        </div>
      )}
      {isLlm && !isSingle && <p class={`foot${old}`}>{queueWords}</p>}
      {box.kind === 'agents' && <Tasks tasks={load?.tasks} isOld={isOld} />}
      {badge && <span class={`fault${old}`}>{badge}</span>}
      {state && <span class={`doing${old}`}>{state}</span>}
      {warning && <p class="warning">{warning}</p>}
      <p class="sr">{callsInWords(box, isOld ? undefined : loads, isAverage)}</p>
      {props.children}
    </li>
  )
}

/** What the wires of a part show, for those who do not see them. */
function callsInWords(box: Box, loads: Loads | undefined, isAverage: boolean): string {
  const calls = box.calls.map((to) => {
    const flow = loads?.wires.get(wireKey(box.name, to))
    const words = flow && flowInWords(flow, isClients(box), isAverage ? 3 : 2)
    return `Calls ${partLabel(to)}${words ? `: ${words.calls}, ${words.answers.join(' ')}` : ''}.`
  })
  return [...calls, ...box.watches.map((to) => `Watches ${partLabel(to)}.`)].join('\n')
}
