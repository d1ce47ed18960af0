import type { PlainValue } from '../../../analysis/record.ts'
import { pointsOf } from '../../study/design/plan.ts'
import type { Study } from '../../study/study.ts'
import type { Judgement, PointStanding } from './until-best.ts'

/** A point's rank: `best`, `as-good` (within the zone), `open` (undecided), `worse`, or `none` (no mean). */
export type Word = 'best' | 'as-good' | 'open' | 'worse' | 'none'

export interface StandingRow extends PointStanding {
  readonly factors: Readonly<Record<string, PlainValue>>
  readonly standing: Word
}

/** How each design point of a study stands, in its order. */
export function standingRows({ description, points }: Study, { standings, best, zone }: Judgement): StandingRow[] {
  const parameters = new Map(pointsOf({ description, points }).map((point) => [point.id, point.parameters]))
  return standings.map((one) => {
    const values = parameters.get(one.point)!
    const factors = Object.fromEntries(description.factors.map(({ name }) => [name, values[name]!]))
    return { ...one, factors, standing: wordFor(one, best, zone) }
  })
}

function wordFor(one: PointStanding, best: PointStanding | undefined, zone: number): Word {
  if (one.noMean !== undefined) return 'none'
  if (one === best) return 'best'
  if (one.isOut) return 'worse'
  return one.behind <= zone ? 'as-good' : 'open'
}
