/**
 * Statistics of simulation output, for programs and notebooks: `meanwhile/analysis`.
 * @module
 */
export { type Moments, moments } from './statistics/moments.ts'
export { meanInterval, type MeanInterval } from './statistics/mean-interval.ts'
export { proportionInterval } from './statistics/proportion.ts'
export { ratioOfTotals } from './statistics/ratio-of-totals.ts'
export { quantileRanks, sampleQuantile } from './statistics/sample-quantile.ts'
export { longRunInterval, type LongRun } from './statistics/batch-means.ts'
export { ensembleMean, movingAverage, mser, type Truncation } from './statistics/warm-up.ts'
export { pairedDifference } from './statistics/paired-difference.ts'
export { holm } from './statistics/holm.ts'
export { antitheticMean, controlledMean } from './statistics/variance-reduction.ts'
export { studentQuantile } from './statistics/student-t.ts'
export { csvText } from './csv/csv-text.ts'
