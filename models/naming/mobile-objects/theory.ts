import type { Settings } from './parameters.ts'

/** Mean distance of two places of a square of n x n places, each any on its own, in steps between neighbours. */
export function meanDistance(n: number): number {
  let sum = 0
  // By how many columns and rows they differ, each way, and how many pairs do.
  const pairs = (apart: number): number => (apart === 0 ? 1 : 2) * (n - apart)
  for (let across = 0; across < n; across++)
    for (let down = 0; down < n; down++) sum += pairs(across) * pairs(down) * Math.sqrt(across * across + down * down)
  return sum / (n * n * n * n)
}

/** Mean time of a message between two sites, each any of a domain of some level. */
function within(level: number, { levels, side }: Settings): number {
  return (side * meanDistance(1 << Math.min(level, levels))) / (1 << levels)
}

/** Whether look-ups hardly ever meet moves, or one another, on their way: then they take as long as the closed forms say. */
function isQuiet({ moveRate, lookupRate, side }: Settings): boolean {
  return (moveRate + lookupRate) * side <= 0.02
}

/** Places among which an object moves. */
function places({ levels, movesWithin }: Settings): number {
  return 1 << (2 * Math.min(levels, movesWithin))
}

/**
 * Probabilities of the level of the smallest domain that has two sites, each any of a domain of some level: three quarters are in
 * different quarters of it, and so on below.
 */
function commonLevels(level: number): number[] {
  return Array.from({ length: level + 1 }, (_, j) => (j === 0 ? 1 : 0.75 * (1 << (2 * j))) / (1 << (2 * level)))
}

function meanCommon(level: number, valueAt: (level: number) => number): number {
  return commonLevels(level).reduce((sum, chance, j) => sum + chance * valueAt(j), 0)
}

/** Time up from a site to the middle of its domain of some level and down to another: each part of the way is half of a diagonal. */
function overTree(level: number, { levels, side }: Settings): number {
  return (side / (1 << levels)) * Math.SQRT2 * ((1 << level) - 1)
}

/** Mean time if callers knew where objects are, s. */
export function directLookup(p: Settings): number {
  return 2 * within(p.callersWithin, p)
}

/**
 * Places between that where a caller last found an object and its present one: how many there are in the mean, and how often none. With many
 * places as many as there are moves between two look-ups. Where an object comes back to a place, its pointer there is the latest, and those in
 * between are by-passed.
 * @source A walk on a complete graph without its loops: of n + 1 places a chain of k loses its end to any of its own with probability k / n.
 */
export function chain(places: number, movesPerLookup: number): { readonly mean: number; readonly none: number } {
  const another = movesPerLookup / (1 + movesPerLookup)
  const n = places - 1
  const none = (1 - another + another / n) / (1 + another / n)
  let [mean, chance, left] = [0, none, 1 - none]
  for (let length = 1; length <= n && left > 1e-12; length++) {
    chance = (another * (chance * (n + 1 - length) + left)) / (n + another)
    left -= chance
    mean += length * chance
  }
  return { mean, none }
}

function chainOf(p: Settings): { readonly mean: number; readonly none: number } | undefined {
  return p.remembers ? chain(places(p), (p.moveRate * p.callers) / p.lookupRate) : undefined
}

/** Mean number of places and directories that a look-up asks. */
export function asked(p: Settings): number | undefined {
  if (!isQuiet(p)) return undefined
  if (p.strategy === 'forwarding') return chainOf(p)?.mean
  return p.strategy === 'home' ? 1 : meanCommon(Math.min(p.callersWithin, p.levels), (level) => 2 * level + 1)
}

/**
 * Mean time from question to answer, s: for a home the three sides of a triangle, for a tree the way up and down and the answer.
 * @source Means over all pairs of sites.
 */
export function meanLookup(p: Settings): number | undefined {
  if (!isQuiet(p)) return undefined
  const { strategy, levels, callersWithin, movesWithin } = p
  const answer = within(callersWithin, p)
  if (strategy === 'tree') return meanCommon(Math.min(callersWithin, levels), (level) => overTree(level, p)) + answer
  /** To a place where the object may have been at any time. */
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

/** Mean time of the messages of a move, s: none, to the home, or up to the domain that has both places and down to the old one. */
export function meanUpdate(p: Settings): number | undefined {
  if (p.moveRate === 0) return undefined
  if (p.strategy === 'forwarding') return 0
  if (p.strategy === 'home') return within(p.movesWithin, p)
  return meanCommon(Math.min(p.levels, p.movesWithin), (level) => overTree(level, p)) / (1 - 1 / places(p))
}
