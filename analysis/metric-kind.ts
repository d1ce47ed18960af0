/** What the declaration of a metric implies. A user's model, and older results, may lack its kind and direction. */
import type { MetricDescription } from './record.ts'

type Declared = { readonly [K in keyof MetricDescription]?: MetricDescription[K] | undefined }

export type Best = 'smallest' | 'largest'

/** Whether it is declared to be a fraction of a whole. */
export const isShare = ({ kind, proportion }: Declared): boolean =>
  kind === undefined ? proportion === true : kind !== 'number'

/** The same, or it declares no kind and could be a share with these values. It then gets the caution that shares need. */
export function mayBeShare({ unit, kind }: Declared, values: readonly number[] = []): boolean {
  return unit === '1' && kind !== 'number' && values.every((value) => value >= -1e-9 && value <= 1 + 1e-9)
}

/** Which values are better. A study's own metric has no direction by its unit: `100ms - meanWait` is a time too. */
export function directionOf({ best, unit, derived }: Declared): Best | undefined {
  if (best !== undefined) return best === 'none' ? undefined : best
  return unit === 's' && derived === undefined ? 'smallest' : undefined
}
