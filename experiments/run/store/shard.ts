/** One of `count` disjoint sets of the runs of a study, so that several processes can share the work. */
export interface Shard {
  /** An integer from 1 to `count`. */
  readonly index: number
  /** An integer >= 1. */
  readonly count: number
}

/**
 * Reads `3/20`, the third of twenty parts.
 * @throws {RangeError} for anything else
 */
export function parseShard(text: string): Shard {
  const [, index, count] = (/^(\d{1,7})\/(\d{1,7})$/.exec(text) ?? []).map(Number)
  if (index === undefined || count === undefined || index < 1 || index > count)
    throw new RangeError('Expected k/n, the k-th of n parts with 1 <= k <= n <= 9999999, such as 3/20.')
  return { index, count }
}

/** Whether a run is in a shard. Spreads a point's replications over shards, and is stable as the study grows. */
export function isOfShard(
  { point, replication }: { point: string; replication: number },
  shard: Shard | undefined,
): boolean {
  if (shard === undefined) return true
  return (Number.parseInt(point.slice(0, 8), 16) + replication) % shard.count === shard.index - 1
}
