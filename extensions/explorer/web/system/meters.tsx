import { figure, inFull, wholePerCent } from '../words/amounts.ts'
import type { Box } from './boxes.ts'
import { isFull, type Load, type PartLoad, utilisationOf } from './loads.ts'
import { hasQueue, loadInWords } from './part-words.ts'

/** Servers up to which each is a square, and copies up to which each is a row. */
const mostSquares = 16
export const mostRows = 10

interface MeterProps {
  readonly load: Load | undefined
  /** Servers to draw as squares; none, one or many are told better by a bar. */
  readonly servers?: number
}

/** The servers of one copy: idle, at work, or busy with a request that has timed out. */
export function Meter({ load, servers = 0 }: MeterProps) {
  const busy = load === undefined ? 0 : utilisationOf(load)
  const wasted = load === undefined || load.busy === 0 ? 0 : (busy * load.wasted) / load.busy
  if (servers < 2 || servers > mostSquares)
    return (
      <span class="meter bar" aria-hidden="true">
        <i class="wasted" style={{ width: `${100 * wasted}%` }} />
        <i class="good" style={{ width: `${100 * (busy - wasted)}%` }} />
      </span>
    )
  const look = (i: number): string => (i + 0.5 < wasted * servers ? 'wasted' : i + 0.5 < busy * servers ? 'good' : '')
  return (
    <span class="meter squares" aria-hidden="true">
      {Array.from({ length: servers }, (_, i) => (
        <i key={i} class={look(i)} />
      ))}
    </span>
  )
}

/** How many agents work on a task, and how many tasks have ended in each way. */
export function Tasks({ tasks, isOld }: { readonly tasks: PartLoad['tasks']; readonly isOld: boolean }) {
  return (
    <ul class={isOld ? 'tasks old' : 'tasks'} aria-label="Tasks">
      {(['working', 'finished', 'failed'] as const).map((state) => (
        <li key={state} class={state === 'failed' && tasks && tasks.failed > 0 ? 'bad' : ''}>
          <b>{tasks ? inFull(Math.round(tasks[state])) : '–'}</b> {state}
        </li>
      ))}
    </ul>
  )
}

interface Row {
  readonly name: string
  readonly load?: PartLoad['copies'][number] | undefined
}

/** Each copy, or of many the busiest, the median and the idlest. */
function rowsOf(copies: number, load: PartLoad | undefined): Row[] {
  const many = load?.copies.length ?? copies
  if (many <= mostRows)
    return Array.from({ length: many }, (_, i) => ({
      name: String(load?.copies[i]!.number ?? i + 1),
      load: load?.copies[i],
    }))
  const sorted = load?.copies
    .filter(({ isDown }) => load.isDown || !isDown)
    .toSorted((a, b) => b.busy + b.queue - a.busy - a.queue)
  return [
    { name: 'busiest', load: sorted?.[0] },
    { name: 'median', load: sorted?.[Math.floor(sorted.length / 2)] },
    { name: 'idlest', load: sorted?.at(-1) },
  ]
}

interface CopiesProps {
  readonly box: Box
  readonly load: PartLoad | undefined
  /** Rows to keep room for, so that nothing moves when copies come and go. */
  readonly room: number
  readonly columns: number
  /** Numbers of the copies that a fault strikes. */
  readonly struck: ReadonlySet<number>
  readonly isAverage: boolean
  readonly isOld: boolean
}

/** The copies of a part, each with its servers and its own queue. */
export function Copies({ box, load, room, columns: most, struck, isAverage, isOld }: CopiesProps) {
  const rows = rowsOf(box.copies, load)
  const isSummary = rows[0]?.name === 'busiest'
  const zones = [...new Set(rows.flatMap((row) => row.load?.zone || []))]
  // In a wide box, a few zones stand side by side, unless copies come and go.
  const isAbreast = most > 1 && [2, 3].includes(zones.length) && !box.isScaled && room === box.copies
  const columns = isAbreast ? zones.length : zones.length > 0 ? 1 : most
  const style = {
    '--rows': Math.max(isSummary ? 3 : 1, Math.ceil(room / columns)),
    '--columns': isSummary ? 1 : columns,
  }
  return (
    <ol class={`copies${isSummary ? ' summary' : isAbreast ? ' abreast' : ''}${isOld ? ' old' : ''}`} style={style}>
      {rows.map(({ name, load: one }, i) => (
        <li
          key={name}
          class={one && isFull(one) ? 'full' : ''}
          style={isAbreast ? { gridColumn: zones.indexOf(one!.zone) + 1 } : {}}
        >
          {one?.zone && <span class="zone">{one.zone !== rows[i - 1]?.load?.zone && `Zone ${one.zone}`}</span>}
          <span class="number">
            <span class={one && struck.has(one.number) ? 'struck' : ''}>{name}</span>
          </span>
          {one && !box.isScaled && one.number > box.copies && <b>new</b>}
          {box.servers < Infinity && <Meter load={one} />}
          <span class="amount">
            {one && <CopyLoad load={one} showsQueue={hasQueue(one) && (!isAverage || isFull(one))} />}
          </span>
        </li>
      ))}
    </ol>
  )
}

function CopyLoad({ load, showsQueue }: { readonly load: Load; readonly showsQueue: boolean }) {
  if (load.isDown && !showsQueue) return <>down</>
  if (!showsQueue) return <>{load.servers > 0 ? wholePerCent(utilisationOf(load)) : loadInWords(load)}</>
  const waiting = figure(Math.round(load.queue), 2)
  return (
    <span class="waiting" title={`${waiting} waiting`}>
      {waiting}
      <span> waiting</span>
    </span>
  )
}
