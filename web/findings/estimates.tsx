import type { ComponentChildren } from 'preact'
import { percent } from '../../analysis/methods/words.ts'
import type { MetricDescription } from '../../analysis/record.ts'
import type { Model } from '../../models/definition.ts'
import { behind } from '../words/amounts.ts'
import { timeText } from '../words/times.ts'
import { Amount } from './amount.tsx'
import { UnderWay } from '../runs/under-way.tsx'
import { metricLabel } from '../words.ts'
import './estimates.css'
import { type Finding, findingOf, type Uncertain } from './summary-rows.ts'
import type { Compared } from './use-compared.ts'

interface EstimatesProps {
  readonly compared: Compared
  /** The metrics that are always shown. */
  readonly first: readonly string[]
  /** What can be done with the comparison. */
  readonly children?: ComponentChildren
}

/** What the runs of one setting say of each metric, beside the closed form or another setting. */
export function Estimates({ compared, first, children }: EstimatesProps) {
  const { study, progress, isOld = false, report, problem, results, comparison } = compared
  const failure = isOld ? undefined : progress?.results.runs.find(({ error }) => error !== undefined)?.error
  const metrics = progress?.results.description.metrics ?? []
  const chosen = first.flatMap((name) => metrics.filter((metric) => metric.name === name))
  const others = chosen.length === 0 ? [] : metrics.filter((metric) => !chosen.includes(metric))
  const { warmUp = 0, horizon = Infinity, confidence = 0.95 } = study?.description ?? {}
  const rowsOf = (some: readonly MetricDescription[]): Row[] =>
    some.map((metric) => ({ metric, ...findingOf(study!.model, metric, progress!.results, comparison?.kept) }))
  const rows = study && progress ? rowsOf(chosen.length === 0 ? metrics : chosen) : undefined
  return (
    <section class="estimates" aria-labelledby="estimates">
      <h2 id="estimates">
        Results
        {warmUp > 0 &&
          Number.isFinite(horizon) &&
          ` from ${timeText(warmUp, horizon)} to ${timeText(horizon, horizon)}`}
      </h2>
      {(problem ?? failure) !== undefined && <p role="alert">{problem ?? failure}</p>}
      {report && problem === undefined && <UnderWay report={report} />}
      {rows && (
        <div class={isOld ? 'old' : undefined} aria-busy={isOld}>
          <Table {...{ rows, comparison, confidence }} model={study!.model} />
          {others.length > 0 && (
            <details>
              <summary>{others.length} more metrics</summary>
              <Table {...{ comparison, confidence }} rows={rowsOf(others)} model={study!.model} isExplained />
            </details>
          )}
        </div>
      )}
      {problem === undefined && (
        <p class="small quiet" role="status" data-done={results !== undefined}>
          {progress === undefined || isOld
            ? 'Running …'
            : `From ${results ? '' : `${progress.done} of `}${progress.total} ${progress.total === 1 ? 'run' : 'independent runs'}.`}
          {comparison && ' Both settings meet the same random numbers.'}
          {!isOld &&
            rows?.some(({ isOutside }) => isOutside) &&
            ` By chance, ${percent(1 - confidence)} of intervals miss their closed form.`}
        </p>
      )}
      {children}
    </section>
  )
}

interface Row extends Finding {
  readonly metric: MetricDescription
}

interface TableProps extends Pick<Compared, 'comparison'> {
  readonly model: Model
  readonly rows: readonly Row[]
  readonly confidence: number
  readonly isExplained?: boolean
}

function Table({ model, rows, comparison, confidence, isExplained = false }: TableProps) {
  const { label, otherLabel } = comparison?.baseline ?? {}
  const hasTheory = comparison === undefined && rows.some(({ closedForm }) => closedForm !== undefined)
  return (
    <table class={comparison && 'compared'}>
      <thead>
        <tr>
          <th scope="col">Mean ± {percent(confidence)} confidence interval</th>
          <th scope="col">{otherLabel ?? 'Simulated'}</th>
          {hasTheory && <th scope="col">Closed form</th>}
          {comparison && <th scope="col">{label}</th>}
          {comparison && <th scope="col">Difference</th>}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ metric: { name, doc }, estimate, closedForm, isOutside, remarks, before, difference, shown }) => {
          const number = (amount: Uncertain | undefined, isChange = false) =>
            amount ? <Amount {...amount} shown={{ ...shown, unit: '' }} isChange={isChange} /> : '–'
          return (
            <tr key={name}>
              <th scope="row" title={doc}>
                {withItsUnit(metricLabel(model, name), shown.unit)}
                {remarks.length > 0 && <small>{remarks.join('; ')}</small>}
                {isExplained && <small>{doc}</small>}
              </th>
              <td data-is={otherLabel}>{number(estimate)}</td>
              {hasTheory && (
                <td>
                  {closedForm !== undefined && number({ value: closedForm, half: 0 })}
                  {isOutside && <small>outside the interval</small>}
                </td>
              )}
              {comparison && <td data-is={label}>{number(before)}</td>}
              {comparison && <td data-is="Difference">{number(difference, true)}</td>}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

/** `Mean latency, ms`; a label that says its unit stays as it is. */
function withItsUnit(label: string, unit: string): string {
  const words = behind(unit).trim().replace(/^\/s$/, 'per second')
  return words === '' || (words.length > 3 && label.toLowerCase().includes(words)) ? label : `${label}, ${words}`
}
