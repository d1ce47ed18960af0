import { math, type RandomStream } from '../../../engine/index.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import type { Bias } from './question.ts'
import type { Redraw } from './redraw.ts'

// Importance sampling for a step that is rare in itself, such as a second failure during a repair: see docs/decisions/0007.
// A clone is a copy of a simulated path that redraws the variates which have had no effect yet, each from one uniform.
// A bias pushes one of these uniforms into a tail. Biases are fitted to earlier successes, or blind: from a fixed grid.

/** The uniforms for the redraws of one clone. */
export interface Biased {
  readonly uniforms: readonly number[]
  /** The likelihood ratio, at most 1 / `PLAIN`. */
  readonly weight: number
  /** The variate that lies farthest in a tail, and the probability beyond it. */
  readonly extreme: (Pick<Bias, 'family' | 'tail'> & { readonly beyond: number }) | undefined
}

/** Shares of the clones that are drawn without bias, and with a bias that is tried blindly. They bound the weights where the fitted biases miss a cause. */
const PLAIN = 0.1
const BLIND = 0.1
/** The odds that are tried blindly: 1/8, 1/64 and so on to 2e-12. */
const blindOdds = Array.from({ length: 13 }, (_, k) => math.pow(8, -1 - k))
const tails = ['low', 'high'] as const

/** Draws the uniforms for clones of one state: independent ones, of which one is mostly pushed into a tail. */
export class Biasing {
  private readonly count: number
  /** Positions of the redraws. */
  private readonly families = new Map<string, number[]>()
  private readonly mixture: Bias[]
  private readonly plain: number

  /** @param fitted with shares that add up to 1; without any, all are tried blindly */
  constructor(redraws: readonly Redraw[], fitted: readonly Bias[]) {
    const { families } = this
    redraws.forEach((redraw, at) => redraw.isInverted && getOrInsert(families, familyOf(redraw), () => []).push(at))
    const share = (fitted.length === 0 ? 1 - PLAIN : BLIND) / (families.size * tails.length * blindOdds.length)
    this.count = redraws.length
    this.mixture = fitted
      .filter(({ family }) => families.has(family))
      .map((bias) => ({ ...bias, share: bias.share * (1 - PLAIN - BLIND) }))
    for (const family of families.keys())
      for (const tail of tails) for (const odds of blindOdds) this.mixture.push({ family, tail, odds, share })
    this.plain = this.mixture.reduce((rest, bias) => rest - bias.share, 1)
  }

  /**
   * Draws the uniforms of one clone with at most one bias of the mixture, and weights them against the whole mixture.
   */
  draw(random: RandomStream): Biased {
    const { families, mixture } = this
    const uniforms = Array.from({ length: this.count }, () => random.uniform01())
    let rest = random.uniform01()
    const chosen = mixture.find(({ share }) => (rest -= share) < 0)
    if (chosen !== undefined) {
      const at = random.pick(families.get(chosen.family)!)
      const uniform = uniforms[at]!
      uniforms[at] = inTail(chosen.tail, (chosen.odds * uniform) / (1 - uniform + chosen.odds * uniform))
    }
    let density = this.plain
    for (const { family, tail, odds, share } of mixture) {
      const members = families.get(family)!
      for (const at of members) {
        // A biased uniform has the density odds / root².
        const root = odds + (1 - odds) * inTail(tail, uniforms[at]!)
        density += (share * odds) / (members.length * root * root)
      }
    }
    return { uniforms, weight: 1 / density, extreme: this.extremeOf(uniforms) }
  }

  private extremeOf(uniforms: readonly number[]): Biased['extreme'] {
    let extreme: Biased['extreme']
    for (const [family, members] of this.families) {
      for (const at of members) {
        const tail = uniforms[at]! < 0.5 ? 'low' : 'high'
        const beyond = inTail(tail, uniforms[at]!)
        if (extreme === undefined || beyond < extreme.beyond) extreme = { family, tail, beyond }
      }
    }
    return extreme
  }
}

/**
 * The biases that imitate the clones which succeeded: each is put down to its most extreme variate.
 * @source de Boer, Kroese, Mannor and Rubinstein, A tutorial on the cross-entropy method, Ann. Oper. Res. 134, 2005: weighted moments of the successes.
 */
export function fitBiases(successes: readonly Pick<Biased, 'weight' | 'extreme'>[]): Bias[] {
  const sums = new Map<string, Pick<Bias, 'family' | 'tail'> & { weight: number; beyond: number }>()
  let total = 0
  for (const { weight, extreme } of successes) {
    if (extreme === undefined) continue
    const { family, tail, beyond } = extreme
    const sum = getOrInsert(sums, `${tail} ${family}`, () => ({ family, tail, weight: 0, beyond: 0 }))
    sum.weight += weight
    sum.beyond += weight * beyond
    total += weight
  }
  return [...sums.values()].map(({ family, tail, weight, beyond }) => ({
    family,
    tail,
    // The variance is least near 1.4 times the mean. Twice that adds a sixth, whereas odds that are too low give a few huge weights.
    odds: Math.min(1, Math.max(3 * (beyond / weight), 1e-14)),
    share: weight / total,
  }))
}

const inTail = (tail: Bias['tail'], uniform: number): number => (tail === 'low' ? uniform : 1 - uniform)

/** Variates of one site and of similar size, such as the times to failure of all hosts, but not their repair times. */
function familyOf({ hidden: { draw } }: Redraw): string {
  const size = Math.abs(draw.first) + Math.abs(draw.second)
  return size === 0 ? draw.site.name : `${draw.site.name}, 1e${Math.round(math.log10(size))}`
}
