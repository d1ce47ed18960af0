/** Four digits: nobody sees more, and a recording stays short as JSON. */
export const rounded = (value: number): number => (value > 1e-9 ? Number(value.toPrecision(4)) : 0)

/** Counts of several kinds, as rates in each interval. */
export class Rates<Kind extends string> {
  /** Counts of the present interval. */
  readonly now: Record<Kind, number>
  readonly series: Record<Kind, number[]>
  private readonly kinds: readonly Kind[]

  /** @param past intervals that are over */
  constructor(kinds: readonly Kind[], past = 0) {
    this.kinds = kinds
    this.now = Object.fromEntries(kinds.map((kind) => [kind, 0])) as Record<Kind, number>
    this.series = Object.fromEntries(kinds.map((kind) => [kind, Array<number>(past).fill(0)])) as Record<Kind, number[]>
  }

  /** Ends an interval. @param length s */
  close(length: number): void {
    for (const kind of this.kinds) {
      this.series[kind].push(rounded(this.now[kind] / length))
      this.now[kind] = 0
    }
  }
}
