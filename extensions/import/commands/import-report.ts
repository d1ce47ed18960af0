import { getHeapStatistics } from 'node:v8'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { reserveOutput } from '../../../analysis/write-guard.ts'
import { commandLine } from '../../../analysis/command-line.ts'
import { many } from '../../../analysis/words.ts'
import { parseJoin } from '../cluster/join.ts'
import { loadCpuUsage, loadManifests } from '../cluster/load-cluster.ts'
import { loadSpans } from '../../../experiments/inputs/measurements/files/load-spans.ts'
import { visible } from '../../../experiments/inputs/measurements/measured-load.ts'
import type { Evidence } from '../traces/draft.ts'
import { type Comparison, errorChart, type PercentileError, tolerances } from '../traces/errors.ts'
import { type ImportResult, importTraces } from '../traces/import.ts'
import { parseStudy } from '../../../experiments/study/files/load-study.ts'
import { capacityTexts, unseenLimits } from '../../../experiments/study/imported.ts'
import { parseQuantity, roundedQuantity } from '../../../models/framework/values/quantity.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import { right, table } from '../../../cli/terminal/table.ts'
import { exitCodes, note, print } from '../../../cli/terminal/terminal.ts'
import { percent, roundedPercent, toDigits } from '../../../models/framework/values/numbers.ts'

export interface ImportOptions {
  readonly cpu?: readonly string[]
  readonly cpuUnit?: string
  readonly manifests?: readonly string[]
  readonly join?: readonly string[]
  readonly sampling?: string
  readonly rate?: string
  readonly out: string
  readonly chart?: boolean
  readonly json?: boolean
}

const bytesPerSpan = 250

/** `meanwhile import`: writes a study from traces, and prints its errors and its capacity. */
export async function importAndReport(traces: readonly string[], options: ImportOptions): Promise<void> {
  const { out } = options
  if (!/\.ya?ml$/i.test(out)) throw new Error(`--out ${out}: expected the name of a study file, such as shop.yaml.`)
  const chartFile = out.replace(/\.\w+$/, '-errors.svg')
  for (const file of options.chart === false ? [out] : [out, chartFile]) reserveOutput(file)
  const evidence = evidenceOf(options)
  const spans = loadSpans(traces)
  const most = Math.floor(getHeapStatistics().heap_size_limit / bytesPerSpan)
  if (spans.count > most)
    throw new Error(
      `The traces have ${spans.count} spans, and the memory holds ${most}. Export a shorter time; a million are plenty.`,
    )
  const { text, ...result } = await importTraces(
    spans,
    (draft) => parseStudy({ name: 'imported', file: out }, draft),
    evidence,
  )
  const { comparisons, notes, fit } = result
  writeWholeFile(out, text)
  print(
    options.json === true
      ? JSON.stringify(result, (key, value: unknown) => (key === 'curves' ? undefined : value), 2)
      : reportText(result),
  )
  if (notes.length > 0) note(`\n${notes.join('\n')}`)
  if (fit !== 'fits') process.exitCode = exitCodes.incomplete
  const chart = options.chart !== false && comparisons.length > 0 && chartFile
  if (chart !== false) writeWholeFile(chart, await errorChart(shownOf(comparisons)))
  const objective = `users.p99Latency <= ${roundedQuantity(2 * (comparisons[0]?.p99.simulated || 0.5), 's', 1)}`
  note(
    `\nWrote ${out}${chart === false ? '' : ` and ${chart}`}. Next:\n  ${commandLine(['meanwhile', 'plan', out, '--load', '2x', '--until', objective])}`,
  )
}

function evidenceOf({ cpu, cpuUnit, manifests, join = [], sampling, rate }: ImportOptions): Evidence {
  if (sampling !== undefined && rate !== undefined)
    throw new Error('Give --sampling or --rate, not both: one follows from the other.')
  if (cpuUnit !== undefined && cpu === undefined) throw new Error('--cpu-unit needs --cpu.')
  if (join.length > 0 && (cpu ?? manifests) === undefined) throw new Error('--join needs --cpu or --manifests.')
  const joins = new Map(join.map(parseJoin))
  if (joins.size < join.length) throw new Error('--join names a service twice; give one workload for each.')
  const read = (
    flag: string,
    given: string | undefined,
    unit: string,
    most: number,
    expected: string,
  ): number | undefined => {
    const value = given === undefined ? undefined : caught(ValueProblem, () => parseQuantity(given, unit))
    if (value === undefined || (typeof value === 'number' && value > 0 && value <= most)) return value
    throw new Error(`${flag} ${given}: expected ${expected}.`)
  }
  return {
    sampling: read('--sampling', sampling, '1', 1, 'a share above 0 and up to 100%, such as 10%'),
    rate: read('--rate', rate, '1/s', Infinity, 'a rate above 0, such as 200/s'),
    joins,
    cluster(services) {
      const stated = manifests && loadManifests(manifests, services)
      const usage = cpu && loadCpuUsage(cpu, services, { manifests: stated, unit: cpuUnit })
      for (const { name, given } of services)
        if (given?.workload && !stated?.joins.has(name) && !usage?.joins.has(name))
          throw new Error(`--join ${name}: the files have no workload ${given.workload}. Check its name.`)
      return { manifests: stated, cpu: usage }
    },
  }
}

const mostRows = 25
const marks = { fits: ' ', undecided: '?', 'does not fit': '!' }
const verdicts = {
  fits: 'The model fits the traces that were set aside.',
  undecided: 'It is undecided whether the model fits: too few traces were set aside. Several thousand would decide it.',
  'does not fit': 'The model does not fit the traces that were set aside.',
}
const noCause = 'The rows marked ! show where.'

/** The first rows, and all that do not fit. */
const shownOf = (all: readonly Comparison[]): Comparison[] =>
  all.filter(({ p50, p99 }, i) => i < mostRows || [p50.fit, p99.fit].includes('does not fit'))

const rounded = (value: number): string => String(toDigits(value, 3))
const cellsOf = ({ recorded, simulated, error, fit }: PercentileError): string[] => [
  rounded(1000 * recorded),
  rounded(1000 * simulated),
  `${Number.isFinite(error) ? `${error >= 0.005 ? '+' : ''}${roundedPercent(error)}` : '-'} ${marks[fit]}`,
]

function reportText(result: Omit<ImportResult, 'text'>): string {
  const { fit, cause, comparisons, requests, rate, limits, unmeasured, joins, names } = result
  const label = (name: string): string => (Object.hasOwn(names, name) ? `${name} (${visible(names[name]!)})` : name)
  const joined = table(
    ['Service', 'CPU usage of', 'Manifests of'],
    joins.map(({ part, cpu = '-', manifests = '-' }) => [label(part), visible(cpu), visible(manifests)]),
  )
  const shown = shownOf(comparisons)
  const errors = table(
    ['Latency, ms', ...['Set aside', 'p50', 'Model', 'Error  ', 'p99', 'Model', 'Error  '].map(right)],
    shown.map(({ name, share, calls, p50, p99 }, i) => [
      i > 0 && share > 0 ? `  ${label(name)}` : label(name),
      String(calls),
      ...cellsOf(p50),
      ...cellsOf(p99),
    ]),
  )
  const legend = `! is off by more than ${percent(tolerances.p50, 6)} (p50) or ${percent(tolerances.p99, 6)} (p99); ? is too, but may be so by chance.`
  const rest =
    shown.length < comparisons.length ? ` --json has ${many(comparisons.length - shown.length, 'more endpoint')}.` : ''
  const saturation = table(
    ['Saturates first', 'Limit', right('Copies'), right('At this load'), right('Requests/s')],
    limits
      .slice(0, 5)
      .map(({ part, parameter, copies, fullAt }) => [
        label(part),
        parameter,
        `${copies}`,
        `${rounded(fullAt)}x`,
        rounded(fullAt * rate),
      ]),
  )
  return [
    `${verdicts[fit]}${fit === 'does not fit' ? ` ${cause ?? noCause}` : ''}\nRead ${many(requests, 'request')}; the users send ${roundedQuantity(rate, '1/s')}.`,
    shown.length > 0 && `${errors}\n${legend}${rest}`,
    joins.some(({ cpu, manifests }) => cpu ?? manifests) &&
      `${joined}\nTo correct one: --join SERVICE=NAMESPACE/WORKLOAD:CONTAINER`,
    limits.length > 0 && `${saturation}\n${unseenLimits}`,
    capacityTexts(Object.fromEntries(Object.entries(unmeasured).map(([part, what]) => [label(part), what]))).join('\n'),
  ]
    .filter(Boolean)
    .join('\n\n')
}
