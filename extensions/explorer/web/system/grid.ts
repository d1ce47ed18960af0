import { largest } from '../../../../models/framework/values/extremes.ts'
import type { DrawnPart } from '../../../../analysis/record.ts'
import { isWatcher } from './boxes.ts'

export interface Cell {
  readonly column: number
  readonly row: number
}

/**
 * The wire for a call from one part to another, not a simulation run. It follows one row, and turns only at its ends.
 */
export interface Run {
  readonly from: string
  readonly to: string
  readonly row: number
}

/** The layout of a system's diagram from left to right: a cell for each part, and a row for each wire. */
export interface Grid {
  readonly columns: number
  readonly rows: number
  readonly cells: ReadonlyMap<string, Cell>
  readonly runs: readonly Run[]
}

/** The parts that call or are called: callers first, and each chain of calls unbroken as far as it can be. */
export function inOrder(parts: readonly DrawnPart[]): DrawnPart[] {
  const working = parts.filter((part) => !isWatcher(part))
  const byName = new Map(working.map((part) => [part.name, part]))
  const called = new Set(working.flatMap(({ calls }) => calls))
  const seen = new Set<DrawnPart>()
  const order: DrawnPart[] = []
  const visit = (part: DrawnPart | undefined): void => {
    if (part === undefined || seen.has(part)) return
    seen.add(part)
    for (const name of part.calls.toReversed()) visit(byName.get(name))
    order.unshift(part)
  }
  for (const part of working.filter(({ name }) => !called.has(name)).toReversed()) visit(part)
  // What is left calls itself in a circle.
  for (const part of working) visit(part)
  return order
}

/** Each part one step behind its furthest caller; a call that closes a circle does not count. */
function ranksOf(order: readonly DrawnPart[]): Map<string, number> {
  const ranks = new Map<string, number>()
  for (const { name } of order) {
    const callers = order.filter((one) => ranks.has(one.name) && one.calls.includes(name))
    ranks.set(name, largest([0, ...callers.map((one) => ranks.get(one.name)! + 1)]))
  }
  return ranks
}

/**
 * A chain of calls that is too long wraps, like text, into bands. Band n numbers its rows from n times this value, and
 * rows for wires alone may be fractions. `gridOf` renumbers all rows consecutively at the end.
 */
const band = 1000

/** Which places of the grid are taken. Whole numbers are columns, and halves are the gaps between them. */
class Places {
  private readonly taken = new Set<string>()

  /** Whether a row is free from column `first` to `last`, both included. */
  isFree(row: number, first: number, last = first): boolean {
    for (let at = first; at <= last; at += 0.5) if (this.taken.has(`${row} ${at}`)) return false
    return true
  }

  take(row: number, first: number, last = first): void {
    for (let at = first; at <= last; at += 0.5) this.taken.add(`${row} ${at}`)
  }
}

/** @param most columns that fit; a longer chain goes on below */
export function gridOf(parts: readonly DrawnPart[], most: number): Grid {
  const order = inOrder(parts)
  const ranks = ranksOf(order)
  const length = largest([0, ...ranks.values()]) + 1
  const columns = Math.ceil(length / Math.ceil(length / most))
  const places = new Places()
  const cells = new Map<string, Cell>()
  const runs: Run[] = []
  for (const { name } of order) {
    const rank = ranks.get(name)!
    const column = rank % columns
    const top = Math.floor(rank / columns) * band
    const callers = order.filter((one) => one.calls.includes(name) && (cells.get(one.name)?.row ?? -1) >= top)
    const caller = callers.find((one) => ranks.get(one.name) === rank - 1)
    const start = caller && cells.get(caller.name)!
    const first = (row: number): number => (start === undefined ? column : start.column + (row === start.row ? 0.5 : 0))
    let row = start?.row ?? top
    while (!places.isFree(row, first(row), column)) row++
    places.take(row, first(row), column)
    cells.set(name, { column, row })
    if (caller !== undefined) runs.push({ from: caller.name, to: name, row })
  }
  for (const { name: from, calls } of order)
    for (const to of calls)
      if (cells.has(to) && !runs.some((run) => run.from === from && run.to === to))
        runs.push({ from, to, row: rowBetween(cells.get(from)!, cells.get(to)!, places) })
  for (const { name, watches } of parts.filter(isWatcher))
    cells.set(name, above(cells.get(watches[0] ?? ''), columns, places))
  const rows = [...new Set([...cells.values(), ...runs].map(({ row }) => row))].toSorted((a, b) => a - b)
  return {
    columns,
    rows: rows.length,
    cells: new Map(Array.from(cells, ([name, { column, row }]) => [name, { column, row: rows.indexOf(row) }])),
    runs: runs.map((run) => ({ ...run, row: rows.indexOf(run.row) })),
  }
}

/** Takes a free row for a wire: that of one of its ends, or else one without parts, between the others. */
function rowBetween(from: Cell, to: Cell, places: Places): number {
  const isForward = from.column < to.column
  const [left, right] = isForward ? [from, to] : [to, from]
  const upper = Math.min(from.row, to.row)
  const isWrapped = Math.abs(from.row - to.row) > band / 2
  const candidates = isForward && !isWrapped ? [from.row, to.row] : []
  const next = isWrapped ? (Math.floor(upper / band) + 0.75) * band : upper + 0.5
  for (let i = 0; ; i++) {
    const row = candidates[i] ?? next + (i - candidates.length) / band
    const first = left.column + (row === left.row ? 0.5 : 0)
    const last = right.column - (row === right.row ? 0.5 : 0)
    if (!places.isFree(row, first, last)) continue
    places.take(row, first, last)
    return row
  }
}

/** Takes the free cell above all parts that is nearest to a part. */
function above(watched: Cell | undefined, columns: number, places: Places): Cell {
  const wanted = watched?.column ?? 0
  const nearest = Array.from({ length: columns }, (_, i) => i).toSorted(
    (a, b) => Math.abs(a - wanted) - Math.abs(b - wanted),
  )
  for (let row = -1; ; row--) {
    const column = nearest.find((one) => places.isFree(row, one))
    if (column === undefined) continue
    places.take(row, column)
    return { column, row }
  }
}
