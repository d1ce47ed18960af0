import type { MeasuredPoint } from '../csv/measured.ts'
import { groupBy } from '../group-by.ts'
import { list, many, percent } from '../methods/words.ts'
import type { StudyDescription } from '../record.ts'
import type { ChartSpec } from './chart-spec.ts'
import { type Difference, type Distance, distanceOf, meanDifference, type Simulated } from './measured-distance.ts'
import { some } from './measured-places.ts'
import { measuredStyle } from './palette.ts'
import { inSentence, settingText } from './text.ts'

/** For each label: where its measurements come from, what their error bars are, and how far the simulation is from them. */
export function measuredCaption(
  study: StudyDescription,
  chart: ChartSpec,
  drawn: readonly MeasuredPoint[],
  simulated: readonly Simulated[],
): string {
  const sets = [...groupBy(drawn, ({ label }) => label).values()]
  return sets
    .flatMap((points, index) => [
      `${measuredStyle(index).plural} are measurements from ${some(points.map(({ file }) => file))}${errorBars(chart, points)}.`,
      ...distanceSentences(study, points, distanceOf(study, chart, points, simulated)),
    ])
    .join(' ')
}

function errorBars(chart: ChartSpec, points: readonly MeasuredPoint[]): string {
  const withBars = points.filter(({ metrics }) => Object.values(metrics).some(({ low, high }) => low < high))
  if (chart.band === 'none' || withBars.length === 0) return ''
  const kinds = withBars.map(({ confidence }) =>
    confidence === undefined ? 'error bars of ±2 standard errors' : `${percent(confidence)} confidence intervals`,
  )
  return `, with ${[...new Set(kinds)].join(' or ')}`
}

function distanceSentences(study: StudyDescription, points: readonly MeasuredPoint[], distance: Distance): string[] {
  const known = distance.differences.filter(({ relative }) => Number.isFinite(relative))
  if (known.length === 0) return ['None of them can be compared: they are 0, or the simulation has no value there.']
  const byMetric = [...groupBy(known, ({ metric }) => metric)]
  const sizes = byMetric.map(
    ([metric, its]) => `${sizeOf(its)}${byMetric.length > 1 ? ` in ${inSentence(metric)}` : ''}`,
  )
  const closest = Object.entries(distance.closest).map(([name, level]) => {
    const unit = study.factors.find((factor) => factor.name === name)?.unit ?? ''
    return `${inSentence(name)} = ${settingText(level, unit)}`
  })
  const remarks = [
    ...(closest.length > 0 ? [`at ${list(closest)}, where it is closest`] : []),
    ...(known.some(({ isInterpolated }) => isInterpolated) ? ['interpolated along its curve'] : []),
  ]
  const subject = `The simulation${remarks.map((remark) => `, ${remark}`).join('')}${remarks.length > 0 ? ',' : ''}`
  const all = points.reduce((sum, { metrics }) => sum + Object.keys(metrics).length, 0)
  const compared = known.length < all ? `${known.length} of these ${many(all, 'value')}` : 'them'
  const rest = known.length < all ? ['The others are 0, or lie where the simulation has no value.'] : []
  return [`${subject} differs from ${compared} by ${sizes.join('; by ')}.`, ...rest]
}

/** `4.2 % on average (at most +9.1 %)`; a plus says that the simulated value is the higher one. */
function sizeOf(differences: readonly Difference[]): string {
  const { relative } = differences.reduce((a, b) => (Math.abs(b.relative) > Math.abs(a.relative) ? b : a))
  const largest = `${rounded(relative) === '0 %' ? '' : relative < 0 ? '\u2212' : '+'}${rounded(relative)}`
  return differences.length === 1 ? largest : `${rounded(meanDifference(differences))} on average (at most ${largest})`
}

function rounded(share: number): string {
  const size = Math.abs(100 * share)
  return `${Number(size.toFixed(size < 10 ? 1 : 0))} %`
}
