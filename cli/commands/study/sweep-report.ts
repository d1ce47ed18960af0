import { join } from 'node:path'
import { commandLine, replayText, settingWords } from '../../../analysis/command-line.ts'
import { formatLevel, formatValue } from '../../../analysis/format.ts'
import { previousFolder } from '../../../analysis/manifest.ts'
import { many } from '../../../analysis/words.ts'
import { gainsOf } from '../../../analysis/summary.ts'
import { lintSummary } from '../../../experiments/checks/lint/lint.ts'
import type { SweepResult } from '../../../experiments/run/sweep/sweep.ts'
import { pilotReplications } from '../../../experiments/run/precision/pilot-runs.ts'
import type { Shard } from '../../../experiments/run/store/shard.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { exitCodes, note, print, stop, warn } from '../../terminal/terminal.ts'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import type { RunRow } from '../../../analysis/csv/run-row.ts'
import { readRuns } from '../../../analysis/csv/files/read-tables.ts'
import { effectTable } from '../../../experiments/run/sweep/effects.ts'
import { right, table } from '../../terminal/table.ts'
import { answerOfSweep } from './estimates-table.ts'
import type { ResolvedStudy } from '../../../experiments/study/resolved.ts'
import { ofVariant } from '../../../experiments/study/variants/overlay.ts'
import { valueForm } from '../../../models/framework/parameters/data/input-texts.ts'
import { mayHaveNodes } from '../../../models/framework/network/stated.ts'
import { chartedMetrics, hasLevels } from '../../../analysis/chart/by-key.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import { completedChart } from '../../../experiments/study/charts/automatic.ts'
import { savedStudyIn } from '../../../experiments/study/files/saved-study.ts'
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { windowWords } from '../../terminal/window.ts'
import { mainMetricsOf } from '../../../experiments/study/main-metrics.ts'
import { csvText } from '../../../analysis/csv/csv-text.ts'

/** More failed runs than this are counted, not listed. */
const listedFailures = 5

/** Reports the outcome of a sweep, writes the effects that its design was made for, and sets the exit code. */
export function reportSweep(result: SweepResult, asked: ResolvedStudy, hasAutomaticCharts = false): void {
  result.description.doubts?.forEach(warn)
  printResult(result, hasAutomaticCharts)
  reportReplay(result, asked)
  if (!result.complete || result.isStopped) return
  // The ids of its points may be those of earlier results.
  const study = { ...asked, description: result.description }
  const { each = [result] } = result
  const parts = each.map((own, i) => ({ own, one: { ...asked.variants[i]!.study, description: own.description } }))
  for (const { own, one } of parts) reportEffects(one, own.out)
  let runs: readonly RunRow[] | undefined
  const runsOfSweep = (): readonly RunRow[] => (runs ??= readRuns(join(result.out, 'runs.csv'), result.description))
  let advice: string | undefined
  for (const { own, one } of parts) {
    const found = lintSummary(one, own.out, own.summary, own.overloaded).map(({ text }) => text)
    for (const text of [...(own === result ? [] : own.warnings), ...found]) warn(ofVariant(one, text))
    if (own.hint === undefined) continue
    // The first advice on the run length is the next step, which ends the answer.
    if (advice === undefined && own.advice !== undefined) advice = ofVariant(one, own.advice)
    else note(ofVariant(one, own.hint))
  }
  print(`\n${answerOfSweep(study, result.summary, result.out, runsOfSweep, advice)}`)
  suggestChart(study.description, result.out)
}

/** A study without charts ends with the command that draws its first metric. */
function suggestChart(study: StudyDescription, out: string): void {
  const y = mainMetricsOf(study).slice(0, 1)
  if (study.charts.length > 0 || y.length === 0 || study.factors.every(({ levels }) => levels.length < 2)) return
  const { x, by = [] } = completedChart(study, { y })
  const options = ['--x', x, '--y', ...y, ...(by.length > 0 ? ['--by', ...[by].flat()] : [])]
  print(`\nTo draw it: ${commandLine(['meanwhile', 'chart', out, ...options])}`)
}

/** Says how to repeat the first run of a protocol that has failed. */
function reportReplay(result: SweepResult, asked: ResolvedStudy): void {
  const { each = [result] } = result
  const i = each.findIndex(({ failures }) => failures.length > 0)
  const { study, name } = asked.variants[i] ?? {}
  if (study === undefined || !mayHaveNodes(study.model)) return
  const { failures, description } = each[i]!
  const levels = description.factors.map(({ name: factor }) => {
    const value = failures[0]!.parameters[factor]!
    return [factor, study.model.parameters[factor]!.format(value).replace(valueForm, '$1')] as const
  })
  const given = Object.entries(description.set ?? {}).filter(([key]) => !key.startsWith('--'))
  const set = settingWords({ ...Object.fromEntries([...given, ...levels]), ...(name && { variant: name }) })
  note(replayText([study.file, ...set], description.seed, failures[0]!))
}

/** The results of a scenario depend on its window. */
function printScenarioWindows({ description, findings }: SweepResult): void {
  const { terminating, windows = {} } = description
  if (!terminating) return
  const others = Object.values(windows).map(({ horizon }) => horizon)
  const [least, most] = [smallest, largest].map((of) => formatLevel(of([description.horizon, ...others]), 's'))
  const differ = least === most ? '' : `; by design point, the horizon is ${least} to ${most}`
  print(`Measured ${windowWords(description, findings?.runs ?? [])}${differ}`)
}

function printResult(result: SweepResult, hasAutomaticCharts: boolean): void {
  if (result.shard !== undefined && result.left === 0) return reportShard(result, result.shard)
  const { out, description, points, total, reused, saved, complete } = result
  if (!complete) return stop(`${saved} of ${total} runs saved in ${out}; run the same command to resume.`)
  if (result.isStopped) return stop(`The runs and tables are saved in ${out}; run the same command to draw the charts.`)
  const earlier = reused === 0 ? '' : ` (${reused} were there already)`
  const { replications, warmUp, warmUpRule } = description
  const made = points * replications === total ? ` x ${many(replications, 'replication')} =` : ','
  print(
    `${description.name}: ${many(points, 'design point')}${made} ${many(total, description.real ? 'real run' : 'run')}${earlier}`,
  )
  if (warmUpRule?.rule === 'mser-5')
    print(`Warm-up: ${warmUp} s, found by MSER-5 in ${points * pilotReplications} pilot runs`)
  printScenarioWindows(result)
  const isSystem = description.parts !== undefined
  if (isSystem && description.control !== undefined) print(`Control variates: ${description.control.join(', ')}`)
  const all = [...gainsOf(result.summary)]
  // A system has dozens of metrics.
  const drawn = chartedMetrics(description)
  const main = all.filter(([metric]) => drawn.includes(metric) || metric.endsWith('.meanLatency'))
  const gains = (isSystem && all.length > 4 && main.length > 0 ? main : all).map(
    ([metric, gain]) => `${metric} ${gain}`,
  )
  if (gains.length > 0) print(`Variance reduction factor (median of the design points): ${gains.join(', ')}`)
  const formulas = result.hasFormulas === true ? 'formulas.csv,' : ''
  const levels = hasLevels(description) ? 'levels.csv,' : ''
  print(`Results: ${out}/{runs.csv,summary.csv,estimates.csv,${levels}${formulas}manifest.json}`)
  const studyFile = savedStudyIn(out, description.name)
  if (studyFile !== undefined) print(`Study:   ${studyFile}`)
  for (const { id, kind } of description.charts)
    print(
      kind === 'table'
        ? `Table:   ${out}/charts/${id}.{tex,md,csv,txt}`
        : `Chart:   ${out}/charts/${id}.{svg,${hasAutomaticCharts ? '' : `pdf,png,${kind === 'map' ? '' : 'vl.json,'}csv,tex,`}txt}`,
    )
  if (hasAutomaticCharts && description.charts.length > 0)
    print(`For a paper: ${commandLine(['meanwhile', 'chart', out, '--format', 'pdf'])}`)
  for (const { id } of description.figures ?? []) print(`Figure:  ${out}/charts/${id}.{svg,pdf,png,tex,txt}`)
  reportPrevious(result)
  result.warnings.forEach(warn)
  reportFailures(result)
}

/** Says where the tables are that a sweep has replaced. */
export function reportPrevious({ out, keptPrevious }: SweepResult): void {
  if (keptPrevious !== true) return
  print(
    `The earlier tables are in ${out}/${previousFolder}. What changed: ${commandLine(['meanwhile', 'compare', out])}`,
  )
}

function reportShard(result: SweepResult, { index, count }: Shard): void {
  const { out, description, missing } = result
  print(`${description.name}: shard ${index} of ${count} is done; results so far: ${out}`)
  if (missing > 0) print(`Runs still missing from other shards: ${missing}`)
  print(
    `When all shards are done: ${commandLine(['meanwhile', 'merge', savedStudyIn(out, description.name) ?? 'STUDY', '--out', out])}`,
  )
  reportFailures(result)
}

/** Lists failed runs on standard error, and sets the exit code where there are any. */
export function reportFailures({ failures, total, out }: SweepResult): void {
  if (failures.length === 0) return
  process.exitCode = exitCodes.incomplete
  warn(`${failures.length} of ${total} runs failed; the others are saved. The same command retries them.`)
  for (const { point, replication, error } of failures.slice(0, listedFailures)) {
    note(`  point ${point}, replication ${replication}: ${error}`)
  }
  if (failures.length > listedFailures)
    note(`  ... and ${failures.length - listedFailures} more, all in ${out}/manifest.json`)
  if (failures.some(({ soFar }) => soFar !== undefined))
    note(`  Partial metrics of aborted runs are under "soFar" in ${out}/manifest.json, not in the tables.`)
}

/** Writes and prints the effects of the factors, where the design of the study was made to find them. */
function reportEffects(study: Study, out: string): void {
  const { rows, twoLevel } = study.design
  if (rows === undefined && twoLevel === undefined) return
  const effects = effectTable(study, readRuns(join(out, 'runs.csv'), study.description))!
  writeWholeFile(join(out, 'effects.csv'), csvText(effects.header, effects.rows))
  print(`Effects: ${out}/effects.csv`)
  const cell = (value: unknown): string =>
    typeof value === 'number' ? (Number.isNaN(value) ? '' : formatValue(value)) : String(value)
  const columns = effects.header.map((heading, i) => (i > 2 ? right(heading) : heading))
  const cells = effects.rows.map((row) => row.map(cell))
  print(table(columns, cells))
  effects.notes.forEach(warn)
}
