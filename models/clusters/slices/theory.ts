import { math } from '../../../engine/index.ts'
import { atLeast } from '../../shared/formulas/binomial.ts'
import type { Settings } from './parameters.ts'

/** Slices up to which sums over all numbers of busy ones are worth their time. */
const few = 1000

/** The closed forms of the metrics, for work that takes many time slices; each undefined where it does not apply. */
export const formulas = {
  slowdown: (p: Settings) => mean(p, (rivals) => 1 / shareOf(p, rivals)),
  share: (p: Settings) => mean(p, (rivals) => shareOf(p, rivals)),
  slowest: (p: Settings) => mean(p, (rivals) => 1 / shareOf(p, rivals), p.machines),
  wait: (p: Settings) =>
    p.reservation === 0 && p.weight === 1 ? mean(p, (rivals) => Math.max(0, rivals - 0.5) * p.quantum) : undefined,
  crowded: ({ slices, guarantees, active }: Settings) =>
    guarantees >= slices ? 0 : atLeast(slices, guarantees + 1, active),
}

/** What the watched slice gets beside so many rivals: its reservation, and its part of the rest. */
function shareOf({ reservation, weight }: Settings, rivals: number): number {
  return reservation + ((1 - reservation) * weight) / (weight + rivals)
}

/**
 * Mean of what grows or falls with the number of rivals on a machine; of several machines, of the one with most of them.
 * @source Binomial law of the busy slices: Feller, vol. 1 (1968), VI.2.
 */
function mean(p: Settings, of: (rivals: number) => number, machines = 1): number | undefined {
  const { slices, active, scheduler, processes } = p
  if (slices > few) return undefined
  const each = scheduler === 'per-slice' ? 1 : processes
  let sum = of(0)
  for (let busy = 1; busy < slices; busy++) {
    const fewer = 1 - atLeast(slices - 1, busy, active)
    sum += (1 - math.pow(Math.max(0, fewer), machines)) * (of(busy * each) - of((busy - 1) * each))
  }
  return sum
}
