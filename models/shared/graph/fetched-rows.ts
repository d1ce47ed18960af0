import type { Graph } from './rows.ts'

/** Number of nodes whose rows are prefetched together. */
export const TOGETHER = 16

/** Bounds of the adjacency rows of the next nodes in a flood. */
export class FetchedRows {
  readonly begins = new Int32Array(TOGETHER)
  readonly ends = new Int32Array(TOGETHER)
  private readonly graph: Pick<Graph, 'start' | 'neighbour'>
  /** Result of the prefetch, stored so that the compiler does not eliminate the read. */
  protected seen = 0

  constructor(graph: Pick<Graph, 'start' | 'neighbour'>) {
    this.graph = graph
  }

  /**
   * Looks up the rows of the next nodes in a queue and prefetches one neighbour of each. In a large graph both miss the
   * cache; branch-free loops let the processor overlap the misses.
   */
  fetch(queue: Int32Array, head: number, count: number): void {
    const { begins, ends } = this
    const { start, neighbour } = this.graph
    for (let k = 0; k < count; k++) {
      const node = queue[head + k]!
      begins[k] = start[node]!
      ends[k] = start[node + 1]!
    }
    let seen = 0
    for (let k = 0; k < count; k++) seen |= neighbour[begins[k]!]!
    this.seen = seen
  }
}
