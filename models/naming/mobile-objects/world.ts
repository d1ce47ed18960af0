import type { RandomStream } from '../../../engine/index.ts'

/**
 * Sites in a square that is cut into four domains, each of them again, and so on: a site is a domain of level 0.
 * @param side time of a message along one side, s
 */
export function worldOf(levels: number, side: number) {
  /** Sites along a side. */
  const width = 1 << levels
  /** Time of a message from a site to the next one, s. */
  const step = side / width
  const column = (site: number): number => site % width
  const row = (site: number): number => Math.floor(site / width)
  return {
    sites: width * width,
    /** Time of a message from one site to another, in a straight line, s. */
    between(a: number, b: number): number {
      const across = column(a) - column(b)
      const down = row(a) - row(b)
      return step * Math.sqrt(across * across + down * down)
    },
    /** Level of the smallest domain that has both. */
    commonLevel: (a: number, b: number): number => 32 - Math.clz32((column(a) ^ column(b)) | (row(a) ^ row(b))),
    /** Time of a message up from a site to the directory in the middle of its domain of some level, or down again, s. */
    upTo: (level: number): number => step * Math.SQRT1_2 * ((1 << level) - 1),
    /** A random site of the domain at this level around a site. */
    near(site: number, level: number, stream: RandomStream): number {
      const size = 1 << Math.min(level, levels)
      const around = (place: number): number => place - (place % size) + stream.integer(0, size - 1)
      return around(row(site)) * width + around(column(site))
    },
  }
}
