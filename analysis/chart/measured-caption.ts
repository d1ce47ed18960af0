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
      ...distanceSentences(study, distanceOf(study, chart, points, simulated)),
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

function distanceSentences(study: StudyDescription, { differences, closest }: Distance): string[] {
  const known = differences.filter(({ relative }) => Number.isFinite(relative))
  const beyond = differences.filter(({ relative }) => Number.isNaN(relative)).length
  const zeros = differences.length - known.length - beyond
  const others = [
    ...(beyond > 0 ? [`${many(beyond, 'value')} where the simulation has none`] : []),
    ...(zeros > 0 ? [`${many(zeros, 'value')} of 0`] : []),
  ]
  const rest = others.length > 0 ? [`Not compared: ${list(others)}.`] : []
  if (known.length === 0) return rest
  const byMetric = [...groupBy(known, ({ metric }) => metric)]
  const sizes = byMetric.map(([metric, its]) => sizeOf(its, byMetric.length > 1 ? ` in ${inSentence(metric)}` : ''))
  const levels = Object.entries(closest).map(([name, level]) => {
    const unit = study.factors.find((factor) => factor.name === name)?.unit ?? ''
    return `${inSentence(name)} = ${settingText(level, unit)}`
  })
  const which = levels.length > 0 ? `The closest simulation, with ${list(levels)},` : 'The simulation'
  const how = known.some(({ isInterpolated }) => isInterpolated) ? ', interpolating between its points' : ''
  return [`${which} differs from them ${list(sizes)}${how}.`, ...rest]
}

/** `by 4.2 % on average (at worst 9.1 % too high)`. @param what such as ` in mean latency` */
function sizeOf(differences: readonly Difference[], what: string): string {
  const { relative } = differences.reduce((a, b) => (Math.abs(b.relative) > Math.abs(a.relative) ? b : a))
  const side = relative < 0 ? 'too low' : 'too high'
  if (rounded(relative) === '0 %') return `by less than 0.1 %${what}`
  if (differences.length === 1) return `by ${rounded(relative)}${what} (${side})`
  return `by ${rounded(meanDifference(differences))} on average${what} (at worst ${rounded(relative)} ${side})`
}

function rounded(share: number): string {
  const size = Math.abs(100 * share)
  return `${Number(size.toFixed(size < 10 ? 1 : 0))} %`
}
