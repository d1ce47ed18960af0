import { saturationLines } from '../../../../experiments/study/design/saturation.ts'
import { largest, smallest } from '../../../../models/framework/values/extremes.ts'
import { perCent } from '../words/amounts.ts'
import { findingOf } from './summary-rows.ts'
import type { Compared } from './use-compared.ts'

/** What a reader must know before any number of a setting: that it is overloaded, or that requests fail. */
export function Trouble({ compared, metrics }: { readonly compared: Compared; readonly metrics: readonly string[] }) {
  const text = troubleOf(compared, metrics)
  return text === '' ? null : <p class="trouble">{text}</p>
}

function troubleOf({ study, progress, isOld }: Compared, metrics: readonly string[]): string {
  if (study === undefined || progress === undefined || isOld) return ''
  const { results } = progress
  const finished = results.runs.filter(({ stop }) => stop !== 'error')
  if (finished.length === 0) return ''
  const [saturation] = saturationLines(study.model, study.points[0]!, finished)
  if (saturation !== undefined) return saturation
  const findings = results.description.metrics
    .filter(({ name }) => metrics.includes(name))
    .map((metric) => findingOf(study.model, metric, results))
  const shares = findings.map(({ failed }) => failed).filter((share) => share > 0)
  const most = largest(shares)
  const share = shares.length > 0 && (smallest(shares) === most ? perCent(most) : `Up to ${perCent(most)}`)
  return [
    findings.some(({ isUnstable }) => isUnstable)
      ? 'Load exceeds capacity: there is no steady state.'
      : findings.some(({ isOverloaded }) => isOverloaded) && 'The system is overloaded.',
    share && `${share} of the requests fail. The latencies leave them out.`,
  ]
    .filter(Boolean)
    .join(' ')
}
