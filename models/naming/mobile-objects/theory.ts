import type { Settings } from './parameters.ts'

/** Mean distance between two independent random sites of an n x n grid, in grid steps. */
export function meanDistance(n: number): number {
  let sum = 0
  // Number of pairs that are `apart` columns (or rows) apart, in either direction.
  const pairs = (apart: number): number => (apart === 0 ? 1 : 2) * (n - apart)
  for (let across = 0; across < n; across++)
    for (let down = 0; down < n; down++) sum += pairs(across) * pairs(down) * Math.sqrt(across * across + down * down)
  return sum / (n * n * n * n)
}

/** Mean delay between two random sites of a domain at this level. */
function within(level: number, { levels, side }: Settings): number {
  return (side * meanDistance(1 << Math.min(level, levels))) / (1 << levels)
}

/** Whether lookups rarely overlap with moves or each other, as the closed forms assume. */
function isQuiet({ moveRate, arrivalRate, side }: Settings): boolean {
  return (moveRate + arrivalRate) * side <= 0.02
}

/** Places among which an object moves. */
function places({ levels, movesWithin }: Settings): number {
  return 1 << (2 * Math.min(levels, movesWithin))
}

/** Distribution of the level of the smallest common domain of two random sites: at each level 3/4 of pairs split. */
function commonLevels(level: number): number[] {
  return Array.from({ length: level + 1 }, (_, j) => (j === 0 ? 1 : 0.75 * (1 << (2 * j))) / (1 << (2 * level)))
}

function meanCommon(level: number, valueAt: (level: number) => number): number {
  return commonLevels(level).reduce((sum, chance, j) => sum + chance * valueAt(j), 0)
}

/** Delay from a site up to the centre of its domain at this level and down to another: half a diagonal per step. */
function overTree(level: number, { levels, side }: Settings): number {
  return (side / (1 << levels)) * Math.SQRT2 * ((1 << level) - 1)
}

/** Mean time if callers knew where objects are, s. */
export function directLookup(p: Settings): number {
  return 2 * within(p.callersWithin, p)
}

/**
 * Length of the pointer chain from a caller's cached site: its mean, and the probability of 0. With many sites the mean
 * is the number of moves per lookup. Returning to a site overwrites its pointer and bypasses the loop.
 * @source Loop-erased walk on a complete graph: among n + 1 sites, a chain of k returns into itself with probability k
 * / n.
 */
export function chain(places: number, movesPerLookup: number): { readonly mean: number; readonly none: number } {
  const another = movesPerLookup / (1 + movesPerLookup)
  const n = places - 1
  const none = (1 - another + another / n) / (1 + another / n)
  let mean = 0
  let chance = none
  let left = 1 - none
  for (let length = 1; length <= n && left > 1e-12; length++) {
    chance = (another * (chance * (n + 1 - length) + left)) / (n + another)
    left -= chance
    mean += length * chance
  }
  return { mean, none }
}

function chainOf(p: Settings): { readonly mean: number; readonly none: number } | undefined {
  return p.remembers ? chain(places(p), (p.moveRate * p.callers) / p.arrivalRate) : undefined
}

/** Mean number of intermediate sites and directories that a lookup visits. */
export function asked(p: Settings): number | undefined {
  if (!isQuiet(p)) return undefined
  if (p.strategy === 'forwarding') return chainOf(p)?.mean
  return p.strategy === 'home' ? 1 : meanCommon(Math.min(p.callersWithin, p.levels), (level) => 2 * level + 1)
}

/**
 * Mean response time of a lookup, s: for a home the three sides of a triangle, for a tree the path up and down plus the
 * reply.
 * @source Means over all pairs of sites.
 */
export function meanLookup(p: Settings): number | undefined {
  if (!isQuiet(p)) return undefined
  const { strategy, levels, callersWithin, movesWithin } = p
  const answer = within(callersWithin, p)
  if (strategy === 'tree') return meanCommon(Math.min(callersWithin, levels), (level) => overTree(level, p)) + answer
  /** Delay to a site that the object may have occupied at any time. */
  const toAnyPlace = within(Math.max(callersWithin, movesWithin), p)
  if (strategy === 'home') return toAnyPlace + within(movesWithin, p) + answer
  const pointers = chainOf(p)
  if (pointers === undefined) return undefined
  const { mean, none } = pointers
  const same = 1 / places(p)
  const toAnother = (toAnyPlace - same * answer) / (1 - same)
  return none * answer + (1 - none) * toAnother + mean * betweenMoves(p) + answer
}

/** Mean time of a message between two different places of an object. */
function betweenMoves(p: Settings): number {
  return within(p.movesWithin, p) / (1 - 1 / places(p))
}

/** Mean update delay of a move, s: none, to the home, or up to the common domain and down to the old site. */
export function meanUpdate(p: Settings): number | undefined {
  if (p.moveRate === 0) return undefined
  if (p.strategy === 'forwarding') return 0
  if (p.strategy === 'home') return within(p.movesWithin, p)
  return meanCommon(Math.min(p.levels, p.movesWithin), (level) => overTree(level, p)) / (1 - 1 / places(p))
}
