import { ofPart } from '../../../analysis/chart/text.ts'
import { type Doubt, doubtsIn, isTooLow } from '../../../analysis/doubts.ts'
import { many } from '../../../analysis/methods/words.ts'
import { groupBy } from '../../../analysis/group-by.ts'
import { gainsOf, type SummaryRow } from '../../../analysis/summary.ts'
import { missedTheory } from './missed-theory.ts'
import { fewOf, type LintRule } from './rule.ts'

export const factorWithoutEffect: LintRule = {
  code: 'factor-without-effect',
  severity: 'warning',
  why: 'A varied parameter that changes no metric is probably ignored by the model, at least with these settings.',
  find({ study, results }, report) {
    const rows = results?.summary.filter(({ method, estimate }) => method !== 'theory' && !Number.isNaN(estimate)) ?? []
    for (const { name, levels } of study.description.factors) {
      const text = `All estimates are identical at every level of "${name}"; move it to "fix", or look for another bottleneck.`
      if (levels.length > 1 && hasNoEffect(name, rows)) report(['vary', name], text)
    }
  },
}

/** Share of the requests that has to succeed for the latency of these to stand for all. */
const enough = 0.99

export const latencyOfFew: LintRule = {
  code: 'latency-of-few',
  severity: 'warning',
  why: 'Client latency counts only successful requests, so it can improve when many requests fail.',
  find({ study, results }, report) {
    // The default charts show both.
    if (study.content.charts === undefined && study.description.charts.length > 0) return
    const rows = results?.summary.filter(({ method }) => method !== 'theory') ?? []
    const few = new Set(
      rows
        .filter(({ metric, estimate }) => metric.endsWith('.success') && estimate < enough)
        .map(({ metric, point }) => `${metric.slice(0, -'.success'.length)} ${point}`),
    )
    const misleading = rows.filter(
      ({ metric, point }) => metric.endsWith('Latency') && few.has(`${ofPart(metric)[0]} ${point}`),
    )
    for (const [metric, { length: points }] of groupBy(misleading, (row) => row.metric)) {
      const client = ofPart(metric)[0]
      const text = `At ${many(points, 'design point')} fewer than 99 % of the requests succeed, and ${metric} covers only those; show ${client}.success beside it.`
      report(['measure'], text)
    }
  },
}

/** Below this many runs' worth, pairs or controls do more harm than the chance in their estimate explains. */
const harmful = 0.8

export const harmfulReduction: LintRule = {
  code: 'harmful-reduction',
  severity: 'warning',
  why: 'Variance reduction can widen confidence intervals: antithetic pairs need a metric that is monotone in the random inputs, and a control variate must be correlated with the metric.',
  find({ study, results }, report) {
    const { pairs, control } = study.description
    if (results === undefined || (pairs ?? control) === undefined) return
    const key = pairs === undefined ? 'control' : 'pairs'
    const worse = [...gainsOf(results.summary)].filter(([, gain]) => gain < harmful).map(([metric]) => metric)
    const text = `"${key}" widens the intervals of ${fewOf(worse)}; remove it if these metrics matter.`
    if (worse.length > 0) report(['run', key], text)
  },
}

/** The flags of runs that are too short, what each means, and what to do. */
const ofShortRuns: readonly (readonly [Doubt, string, string])[] = [
  ['SHORT', 'the runs are too short for the system to settle', 'Use a longer horizon.'],
  [
    'CENSORED',
    'times are too low, because many jobs still waited when the runs ended',
    'Use a longer warm-up and horizon; times that keep growing with them mean overload.',
  ],
  ['MORE-THAN', 'the runs ended before the system had recovered', 'Use a longer horizon; it may never recover.'],
  ['FEWTAIL', 'a percentile rests on too few observations', 'Use a longer horizon.'],
  ['FEW-EVENTS', 'an estimate rests on too few events', 'Use a longer horizon.'],
]

/** Rules about what an earlier sweep found. They have nothing to say before there is one. */
export const resultRules: readonly LintRule[] = [
  {
    code: 'failed-runs',
    severity: 'error',
    why: 'Estimates that omit failed runs are biased, because the remaining runs are not a random sample.',
    find({ results }, report) {
      const failed = results?.runs.filter(({ stop }) => stop === 'error') ?? []
      const text = `${failed.length} of ${results?.runs.length} runs failed (${results?.folder}/manifest.json says why); sweep again.`
      if (failed.length > 0) report([], text)
    },
  },
  {
    code: 'equal-replications',
    severity: 'error',
    why: 'Identical replications mean that the model ignores the seed, so the confidence interval is too narrow.',
    find({ results }, report) {
      const seen = new Map<string, number>()
      for (const { point, fingerprint, replication } of results?.runs ?? []) {
        if (fingerprint === '') continue
        const key = `${point} ${fingerprint}`
        const first = seen.get(key)
        const text = `Replications ${first} and ${replication} of point ${point} are identical; does the model draw from sim.stream?`
        if (first !== undefined) return report([], text)
        seen.set(key, replication)
      }
    },
  },
  factorWithoutEffect,
  latencyOfFew,
  harmfulReduction,
  {
    code: 'short-run',
    severity: 'warning',
    why: 'A run that is too short gives a wrong estimate, or an interval that cannot be trusted.',
    find({ study, results }, report) {
      const path = study.content.run?.horizon === undefined ? [] : ['run', 'horizon']
      for (const [doubt, what, remedy] of ofShortRuns) {
        const rows = results?.summary.filter(({ flags }) => doubtsIn(flags).includes(doubt)) ?? []
        const points = [...new Set(rows.map(({ point }) => point))]
        const text = `At ${many(points.length, 'design point')} ${what} (${doubt}): ${fewOf(points)}. ${remedy}`
        if (points.length > 0) report(path, text)
      }
    },
  },
  {
    code: 'wide-intervals',
    severity: 'warning',
    why: 'The confidence interval is wider than 10 % of the mean: run more replications.',
    find({ results }, report) {
      // Replications make no run longer.
      const isLong = ({ flags }: SummaryRow): boolean => !flags.includes('SHORT') && !isTooLow(flags)
      const missed = new Set(missedTheory(results?.summary ?? []))
      const rows = (results?.summary ?? []).filter(
        (row) => row.flags.includes('WIDE') && isLong(row) && !missed.has(row),
      )
      const metrics = [...new Set(rows.map(({ metric }) => metric))]
      const text = `${rows.length} estimates have a half-width above 10 % (${fewOf(metrics)}); add replications, or stop by precision.`
      if (rows.length > 0) report([], text)
    },
  },
]

/** Whether rows that differ in one factor only have equal estimates throughout, and there are such rows. */
function hasNoEffect(factor: string, rows: readonly SummaryRow[]): boolean {
  const lines = groupBy(rows, ({ factors, metric }) =>
    JSON.stringify([metric, Object.entries(factors).filter(([name]) => name !== factor)]),
  )
  return (
    lines.size < rows.length &&
    [...lines.values()].every((line) => line.every(({ estimate }) => estimate === line[0]!.estimate))
  )
}
