export type Scored = readonly [member: string, score: number]

/** Members in the order of their scores; equal scores are in the order of the members' bytes. */
export class SortedSet {
  readonly scores = new Map<string, number>()
  readonly ranked: Scored[] = []

  get size(): number {
    return this.ranked.length
  }

  /** The number of members that come before a bound, by binary search. */
  countWhile(isBefore: (one: Scored) => boolean): number {
    let low = 0
    for (let high = this.size; low < high;) {
      const middle = (low + high) >>> 1
      if (isBefore(this.ranked[middle]!)) low = middle + 1
      else high = middle
    }
    return low
  }

  /** The rank that a member with this score has, or would have. */
  rankOf(member: string, score: number): number {
    return this.countWhile((one) => one[1] < score || (one[1] === score && one[0] < member))
  }

  set(member: string, score: number): void {
    this.delete(member)
    this.scores.set(member, score)
    this.ranked.splice(this.rankOf(member, score), 0, [member, score])
  }

  delete(member: string): boolean {
    const score = this.scores.get(member)
    if (score === undefined) return false
    this.ranked.splice(this.rankOf(member, score), 1)
    return this.scores.delete(member)
  }

  /** Removes the ranks from `start` up to but not including `end`. */
  remove(start: number, end: number): Scored[] {
    const removed = this.ranked.splice(start, end - start)
    for (const [member] of removed) this.scores.delete(member)
    return removed
  }
}
