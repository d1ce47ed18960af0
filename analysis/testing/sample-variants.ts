import { runRow } from '../csv/run-row.ts'
import type { PlainValue, StudyDescription } from '../record.ts'
import { summarise } from '../summary.ts'
import { sampleRun, sampleStudy } from './sample-study.ts'

/** A design point: its variant, its level of k or '' for none, its mean wait or that of each run, and its cost. */
export type SamplePoint = readonly [variant: string, k: PlainValue, wait: number | readonly number[], cost?: number]

const noise = [-0.1, 0.05, 0, 0.1, -0.05]

/** The results of a study with variants, for tests. All design points have the same noise in their five runs. */
export function sampleVariants(...points: readonly SamplePoint[]) {
  const levels = (column: 0 | 1): PlainValue[] => [...new Set(points.map((point) => point[column]))]
  const study: StudyDescription = {
    ...sampleStudy,
    design: 'variants',
    replications: noise.length,
    factors: [
      { name: 'variant', unit: '', levels: levels(0) },
      { name: 'k', unit: '1', levels: levels(1) },
    ],
    metrics: [
      { name: 'wait', unit: 's', doc: '' },
      { name: 'cost', unit: 'coins', doc: '' },
    ],
    variants: levels(0).map((name, i) => ({
      name: String(name),
      folder: `${i}`,
      study: { ...sampleStudy, model: `model/${i}`, horizon: 100 * (i + 1) },
    })),
  }
  const runs = points.flatMap(([variant, k, wait, cost = 1], i) =>
    noise.map((error, replication) => {
      const responses = { wait: typeof wait === 'number' ? wait + error : wait[replication]!, cost: cost + error }
      return sampleRun(i, 0, replication, { parameters: { variant, k }, responses })
    }),
  )
  return { study, summary: summarise(study, runs), sources: { runs: () => runs.map((run) => runRow(study, run)) } }
}
