import type { PlainValue, StudyDescription } from '../record.ts'
import { doubtSentences } from '../doubts.ts'
import { intervalWords } from '../estimate.ts'
import { list, percent, otherWindows } from '../methods/words.ts'
import type { SummaryRow } from '../summary.ts'
import { asDrawn } from './as-drawn.ts'
import type { ChartData, ChartRow } from './chart-data.ts'
import type { ChartKind, ChartSpec } from './chart-spec.ts'
import { byFactors, chartSource, hasLogY, isDistribution, yNames } from './check-chart.ts'
import { markSentences } from './doubt-marks.ts'
import { isFilled, theoryWords } from './layers.ts'
import { cutsOf, isWithin, setLimits } from './limits.ts'
import { inSentence, observedName, settingText, withCapital } from './text.ts'
import { smallest } from '../extremes.ts'
import { groupBy } from '../group-by.ts'
import { bestOf, looksTooGood } from './frontier.ts'
import { isAbsent, repeatsOver, variantsIn } from './variants.ts'
import { prefixedTexts } from './scales.ts'
import { studyByKey } from './by-key.ts'

/**
 * Caption of a chart: what it shows, then how each number was made, so that the figure can be judged and made again.
 */
export function chartCaption(study: StudyDescription, chart: ChartSpec, data: ChartData): string {
  return [
    ...subjectSentences(study, chart),
    replicationSentence(study, chart, data),
    ...baselineSentence(study, chart, data),
    ...frontierSentences(study, chart, data),
    ...repeatSentences(study, chart, data.rows),
    ...cutSentence(chart, data),
    ...beyondSentence(chart, data),
    ...theorySentence(chart, data),
    ...(data.measured === undefined ? [] : [data.measured.caption]),
  ]
    .concat(runSentence(study, chart), qualitySentences(chart, data))
    .join(' ')
}

/** The sentences of the caption of a table, its title first. */
export function tableCaption(study: StudyDescription, chart: ChartSpec, rows: readonly ChartRow[]): string[] {
  return [
    ...subjectSentences(study, chart),
    estimatesSentence(study, chart, rows, 'ranges'),
    ...ratioSentence(
      study,
      chart,
      rows,
      rows.some(({ low, high }) => low < high),
    ),
    ...repeatSentences(study, chart, rows),
    runSentence(study, chart),
  ]
}

/** @param own what the map says of its marks */
export function mapCaption(
  study: StudyDescription,
  chart: ChartSpec,
  rows: readonly ChartRow[],
  own: readonly string[],
): string {
  return [
    ...subjectSentences(study, chart),
    ...own,
    ...(rows.length === 0 ? [] : [estimatesSentence(study, chart, rows, '')]),
    ...repeatSentences(study, chart, rows),
    runSentence(study, chart),
    ...failedSentence(rows),
    ...doubtSentences(rows),
  ].join(' ')
}

function subjectSentences(study: StudyDescription, chart: ChartSpec): string[] {
  return [
    sentence(chart.caption ?? chart.title ?? defaultTitle(chart)),
    ...(study.doubts ?? []),
    ...whereSentence(study, chart),
  ]
}

function frontierSentences(study: StudyDescription, chart: ChartSpec, { rows }: ChartData): string[] {
  if (!chart.frontier) return []
  const aims = [chart.x, ...yNames(chart)].map((name) => `${bestOf(study, chart, name)} ${nameIn(chart, name)}`)
  const biased = rows.some((row) => looksTooGood(study, chart, row))
    ? ', or biased by unfinished work or failed requests'
    : ''
  return [`Lines join the Pareto frontier of the estimates (${aims.join(', ')}); faint points are dominated${biased}.`]
}

function variantName({ names }: ChartSpec, variant: string): string {
  const given = names?.['variant']
  return typeof given === 'object' && Object.hasOwn(given, variant) ? given[variant]! : variant
}

function repeatSentences(study: StudyDescription, chart: ChartSpec, rows: readonly ChartRow[]): string[] {
  return study.factors.flatMap(({ name }) => {
    const lacking = rows.filter(
      (row) =>
        (repeatsOver(chart, name) || chart.where?.[name] !== undefined) &&
        isAbsent(study, (row.ratio?.of ?? row).factors[name]),
    )
    const variants = [...new Set(lacking.map(({ factors }) => variantName(chart, String(factors['variant']))))]
    return variants.length === 0
      ? []
      : `For ${list(variants)}, the same runs stand for every value of ${nameIn(chart, name)}.`
  })
}

/** A factor or metric as the chart calls it under `names`, or else in words. */
function nameIn({ names }: ChartSpec, name: string, declared = name): string {
  return typeof names?.[name] === 'string' ? names[name] : inSentence(declared)
}

function defaultTitle(chart: ChartSpec): string {
  const factors = byFactors(chart).map((name) => nameIn(chart, name))
  const by = chart.by === undefined ? '' : `, by ${factors.join(' and ')}`
  const facet = chart.facet === undefined ? '' : `, one panel for each value of ${nameIn(chart, chart.facet)}`
  return `${withCapital(shown(chart))}${by}${facet}`
}

function shown(chart: ChartSpec): string {
  if (chart.kind === 'map') return 'Map of the network'
  const x = nameIn(chart, chart.x)
  const y = yNames(chart)
    .map((name) => nameIn(chart, name))
    .join(', ')
  if (chart.kind === 'ecdf') return `Empirical distribution of ${x} over the runs`
  const what = chartSource(chart) === 'runs.csv' ? `${x} over the runs` : nameIn(chart, chart.x, observedName(chart.x))
  if (isDistribution(chart)) return `${chart.kind === 'histogram' ? 'Histogram' : chart.kind.toUpperCase()} of ${what}`
  if (chart.kind === 'heatmap') return `${nameIn(chart, chart.z ?? '')} against ${x} and ${y}`
  return chart.kind === 'timeseries' ? `${y} over time` : `${y} against ${x}`
}

/** `3M/s` for a rate of 3000000. */
function shortSetting(level: PlainValue, unit: string): string {
  const text = settingText(level, unit)
  const [short = text] = typeof level === 'number' ? prefixedTexts([text]) : []
  return short !== text && unit === '1/s' ? `${short}/s` : short
}

function levelsInWords(study: StudyDescription, chart: ChartSpec, where: NonNullable<ChartSpec['where']>): string {
  const parts = Object.entries(where).map(([name, level]) => {
    const unit = studyByKey(study, chart).factors.find((factor) => factor.name === name)?.unit ?? ''
    const named = new Map(typeof chart.names?.[name] === 'object' ? Object.entries(chart.names[name]) : [])
    const levels = [level].flat().map((value) => named.get(String(value)) ?? shortSetting(value, unit))
    // As in a legend, levels with names of their own need no name of their factor.
    const areNamed = [level].flat().every((value) => named.has(String(value)))
    return `${areNamed ? '' : `${nameIn(chart, name)} = `}${levels.join(' or ')}`
  })
  return parts.join(' and ')
}

function whereSentence(study: StudyDescription, chart: ChartSpec): string[] {
  const { where = {} } = chart
  return Object.keys(where).length === 0 ? [] : [`Only ${levelsInWords(study, chart, where)}.`]
}

function baselineSentence(study: StudyDescription, chart: ChartSpec, data: ChartData): string[] {
  const { band, stack } = chart
  const hasIntervals = band !== 'none' && data.panels.some(({ points }) => points.some(({ low, high }) => low < high))
  if (stack === true && hasIntervals) return ['An error bar is that of its own segment, not of the sum.']
  return ratioSentence(study, chart, data.rows, hasIntervals)
}

function ratioSentence(
  study: StudyDescription,
  chart: ChartSpec,
  rows: readonly ChartRow[],
  hasIntervals: boolean,
): string[] {
  const { baseline } = chart
  if (baseline === undefined) return []
  const has = (isPaired: boolean): boolean =>
    rows.some(({ ratio, low, high }) => ratio?.isPaired === isPaired && low < high)
  const ways = [has(true) && 'from paired replications (Fieller)', has(false) && 'as if it were independent (MOVER)']
  const intervals = hasIntervals
    ? `; the intervals include its uncertainty, ${ways.filter(Boolean).join(' or else ')}`
    : ''
  return [`Each value is divided by that at ${levelsInWords(study, chart, baseline)}${intervals}.`]
}

/** The number of estimates that the limits of the axes hide, and that of all. */
export function hiddenIn(declared: ChartSpec, values: ChartData): [hidden: number, all: number] {
  const [chart, data] = declared.stack === true ? asDrawn(declared, values) : [declared, values]
  const seen = data.panels.flatMap(({ points, factor }) => {
    const [across, heights] = [setLimits(chart, 'x', data.xFactor), setLimits(chart, 'y', factor)]
    return points.map(({ x, y }) => isWithin(across, x) && isWithin(heights, y))
  })
  return [seen.filter((isSeen) => !isSeen).length, seen.length]
}

function beyondSentence(chart: ChartSpec, data: ChartData): string[] {
  const [hidden, all] = hiddenIn(chart, data)
  if (hidden === 0 && data.isCut !== true) return []
  return [
    chartSource(chart) === 'summary.csv'
      ? `The axes end before ${hidden} of ${all} values.`
      : 'The data go on beyond the axes.',
  ]
}

function observationsSentence(study: StudyDescription, chart: ChartSpec, data: ChartData): string {
  const runs = range(data.rows.filter(({ method }) => method !== 'theory').map((row) => row.replications))
  const hasBand = chart.band !== 'none' && data.panels.some(({ points }) => points.some(({ low, high }) => low < high))
  const marks = isFilled(chart, data) ? 'error bars' : 'bands'
  const bands = `; ${marks} are ${percent(study.confidence)} pointwise confidence intervals (logit, Student t over replications)`
  const what = chart.kind === 'histogram' ? 'histogram' : 'curve'
  return `Each ${what} pools ${range(data.observations!)} observations from ${runs} replication${runs === '1' ? '' : 's'}${hasBand ? bands : ''}.`
}

function replicationSentence(study: StudyDescription, chart: ChartSpec, data: ChartData): string {
  if (data.observations !== undefined) return observationsSentence(study, chart, data)
  if (data.runs !== undefined) return runsSentence(study, chart, data, data.runs)
  const isBand = chart.kind === 'line' && data.xLabels === undefined && !chart.frontier
  return estimatesSentence(study, chart, data.rows, isBand ? 'bands' : 'error bars')
}

const estimateMarks: Partial<Record<ChartKind, string>> = {
  bar: 'Bars',
  heatmap: 'Cells',
  table: 'Cells',
  map: 'Utilisations',
}

/** @param marks What shows the intervals. */
function estimatesSentence(
  study: StudyDescription,
  chart: ChartSpec,
  rows: readonly SummaryRow[],
  marks: string,
): string {
  const simulated = rows.filter((row) => row.method !== 'theory' && Number.isFinite(row.estimate))
  const n = range(simulated.map((row) => row.replications))
  const what = estimateMarks[chart.kind] ?? 'Markers'
  const kinds = variantsIn(study, chart).map(({ study: { pairs } }) =>
    pairs === undefined ? `independent replication${n === '1' ? '' : 's'}` : 'replications in antithetic pairs',
  )
  const runs = [...new Set(kinds)].join(' or ')
  const means = `${what} are ${estimateWords(simulated)} ${n} ${runs}`
  const isWithout = chart.kind === 'heatmap' || chart.kind === 'map' || chart.band === 'none'
  const hasIntervals = !isWithout && simulated.some((row) => Number.isFinite(row.low))
  if (!hasIntervals) return `${means}; no confidence intervals are drawn.`
  const together = study.simultaneous === true
  const how = `${methodWords(simulated)}${together ? '; Bonferroni over the design points' : ''}`
  const intervals = `${percent(study.confidence)} ${together ? 'simultaneous ' : ''}confidence intervals`
  return `${means}; ${marks} are ${intervals} (${how}).`
}

/** Where the axis ends before an interval does: no wait is below 0, though the interval of its mean may reach there. */
function cutSentence(chart: ChartSpec, data: ChartData): string[] {
  const cuts = isDistribution(chart) ? [] : cutsOf(chart, data, hasLogY(chart))
  return cuts.length === 0 ? [] : [`Intervals are clipped at ${cuts.join(' and ')}.`]
}

/** How the drawn estimates were made of the replications. */
function estimateWords(rows: readonly SummaryRow[]): string {
  const isMean = ({ method }: SummaryRow): boolean => method === 'replication-t' || method === 'antithetic-t'
  return rows.every(isMean) ? 'means of' : 'estimates from'
}

function methodWords(rows: readonly SummaryRow[]): string {
  return [...new Set(rows.map((row) => row.method))].map((method) => intervalWords[method]).join('; ')
}

function runsSentence(study: StudyDescription, chart: ChartSpec, data: ChartData, runs: readonly number[]): string {
  const n = range(runs)
  const of = `${n} independent run${n === '1' ? '' : 's'}`
  const hasBand = chart.band !== 'none' && data.panels.some(({ points }) => points.some(({ low, high }) => low < high))
  if (chart.kind === 'timeseries') {
    const { intervals = [] } = data
    const each = `, in half-open windows of ${intervals.join(' or ')}, plotted at their midpoints`
    return `Lines are means of ${of}${intervals.length > 0 ? each : ''}${hasBand ? `; bands are ${percent(study.confidence)} pointwise confidence intervals (Student t over replications)` : ''}.`
  }
  if (chart.kind === 'box') {
    return `Each box shows the median and quartiles of ${of}; whiskers extend to the furthest run within 1.5 IQR, and circles are outliers.`
  }
  if (chart.kind === 'histogram') return `Each histogram shows ${of}; bins include their left edge only.`
  return `Each curve shows ${of}${hasBand ? `; bands are ${percent(study.confidence)} confidence bands (Dvoretzky-Kiefer-Wolfowitz)` : ''}.`
}

/** A count, or from which to which. */
function range(counts: readonly number[]): string {
  const fewest = smallest(counts)
  const most = counts.reduce((a, b) => Math.max(a, b), 0)
  return fewest >= most ? `${most}` : `${fewest} to ${most}`
}

function theorySentence(chart: ChartSpec, data: ChartData): string[] {
  const lines = theoryWords(chart, data)
  return lines === undefined ? [] : [`${lines} show the closed-form result, where one exists.`]
}

/** The model, window and seed. Of variants, what they share is said once. */
function runSentence(study: StudyDescription, chart: ChartSpec): string {
  const variants = variantsIn(study, chart)
  const clause = (textOf: (one: StudyDescription) => string): string => {
    const groups = [...groupBy(variants, (one) => textOf(one.study))]
    const texts = groups.map(
      ([text, same]) => `${text} (${same.map(({ name }) => variantName(chart, name)).join(', ')})`,
    )
    return groups.length === 1 ? groups[0]![0] : texts.join(', ')
  }
  const windows = clause((one) => windowClause(one, chart)).replaceAll(/(?<=is measured.*, )each run is measured /g, '')
  return `Model ${clause(({ model }) => model)}; ${windows}; seed ${clause(({ seed }) => seed)}.`
}

function windowClause(study: StudyDescription, { kind, where = {} }: ChartSpec): string {
  const { warmUpRule } = study
  // A chart over time shows the warm-up too.
  const isWhole = kind === 'timeseries'
  if (warmUpRule?.rule === 'mser-5' && !isWhole) return 'the warm-up of each run is truncated by MSER-5'
  const start = study.warmUp > 0 && !isWhole ? `from ${study.warmUp} s` : 'from the start'
  const end = Number.isFinite(study.horizon)
    ? `to ${study.horizon} s of ${study.real ? 'real' : 'simulated'} time`
    : 'until it ends by itself'
  if (study.windows !== undefined && !isWhole)
    return `by default a run is measured ${start} ${end}${otherWindows(study.windows)}${Object.keys(where).length === 0 ? '' : ' (counting points that are not shown)'}`
  return `each run is measured ${start} ${end}`
}

function failedSentence(rows: readonly SummaryRow[]): string[] {
  const failed = rows.filter(({ flags }) => flags.some((flag) => flag.startsWith('FAILED='))).length
  return failed === 0 ? [] : [`Failed runs are excluded from ${failed} of ${rows.length} values (see manifest.json).`]
}

function qualitySentences(chart: ChartSpec, data: ChartData): string[] {
  const rows = data.rows.filter((row) => row.method !== 'theory')
  const flagged = (flag: string): number => rows.filter((row) => row.flags.some((f) => f.startsWith(flag))).length
  const sentences: string[] = []
  const { offAxis = 0 } = data
  if (offAxis > 0)
    sentences.push(
      offAxis === 1
        ? 'One non-positive value cannot be shown on the log axis.'
        : `${offAxis} non-positive values cannot be shown on the log axis.`,
    )
  const few = flagged('FEW-REPLICATIONS')
  if (few > 0) sentences.push(`No interval for ${few} of ${rows.length} values: too few replications.`)
  for (const failed of failedSentence(rows)) sentences.push(failed)
  const arrows = data.panels.some(({ arrows, cells }) => arrows.length > 0 || cells.some(({ z }) => z === Infinity))
  if (arrows) sentences.push('An arrow marks a value that grows without bound.')
  const mixed = flagged('MIXED-CODE')
  if (mixed > 0) sentences.push(`${mixed} of ${rows.length} values mix runs from different code versions.`)
  const marks = markSentences(chart, data)
  return [...sentences, ...marks, ...doubtSentences(rows, data.observations === undefined ? ['UNSTABLE'] : ['FEWTAIL'])]
}

export function sentence(text: string): string {
  const trimmed = text.trim()
  return /[.!?]$/.test(trimmed) ? trimmed : `${trimmed}.`
}
