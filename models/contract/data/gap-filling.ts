/** The arrivals in an interval. */
export interface IntervalCount {
  /** Undefined where that is not known. */
  readonly count: number | undefined
  /** Whether the table has a row for it. */
  readonly hasRow: boolean
}

/** The counts of all intervals, and how many of them are none of the table. */
export interface FilledCounts {
  readonly counts: readonly number[]
  /** Intervals without a row, which are read as having no arrivals. */
  readonly empty: number
  /** Intervals without a count, which were interpolated from their neighbours. */
  readonly between: number
}

/** Below this count, a missing row may be an interval without arrivals that a database left out. */
const few = 10

/** Gives each interval a count: between those of its neighbours, or 0 where its row is missing among rows with few. */
export function filledCounts(all: readonly IntervalCount[]): FilledCounts {
  const counts: number[] = []
  let [empty, between] = [0, 0]
  for (let from = 0; from < all.length;) {
    let until = from
    while (until < all.length && all[until]!.count === undefined) until++
    const left = counts.at(-1) ?? all[until]!.count!
    const right = all[until]?.count ?? left
    for (let i = from; i < until; i++) {
      const isEmpty = !all[i]!.hasRow && Math.max(left, right) < few
      if (isEmpty) empty++
      else between++
      counts.push(isEmpty ? 0 : left + ((right - left) * (i + 1 - from)) / (until + 1 - from))
    }
    if (until < all.length) counts.push(right)
    from = until + 1
  }
  return { counts, empty, between }
}

/** The first and the last interval of what a monitoring tool saves is often cut. Fewer rows do not tell what is usual. */
const [fewestRows, timesUsual] = [10, 4]

/** Whether the first and the last count are lower than their neighbours by far more than counts next to each other usually differ. */
export function cutEnds(counts: readonly (number | undefined)[]): readonly [first: boolean, last: boolean] {
  const change = (a = 0, b = 0): number => (a === b ? 0 : (a - b) / Math.max(a, b))
  const known = counts.filter((count) => count !== undefined)
  const inner = known.slice(1, -1)
  if (known.length < fewestRows) return [false, false]
  const changes = inner.slice(1).map((count, i) => Math.abs(change(count, inner[i])))
  const usual = changes.toSorted((a, b) => a - b)[Math.floor(0.95 * changes.length)]!
  // Whoever writes equal numbers means the last one too.
  const isCut = (end?: number, next?: number): boolean =>
    end !== undefined && usual > 0 && change(next, end) > timesUsual * usual
  return [isCut(counts[0], known[1]), isCut(counts.at(-1), known.at(-2))]
}
