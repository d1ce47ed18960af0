import { inWords } from '../../analysis/chart/text.ts'
import { type ShownUnit, shownUnit } from '../../analysis/chart/units.ts'
import type { MetricDescription } from '../../analysis/record.ts'
import { pairedDifference } from '../../analysis/statistics/paired-difference.ts'
import type { SummaryRow } from '../../analysis/summary.ts'
import type { Results } from '../../experiments/programs/results.ts'
import { Amount } from './amount.tsx'
import './estimates.css'

interface EstimatesProps {
  readonly results: Results
  /** The same for another setting, which met the same random numbers. */
  readonly kept?: Results | undefined
  /** Metrics that the study is about. */
  readonly first: readonly string[]
}

/** More rows than this are not read at a glance. */
const most = 9

const rowOf = ({ summary }: Results, metric: string, isTheory: boolean): SummaryRow | undefined =>
  summary.find((row) => row.metric === metric && (row.method === 'theory') === isTheory)

/** What the runs of one setting say of each metric, beside the closed form. */
export function Estimates({ results, kept, first }: EstimatesProps) {
  const { metrics } = results.description
  const chosen = metrics.filter(({ name }) => first.includes(name))
  const others = metrics.filter(({ name }) => !first.includes(name))
  const isShort = chosen.length === 0 || metrics.length <= most
  const flags = results.summary.flatMap((row) => row.flags)
  return (
    <>
      {flags.includes('UNSTABLE') && <p role="status">Load exceeds capacity: some metrics have no steady state.</p>}
      <Table metrics={isShort ? metrics : chosen} {...{ results, kept }} />
      {metrics.some(({ name }) => isApart(rowOf(results, name, false), rowOf(results, name, true))) && (
        <p class="question">
          Outside: the confidence interval misses the closed-form value, which occasionally happens by chance.
        </p>
      )}
      {!isShort && (
        <details>
          <summary>{others.length} more metrics</summary>
          <Table metrics={others} {...{ results, kept }} />
        </details>
      )}
      <details>
        <summary>What the metrics mean</summary>
        <dl>
          {metrics.map(({ name, doc }) => (
            <div key={name}>
              <dt>{inWords(name)}</dt>
              <dd>{doc}</dd>
            </div>
          ))}
        </dl>
      </details>
    </>
  )
}

/** The first estimate, for who moves a slider on a page where the others are out of sight. */
export function Glance({ results, first }: Pick<EstimatesProps, 'results' | 'first'>) {
  const { metrics } = results.description
  const { name, unit } = metrics.find((metric) => first.includes(metric.name)) ?? metrics[0]!
  const found = rowOf(results, name, false)
  return (
    <p class="glance" aria-hidden="true">
      {inWords(name)} <Interval row={found} shown={shownUnit(unit, found === undefined ? [] : [found.estimate])} />
    </p>
  )
}

type Compared = Pick<EstimatesProps, 'results' | 'kept'>

function Table({ metrics, results, kept }: Compared & { readonly metrics: readonly MetricDescription[] }) {
  const hasTheory = results.summary.some(({ method }) => method === 'theory')
  return (
    <div class="estimates">
      <table class={kept && 'compared'}>
        <thead>
          <tr>
            <th scope="col">Metric</th>
            <th scope="col">Estimate</th>
            {hasTheory && <th scope="col">Closed form</th>}
            {kept && <th scope="col">Baseline</th>}
            {kept && <th scope="col">Difference</th>}
          </tr>
        </thead>
        <tbody>
          {metrics.map((metric) => (
            <Row key={metric.name} {...{ metric, results, kept, hasTheory }} />
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Row({ metric, results, kept, hasTheory }: Compared & { metric: MetricDescription; hasTheory: boolean }) {
  const { name, doc, unit } = metric
  const found = rowOf(results, name, false)
  const theory = rowOf(results, name, true)
  const before = kept && rowOf(kept, name, false)
  const values = [found?.estimate, theory?.estimate, before?.estimate].filter((value) => value !== undefined)
  const shown = shownUnit(unit, values)
  return (
    <tr>
      <th scope="row" title={doc}>
        {inWords(name)}
      </th>
      <td data-is="Estimate">
        <Interval row={found} shown={shown} /> <Flags flags={found?.flags ?? []} />
      </td>
      {hasTheory && (
        <td data-is="Closed form">
          {theory && <Amount value={theory.estimate} shown={shown} />} {isApart(found, theory) && <em>outside</em>}
        </td>
      )}
      {kept && (
        <td data-is="Baseline">
          <Interval row={before} shown={shown} />
        </td>
      )}
      {kept && (
        <td data-is="Difference">
          <Difference {...{ results, kept, name, shown }} />
        </td>
      )}
    </tr>
  )
}

/**
 * Whether the closed form is neither in the interval nor, as for a claim of a model, within 1 % of the estimate. What no run has met may be
 * too rare for them.
 */
function isApart(found: SummaryRow | undefined, theory: SummaryRow | undefined): boolean {
  if (found === undefined || theory === undefined || (found.low === 0 && found.high === 0)) return false
  const isOutside = theory.estimate < found.low || theory.estimate > found.high
  return isOutside && Math.abs(found.estimate - theory.estimate) > 0.01 * Math.abs(theory.estimate)
}

/** Words for what a reader must know of an estimate; a wide interval can be seen. */
const meanings: readonly (readonly [flag: string, words: string])[] = [
  ['UNSTABLE', 'no steady state'],
  ['SHORT', 'runs are too short'],
  ['FAILED', 'some runs failed'],
  ['CENSORED', 'biased low: many still waiting'],
  ['LAW', 'violates a law of the model'],
  ['FEWTAIL', 'rough: too few observations'],
  ['FEW-EVENTS', 'rough: too few events'],
  ['AT-MOST', 'not observed in any run'],
  ['AT-LEAST', 'no counterexample in any run'],
]

function Flags({ flags }: { readonly flags: readonly string[] }) {
  const said = meanings.filter(([flag]) => flags.some((given) => given.startsWith(flag)))
  return <>{said.length > 0 && <em>{said.map(([, words]) => words).join('; ')}</em>}</>
}

function Interval({ row, shown }: { readonly row: SummaryRow | undefined; readonly shown: ShownUnit }) {
  if (row === undefined || !Number.isFinite(row.estimate)) return <>–</>
  return <Amount value={row.estimate} half={(row.high - row.low) / 2} shown={shown} />
}

interface DifferenceProps {
  readonly results: Results
  readonly kept: Results
  /** Of the metric. */
  readonly name: string
  readonly shown: ShownUnit
}

/** This setting less the kept one, replication by replication: both have met the same customers. */
function Difference({ results, kept, name, shown }: DifferenceProps) {
  const others = new Map(kept.runs.map(({ replication, responses }) => [replication, responses[name]]))
  const pairs = results.runs
    .map(({ replication, responses }) => [responses[name], others.get(replication)] as const)
    .filter((pair): pair is readonly [number, number] => pair.every((value) => Number.isFinite(value)))
  if (pairs.length < 3) return <>–</>
  const { mean, halfWidth } = pairedDifference(
    pairs.map(([now]) => now),
    pairs.map(([, before]) => before),
    results.description.confidence,
  )
  return <Amount value={mean} half={halfWidth} shown={shown} isChange />
}
