import { Amount, Formula } from './amount.tsx'
import { metricLabel } from '../words.ts'
import { type Finding, findingOf, shownOf } from './summary-rows.ts'
import { Trouble } from './trouble.tsx'
import type { Compared } from './use-compared.ts'
import { percent } from '../../../../models/framework/values/numbers.ts'

/** The main result beside the settings, so that a change shows its effect without scrolling. */
export function Glance({ compared, metrics }: { readonly compared: Compared; readonly metrics: readonly string[] }) {
  const { study, progress, isOld = false, comparison, problem, formulas } = compared
  const metric = study?.description.metrics.find((one) => one.name === metrics[0])
  if (problem !== undefined) return null
  if (study === undefined || metric === undefined || metric.by !== undefined) return <section class="glance" />
  const finding = progress && findingOf(study.model, metric, progress.results, comparison?.kept)
  const byFormula = formulas?.values[metric.name]?.value
  const note = isOld ? 'small quiet old' : 'small quiet'
  return (
    <section class="glance" aria-busy={isOld}>
      <Trouble {...{ compared, metrics }} />
      <h2 title={metric.doc}>{metricLabel(study.model, metric.name)}</h2>
      <strong class={isOld ? 'old' : undefined}>
        {finding?.estimate ? <Amount {...finding.estimate} shown={finding.shown} /> : finding ? '–' : '…'}
      </strong>
      {finding && comparison && <Change finding={finding} label={comparison.baseline.label} />}
      {byFormula !== undefined && (
        <p class="small quiet">
          By formula:{' '}
          <Formula formulas={formulas} metric={metric.name} shown={shownOf(study.model, metric.name, [byFormula])} />
        </p>
      )}
      {byFormula === undefined && finding?.closedForm !== undefined && (
        <p class={note}>
          Closed form: <Amount value={finding.closedForm} shown={finding.shown} />
        </p>
      )}
    </section>
  )
}

function Change({
  finding: { difference, before, shown, isOfFewer },
  label,
}: {
  readonly finding: Finding
  readonly label: string
}) {
  if (difference === undefined || before === undefined) return null
  if (isOfFewer) return <p>Not comparable with before ({label}): the failures differ.</p>
  const { value, half } = difference
  if (Math.abs(value) <= half)
    return (
      <p>
        {half === 0 ? 'The same as' : 'No clear difference from'} before ({label}).
      </p>
    )
  const isShare = shown.unit === '%'
  return (
    <p>
      <Amount value={Math.abs(value)} half={half} shown={isShare ? { ...shown, unit: 'percentage points' } : shown} />
      {!isShare && before.value > 0 && ` (${percent(Math.abs(value) / before.value, 2)})`}{' '}
      {value < 0 ? 'lower' : 'higher'} than before ({label}).
    </p>
  )
}
