/** The stretch of simulated time that can be seen, s. */
export interface TimeWindow {
  readonly from: number
  readonly to: number
  /** Where the run stands: behind it there is nothing yet. */
  readonly now: number
}

/** Where a time stands on a picture of some width. */
export function across({ from, to }: TimeWindow, width: number): (time: number) => number {
  return (time) => ((time - from) / (to - from || 1)) * width
}

/** Seconds of the wall clock for which a message between nodes is seen after it has arrived. */
export const fading = 0.6

/** The stretch that ends at a time; at the start of a run it fills from the left. @param span its length, s */
export function windowAt(now: number, span: number): TimeWindow {
  const to = Math.max(now, span)
  return { from: to - span, to, now }
}
