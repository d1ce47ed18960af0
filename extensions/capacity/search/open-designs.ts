import { Heap } from 'heap-js'
import type { Design, Space } from './space.ts'

/** All designs between two corners, and a lower bound on their cost. */
interface Box {
  readonly low: Design
  readonly high: Design
  readonly cost: number
}

const isSingle = ({ low, high }: Box): boolean => low.every((level, i) => level === high[i])

function byCost(a: Box, b: Box): number {
  if (a.cost !== b.cost) return a.cost < b.cost ? -1 : 1
  const i = a.low.findIndex((level, axis) => level !== b.low[axis])
  return i < 0 ? 0 : a.low[i]! - b.low[i]!
}

/**
 * A design is one level on each axis. A higher level is assumed to be no worse, so a design that fails rules out those *below* it:
 * all that have no higher level on any ordered axis.
 *
 * The designs that no failure has ruled out, in order of cost. Branch and bound over boxes: designs that cost more than the answer,
 * and those below a failure, are never listed.
 */
export class OpenDesigns {
  readonly #space: Space
  readonly #failures: readonly { readonly design: Design }[]
  readonly #isSetAside: (design: Design) => boolean
  readonly #boxes = new Heap<Box>(byCost)
  /** Single designs of equal cost, taken from the heap. */
  #ties: Box[] = []

  /**
   * @param failures designs that rule out those below them; the list may grow
   * @param isSetAside whether a design needs no further attention, although it rules out nothing
   */
  constructor(space: Space, failures: readonly { readonly design: Design }[], isSetAside: (design: Design) => boolean) {
    this.#space = space
    this.#failures = failures
    this.#isSetAside = isSetAside
    this.#add(
      space.counts.map(() => 0),
      space.top,
    )
  }

  /** Up to so many open designs that share the lowest cost; none when all are closed. */
  cheapest(most: number): Design[] {
    this.#ties = this.#ties.filter(({ low }) => this.#failureAbove(low) === undefined && !this.#isSetAside(low))
    while (this.#ties.length < most && (this.#boxes.peek()?.cost ?? NaN) <= (this.#ties[0]?.cost ?? Infinity))
      this.#examine(this.#boxes.pop()!)
    return this.#ties.slice(0, most).map(({ low }) => low)
  }

  #examine(box: Box): void {
    const { low, high, cost } = box
    const failure = this.#failureAbove(low)
    if (failure !== undefined) return this.#addWithout(box, failure)
    if (isSingle(box)) return void (this.#isSetAside(low) || this.#ties.push(box))
    if (this.#space.costOf(low) <= cost) {
      this.#add(low, low)
      return this.#addWithout(box, low)
    }
    const widths = low.map((level, i) => high[i]! - level)
    const widest = widths.indexOf(widths.reduce((a, b) => Math.max(a, b)))
    const middle = low[widest]! + Math.floor(widths[widest]! / 2)
    this.#add(low, high.with(widest, middle))
    this.#add(low.with(widest, middle + 1), high)
  }

  /** Adds what is left of a box without the designs from its low corner to another corner. */
  #addWithout({ low, high }: Box, corner: Design): void {
    let rest = high
    for (const [i, level] of corner.entries()) {
      if (level >= rest[i]!) continue
      this.#add(low.with(i, level + 1), rest)
      rest = rest.with(i, level)
    }
  }

  #add(low: Design, high: Design): void {
    const cost = isSingle({ low, high, cost: 0 }) ? this.#space.costOf(low) : this.#space.leastCost(low, high)
    this.#boxes.push({ low, high, cost })
  }

  #failureAbove(design: Design): Design | undefined {
    return this.#failures.findLast((failure) => this.#space.covers(failure.design, design))?.design
  }
}
