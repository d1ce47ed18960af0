import type { ComponentChildren } from 'preact'
import type { MetricDescription } from '../../../../analysis/record.ts'
import type { Model } from '../../../../models/framework/model/definition.ts'
import type { Report } from '../../workers/run-task.ts'
import { replicationOf } from '../../../../experiments/study/design/plan.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import { behind, timeText } from '../words/amounts.ts'
import { metricLabel } from '../words.ts'
import { Amount, Formula, hasAnswer } from './amount.tsx'
import { type Finding, findingOf, missesFormula, type Uncertain } from './summary-rows.ts'
import { Trouble } from './trouble.tsx'
import type { Compared } from './use-compared.ts'
import { plannedName } from '../../../../analysis/levels.ts'
import './estimates.css'
import { percent } from '../../../../models/framework/values/numbers.ts'

interface EstimatesProps {
  readonly compared: Compared
  /** The metrics that are always shown. */
  readonly first: readonly string[]
  /** What can be done with the comparison. */
  readonly children?: ComponentChildren
}

/** What the runs of one setting say of each metric, beside the closed form, the formula or another setting. */
export function Estimates({ compared, first, children }: EstimatesProps) {
  const { study, progress, isOld = false, report, problem, results, comparison, formulas } = compared
  const failure = isOld ? undefined : progress?.results.runs.find(({ error }) => error !== undefined)?.error
  const metrics = progress?.results.description.metrics ?? []
  const chosen = first.flatMap((name) => metrics.filter((metric) => plannedName(metric) === name))
  const others = chosen.length === 0 ? [] : metrics.filter((metric) => !chosen.includes(metric))
  const { confidence = 0.95 } = study?.description ?? {}
  const [window, windowBefore] = [study, comparison?.study].map((one) => one && windowOf(one))
  const rowsOf = (some: readonly MetricDescription[]): Row[] =>
    some.map((metric) => {
      const finding = findingOf(study!.model, metric, progress!.results, comparison?.kept)
      const isOutside = finding.isOutside || (!isOld && missesFormula(finding, formulas?.values[metric.name]))
      return { metric, ...finding, isOutside }
    })
  const rows = study && progress ? rowsOf(chosen.length === 0 ? metrics : chosen) : undefined
  return (
    <section class="estimates" aria-labelledby="estimates">
      <h2 id="estimates">Results{window}</h2>
      {(problem ?? failure) !== undefined && <p role="alert">{problem ?? failure}</p>}
      {report && problem === undefined && <UnderWay report={report} />}
      <Trouble compared={compared} metrics={first} />
      {rows && (
        <div aria-busy={isOld}>
          <Table {...{ rows, comparison, confidence, formulas, isOld }} model={study!.model} />
          {others.length > 0 && (
            <details>
              <summary>{others.length} more metrics</summary>
              <Table
                {...{ comparison, confidence, formulas, isOld }}
                rows={rowsOf(others)}
                model={study!.model}
                isExplained
              />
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
          {windowBefore &&
            windowBefore !== window &&
            ` The column “${comparison!.baseline.label}” is measured${windowBefore}.`}
          {!isOld &&
            rows?.some(({ isOutside }) => isOutside) &&
            ` By chance, ${percent(1 - confidence, 6)} of intervals miss their ${formulas ? 'long-run value' : 'closed form'}.`}
        </p>
      )}
      {children}
    </section>
  )
}

/** Such as ` from 5 s to 45 s`; undefined if the whole run is measured. */
function windowOf(study: Study): string | undefined {
  const { warmUp = 0, horizon = Infinity } = replicationOf(study, 0)
  const isStated = (warmUp > 0 || study.description.terminating) && Number.isFinite(horizon)
  return isStated ? ` from ${timeText(warmUp, horizon)} to ${timeText(horizon, horizon)}` : undefined
}

interface Row extends Finding {
  readonly metric: MetricDescription
}

interface TableProps extends Pick<Compared, 'comparison' | 'formulas'> {
  /** The estimates are those of an earlier setting; the formulas never are. */
  readonly isOld: boolean
  readonly model: Model
  readonly rows: readonly Row[]
  readonly confidence: number
  readonly isExplained?: boolean
}

function Table({ model, rows, comparison, confidence, formulas, isOld, isExplained = false }: TableProps) {
  const { label, otherLabel } = comparison?.baseline ?? {}
  const hasFormula = rows.some(({ metric }) => formulas?.values[metric.name] !== undefined)
  const dimmed = { class: isOld ? 'old' : undefined }
  const hasTheory = !hasFormula && comparison === undefined && rows.some(({ closedForm }) => closedForm !== undefined)
  return (
    <table class={comparison && 'compared'}>
      <thead>
        <tr>
          <th scope="col">Mean ± {percent(confidence, 6)} confidence interval</th>
          <th scope="col">{otherLabel ?? 'Simulated'}</th>
          {hasTheory && <th scope="col">Closed form</th>}
          {hasFormula && <th scope="col">By formula</th>}
          {comparison && <th scope="col">{label}</th>}
          {comparison && <th scope="col">Difference</th>}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ metric: { name, doc }, estimate, closedForm, isOutside, before, difference, shown, ...row }) => {
          const number = (amount: Uncertain | undefined, isChange = false) =>
            amount ? <Amount {...amount} shown={{ ...shown, unit: '' }} isChange={isChange} /> : '–'
          return (
            <tr key={name}>
              <th scope="row" title={doc}>
                {withItsUnit(metricLabel(model, name), shown.unit)}
                {isExplained && <small>{doc}</small>}
              </th>
              <td data-is={otherLabel} {...dimmed}>
                {number(estimate)}
                {beside(row.remarks)}
              </td>
              {hasTheory && (
                <td {...dimmed}>
                  {closedForm !== undefined && number({ value: closedForm, half: 0 })}
                  {isOutside && <small>outside the interval</small>}
                </td>
              )}
              {hasFormula && (
                <td data-is={hasAnswer(formulas, name) ? 'By formula' : undefined}>
                  <Formula formulas={formulas} metric={name} shown={{ ...shown, unit: '' }} />
                  {isOutside && <small>outside the interval</small>}
                </td>
              )}
              {comparison && (
                <td data-is={label} class="kept">
                  {number(before)}
                  {beside(row.remarksBefore)}
                </td>
              )}
              {comparison && (
                <td data-is="Difference">
                  {row.isOfFewer ? <small>not comparable: the failures differ</small> : number(difference, true)}
                </td>
              )}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}

const beside = (remarks: readonly string[]) => remarks.length > 0 && <small>{remarks.join('; ')}</small>

/** `Mean latency, ms`; a label that says its unit stays as it is. */
function withItsUnit(label: string, unit: string): string {
  const words = behind(unit).trim().replace(/^\/s$/, 'per second')
  return words === '' || (words.length > 3 && label.toLowerCase().includes(words)) ? label : `${label}, ${words}`
}

/** The progress of long runs, and any overload warning. */
function UnderWay({ report: { share, notice } }: { readonly report: Report }) {
  return (
    <p role="status">
      <progress value={share} aria-label="Progress in simulated time" />{' '}
      <span class="amount">{Math.floor(100 * share)} %</span> of the simulated time is done. {notice}
    </p>
  )
}
