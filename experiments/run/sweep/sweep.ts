import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { isOfPolicy } from '../../../models/framework/model/policy/policy.ts'
import { list } from '../../../analysis/words.ts'
import { outdatedFiles } from '../../../analysis/outdated-files.ts'
import { hashOfText, hasText } from '../../../analysis/own-files.ts'
import { deleteFilesOfStudy, papersWith } from '../../../analysis/paper/paper-folder.ts'
import { checkFolder, hashOfSummary } from '../../../analysis/write-guard.ts'
import { writeOrDelete } from '../../../analysis/atomic-file.ts'
import { chartMetrics } from '../../../analysis/chart/check-chart.ts'
import { saveMeasurements } from '../../../analysis/csv/files/saved-measurements.ts'
import { type FormulaRow, formulasText } from '../../../analysis/csv/formulas-text.ts'
import { distributionsText } from '../../../analysis/csv/distributions.ts'
import { estimatesText } from '../../../analysis/csv/estimates-text.ts'
import { runsText } from '../../../analysis/csv/runs-text.ts'
import { seriesText } from '../../../analysis/csv/series.ts'
import { levelsText, summaryText } from '../../../analysis/csv/summary-text.ts'
import { type TheoryRow, theoryText } from '../../../analysis/csv/theory.ts'
import { type Estimate, estimateMetric } from '../../../analysis/estimate.ts'
import { formatPoint } from '../../../analysis/format.ts'
import { stateOf } from '../../../analysis/state.ts'
import { buildManifest, type CodeState, codeState, writeManifest } from '../../../analysis/manifest.ts'
import type { MetricDescription, RunRecord, StudyDescription } from '../../../analysis/record.ts'
import { median } from '../../../analysis/statistics/sample-quantile.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { packageRoot, packageVersion } from '../../../models/framework/package-root.ts'
import { privateInputsOf, requireInputs } from '../store/private-inputs.ts'
import { chosenControls } from '../../study/run-settings/controls.ts'
import { formulaRows, formulasAt, spread } from '../../study/design/formulas.ts'
import { hasFormulas } from '../../study/design/has-formulas.ts'
import { countRuns, planSettings, pointsOf } from '../../study/design/plan.ts'
import { theoryValues } from '../../study/design/theory.ts'
import { pointsByDoubt } from '../../study/doubts.ts'
import type { PlannedStudy } from '../../study/planned.ts'
import type { Study } from '../../study/study.ts'
import type { Executor } from '../executor/executor.ts'
import { codeWarnings } from '../executor/executor.ts'
import { unseededIn } from '../executor/unseeded.ts'
import { writeAllocation } from '../precision/files/allocation.ts'
import { bestFile } from '../precision/files/best-table.ts'
import { withExtension } from '../precision/files/extend.ts'
import type { AllocatedStudy } from '../precision/sampler.ts'
import { buildId } from '../../inputs/build-id.ts'
import { runCode } from '../store/code-hash.ts'
import { idRuleOf } from '../store/id-rule.ts'
import { saveInputs } from '../store/input-files.ts'
import { Journal } from '../store/journal.ts'
import { keepPreviousTables } from '../store/previous-tables.ts'
import type { Shard } from '../store/shard.ts'
import { withStoredIds } from '../store/stored-ids.ts'
import { checkRoom } from './check-room.ts'
import { distributionsOf, type Findings, theoryInSteps } from './findings.ts'
import { measuredOfSweep } from './measured-of-sweep.ts'
import { many } from '../../../analysis/words.ts'
import { overloadedLinks } from '../../../analysis/overloaded-links.ts'
import { type OverloadedPart, overloadedParts } from './overloaded-parts.ts'
import { runStudy, type StudyOptions, type StudyRuns } from './run-study.ts'
import { lookForOtherCode } from './runs-of-other-code.ts'
import { updatePaper } from './update-paper.ts'
import { saveNetworks } from './save-networks.ts'
import { lengthAdvice } from '../../../analysis/longer-runs.ts'
import { untestedWarnings } from '../precision/unsettled.ts'
import { hasLevels } from '../../../analysis/chart/by-key.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { contradictsLoad } from '../../../models/framework/model/laws.ts'

export interface SweepOptions extends Omit<StudyOptions, 'store' | 'onRun' | 'look' | 'theory' | 'curves'> {
  /** Results folder; made when it does not exist. */
  readonly out: string
  readonly executor: Executor
  /** The command line, for the manifest. */
  readonly command: string
  /** Delete what the folder holds instead of going on from there. */
  readonly fresh?: boolean | undefined
  /** Other results folders whose runs are used where they are the same. */
  readonly reuse?: readonly string[] | undefined
  /** Use saved runs of other code too, once a sample of them has been done again and has given the same results. */
  readonly sameCode?: boolean | undefined
  /** @internal The folder of a paper that the caller draws itself, after all its studies. */
  readonly paper?: string | undefined
}

export interface SweepResult extends Omit<StudyRuns, 'allocation'> {
  readonly out: string
  readonly description: StudyDescription
  readonly points: number
  /** Runs that are saved and did not fail. */
  readonly saved: number
  /** Present if only one shard was run. */
  readonly shard?: Shard
  /** False after a stop or a shard. Any tables and charts are then from an earlier command. */
  readonly complete: boolean
  /** Whether the user has stopped it. */
  readonly isStopped?: boolean | undefined
  /** Rows of summary.csv; empty when the sweep was stopped. */
  readonly summary: readonly SummaryRow[]
  /** The overloaded parts of a system; empty when the sweep was stopped. */
  readonly overloaded: readonly OverloadedPart[]
  /** Warnings about irreproducible results and misleading charts. */
  readonly warnings: readonly string[]
  /** For a study with variants: the result of each, in their order. After a stop, the later ones are missing. */
  readonly each?: readonly SweepResult[]
  /** Whether there is a formulas.csv. */
  readonly hasFormulas?: boolean
  /** Whether the tables that this sweep replaced were kept. */
  readonly keptPrevious?: boolean
  /** Why the runs are too short, or else what would give narrower intervals from them; absent if nothing is known. */
  readonly hint?: string | undefined
  /** @internal The same, if it is about the length of the runs. */
  readonly advice?: string | undefined
}

/** The commit of the code that this process has loaded. Git is asked once, since that takes longer than a small sweep. */
let loadedCode: CodeState | undefined

/**
 * Does the runs of a study that its results folder does not hold yet, saving each as soon as it is finished; then
 * writes runs.csv, summary.csv, estimates.csv, manifest.json and the charts. Tables that change are kept.
 * @throws when the folder cannot be used
 */
export async function sweep(asked: AllocatedStudy, options: SweepOptions): Promise<SweepResult> {
  const { out, fresh = false, shard, reuse = [], merging = false } = options
  const stored = withStoredIds(withDoubts(asked), fresh ? undefined : out, reuse)
  const study = fresh ? stored : withExtension(stored, out)
  const { description } = study
  countRuns(description, study.points)
  const points = pointsOf(study)
  // Before the folder is touched: a closed form with a mistake should show at once.
  const theory = theoryValues(study.model, points, description.control)
  const measured = await measuredOfSweep(study, out)
  for (const note of measured.notes) options.notice?.(note)
  checkRoom(study, out)
  if (!merging) requireInputs(privateInputsOf(study.points.slice(0, 1), study.model.program))
  const identity = { study: study.name, model: description.model, set: description.set, real: description.real }
  // Merging accepts runs from any code.
  const code = merging ? undefined : runCode(planSettings(study))
  const earlierSummary = hashOfSummary(out)
  const journal = Journal.open(out, identity, { fresh, shard, reuse, ids: idRuleOf(study), code })
  // Real runs are paced by this thread, which therefore must not block.
  const computesAhead = description.charts.length > 0 && shard === undefined && !description.real
  const ended = new AbortController()
  // The runs decide which levels a metric has.
  const curves = computesAhead && !hasLevels(description) ? prepareCurves(study, ended.signal) : undefined
  try {
    // Save the input files now, so that the runs of a stopped sweep can be repeated too. A folder with finished results
    // keeps its input files until new results replace them.
    if (!existsSync(join(out, 'manifest.json'))) saveInputs(out, study.model, points)
    // A merge repeats no run.
    // The runs of a policy have its metrics, since an edit gives them new ids; other runs need none of them.
    const metrics = merging ? [] : description.metrics.filter(({ name, of }) => !isOfPolicy(study.model, of ?? name))
    const look = lookForOtherCode(journal, { ...options, metrics })
    const given = { ...options, store: journal, look, theory, curves }
    const { findings, allocation = {}, ...runs } = await runStudy(study, given)
    journal.saveMoved(findings?.runs ?? [])
    journal.sync()
    const counts = { points: points.length, ...runs, saved: runs.total - runs.missing - runs.failures.length }
    if (findings === undefined) {
      const nothing = { complete: false, isStopped: options.signal?.aborted, summary: [], overloaded: [], warnings: [] }
      return { out, description, ...counts, ...nothing, ...(shard && { shard }) }
    }
    if (study.rules.budget !== undefined || study.allocate !== undefined) writeAllocation(out, allocation)
    else if (study.allocation === undefined) writeAllocation(out, undefined)
    const codeHash = commonCodeHash(journal, findings.runs, out)
    const { description: settled, summary } = findings
    const texts = { runs: runsText(settled, findings.runs), summary: summaryText(settled, summary) }
    const keptPrevious = keepPreviousTables(out, texts)
    saveInputs(out, study.model, findings.runs)
    saveMeasurements(out, findings.description, measured.points)
    saveNetworks(out, findings, [study])
    const formulas = formulaRows({ ...study, description: settled }, points)
    const warnings = [
      ...untestedWarnings({ ...study, description: settled }, findings.runs),
      ...[unseededIn, codeWarnings, lateWarnings, partWarnings].flatMap((warningsOf) => [...warningsOf(findings.runs)]),
      ...riskWarnings(findings),
      ...lawWarning(findings),
      ...(await writeResults(findings, texts, formulas, codeHash, { ...options, earlierSummary }).catch(
        afterFailures(runs.failures),
      )),
    ]
    const advice = lengthAdvice(settled, summary, findings.runs, !study.rules.grows)
    const hint = advice ?? controlHint(study, findings)
    const extras = { findings, keptPrevious, hasFormulas: formulas.length > 0, hint, advice }
    const isStopped = options.signal?.aborted
    const overloaded =
      study.model.system === undefined
        ? overloadedLinks(settled.factors, findings.runs).map(({ link, ...seen }) => ({
            part: 'network',
            causes: [link],
            ...seen,
          }))
        : overloadedParts(findings.runs)
    return { out, description: settled, ...counts, complete: true, isStopped, summary, overloaded, warnings, ...extras }
  } finally {
    ended.abort()
    journal.close()
  }
}

/** In its description, the doubts about a study reach the manifest and the captions of the charts. */
function withDoubts(study: AllocatedStudy): AllocatedStudy {
  const found = pointsByDoubt(study)
  if (found.size === 0) return study
  const doubtedPoints = Object.fromEntries([...found].filter(([, ids]) => ids.length < study.points.length))
  return { ...study, description: { ...study.description, doubts: [...found.keys()], doubtedPoints } }
}

/** Computes the rows of `theory.csv` while the workers are busy. After an error they are computed again, which reports it. */
async function prepareCurves(study: Study, signal: AbortSignal): Promise<TheoryRow[] | undefined> {
  const steps: TheoryRow[][] = []
  try {
    await setImmediate(undefined, { signal })
    for (const rows of theoryInSteps(study.model, study.description, pointsOf(study)))
      steps.push(await setImmediate(rows, { signal }))
    return steps.flat()
  } catch {
    return undefined
  }
}

/** @throws when runs of several versions of the code would be mixed */
function commonCodeHash(journal: Journal, records: readonly RunRecord[], out: string): string | undefined {
  const [code, ...others] = journal.codesOf(records.map(({ id }) => id))
  if (others.length === 0) return code
  throw new Error(
    `The runs of ${out} and its shards were produced by ${others.length + 1} versions of the code, which may give ` +
      'different results. Run meanwhile sweep to repeat the outdated ones, or add --same-code to reuse them.',
  )
}

export interface WriteOptions extends Pick<SweepOptions, 'out' | 'command' | 'automatic' | 'signal' | 'paper'> {
  /** The `hashOfSummary` of the folder before the sweep, since `fresh` deletes that file. */
  readonly earlierSummary: string
}

/**
 * Writes the tables, the manifest and the charts, and updates the papers that have the study.
 * @returns what the user should know of these files
 */
export async function writeResults(
  { description: study, runs, summary, theory, series }: Findings,
  texts: { readonly runs: string; readonly summary: string },
  formulas: readonly FormulaRow[],
  codeHash: string | undefined,
  { out, command, automatic, signal, paper, earlierSummary }: WriteOptions,
): Promise<string[]> {
  const counts = distributionsOf({ description: study, runs })
  // The summary is first: new runs beside an old summary, as a crash could leave them, would look like a further change.
  const tables = Object.entries({
    'summary.csv': texts.summary,
    'runs.csv': texts.runs,
    'estimates.csv': estimatesText(study, summary),
    'levels.csv': hasLevels(study) ? levelsText(study, summary) : undefined,
    'theory.csv': theory.length > 0 ? theoryText(study, theory) : undefined,
    'formulas.csv': formulas.length > 0 ? formulasText(study, formulas) : undefined,
    'series.csv': series && seriesText(study, series),
    'distributions.csv': counts.length > 0 ? distributionsText(study, counts) : undefined,
  })
  const differing = tables.flatMap(([name, text]) => (text !== undefined && hasText(join(out, name), text) ? [] : name))
  checkFolder(out, differing)
  const isChanged = hashOfText(texts.summary) !== earlierSummary
  const papers = papersWith(out).map((folder) => ({
    folder,
    deleted: isChanged ? deleteFilesOfStudy(folder, out) : [],
  }))
  // `pack` has measured how long the earlier runs take.
  if (isChanged) writeOrDelete(join(out, 'cost.json'), undefined)
  for (const [name, text] of tables) writeOrDelete(join(out, name), text)
  // `meanwhile best` writes this file after the sweep.
  writeOrDelete(join(out, bestFile), undefined)
  writeManifest(
    out,
    buildManifest({
      command,
      version: packageVersion(),
      study,
      records: runs,
      code: { ...(loadedCode ??= codeState(packageRoot)), ...(codeHash !== undefined && { hash: codeHash }) },
    }),
  )
  const doubts = outdatedWarnings(out)
  for (const { folder, deleted } of papers)
    for (const warning of await updatePaper(folder, deleted, paper, signal)) doubts.push(warning)
  if (study.charts.length === 0) return doubts
  const { drawCharts } = await import('../../../analysis/chart/files/draw-charts.ts')
  const drawn = await drawCharts(out, { build: buildId(), onlySvg: automatic !== undefined, signal })
  return [...doubts, ...drawn.flatMap(({ warnings }) => warnings)]
}

function outdatedWarnings(out: string): string[] {
  const places = [...new Set(outdatedFiles(out).map((path) => path.replace(/^(charts\/[^/.]+).*/, '$1')))]
  const text = `${out} still has ${list(places)} of the earlier results. Repeat chart, export or report, or delete them.`
  return places.length === 0 ? [] : [text]
}

/** Warnings about the settings, the first run in which requests hang, and a declared load that does not hold. */
function partWarnings(runs: readonly RunRecord[]): Set<string> {
  const textsOf = (...wanted: readonly string[]): string[] =>
    runs.flatMap(({ remarks = [] }) => remarks.flatMap(({ kind, text }) => (wanted.includes(kind) ? text : [])))
  // The flags that these cause do not say what to do.
  const ofNetwork = ['network.level', 'network.transport', 'network.faults'].flatMap(
    (key) => runs.flatMap(({ remarks = [] }) => remarks).findLast(({ subject }) => subject === key)?.text ?? [],
  )
  const ofSettings = textsOf('ineffective', 'unrealistic', 'misleading')
  const ofLoad = runs.flatMap(({ remarks = [] }) => remarks).find(contradictsLoad)?.text ?? []
  return new Set([ofSettings, textsOf('hanging').slice(0, 1), ofLoad, ofNetwork].flat())
}

/** The first broken law that makes estimates invalid. */
function lawWarning({ runs, summary }: Findings): string[] {
  const invalid = new Set(summary.filter((row) => stateOf(row) === 'invalid').map(({ point }) => point))
  const remarks = runs.flatMap(({ point, remarks: own = [] }) => (invalid.has(point) ? own : []))
  const broken = remarks.find(
    (one) => one.kind === 'law' && !contradictsLoad(one) && !one.subject.startsWith('network.'),
  )
  return broken === undefined ? [] : [broken.text]
}

/** One warning for each risk. It names the first design point that runs the risk, unless all do. */
function riskWarnings({ description: { factors }, runs }: Findings): string[] {
  const points = new Set(runs.map(({ point }) => point)).size
  const risks = runs.flatMap((run) =>
    (run.remarks ?? []).flatMap(({ kind, text }) => (kind === 'risk' ? { run, text } : [])),
  )
  return Array.from(
    Map.groupBy(risks, ({ text }) => text),
    ([text, found]) => {
      const others = new Set(found.map(({ run }) => run.point)).size - 1
      if (others === points - 1) return text
      const { parameters } = found[0]!.run
      const first = formatPoint(Object.fromEntries(factors.map(({ name }) => [name, parameters[name] ?? ''])), factors)
      return `At ${first}${others > 0 ? ` and ${many(others, 'more design point')}` : ''}: ${text}`
    },
  )
}

/** One warning for all real runs in which the parts fell behind. */
function lateWarnings(runs: readonly RunRecord[]): string[] {
  const late = runs.flatMap(({ id, remarks = [] }) =>
    remarks.flatMap(({ kind, text }) => (kind === 'late' ? [{ id, text }] : [])),
  )
  const [first] = late
  return first === undefined
    ? []
    : [`${first.text} (Run ${first.id}; seen in ${late.length} of ${runs.length}. --fresh measures all again.)`]
}

/**
 * Thresholds for recommending control variates. With ten runs, a useless control shows this gain in 2 % of the studies;
 * with more runs, in fewer.
 */
const least = { gain: 1.5, runs: 10 }

/** Relative half-width below which nobody misses more runs. */
const narrow = 0.02

/**
 * A sentence that recommends `control: auto`, if the runs of a system show that it narrows the interval of a mean that is drawn, or of
 * a mean latency, which has no exact formula.
 */
export function controlHint(study: PlannedStudy, { description, runs }: Findings): string | undefined {
  const { control, pairs, real, metrics, charts, replicationRule, confidence } = description
  if (!hasFormulas(study.model) || (control ?? pairs ?? real ?? description.terminating) !== undefined) return undefined
  const ofPoint = Map.groupBy(
    runs.filter(({ stop }) => stop !== 'error'),
    ({ point }) => point,
  )
  const points = spread(pointsOf(study), 20).filter(({ id }) => (ofPoint.get(id)?.length ?? 0) >= least.runs)
  if (points.length === 0) return undefined
  const names = chosenControls(study, study.points, study.rules.replications)
  const solved = points.map(({ id, parameters }) => {
    const { values } = formulasAt(study, parameters)!
    const controls = names.flatMap((name) => (values[name]?.isControl ? { name, expected: values[name].value } : []))
    return { id, values, controls }
  })
  const gainOf = (metric: MetricDescription): number => {
    const gains = solved.flatMap(({ id, values, controls }) => {
      const plain = estimateMetric(metric, ofPoint.get(id)!, confidence)
      const isWanted = replicationRule !== undefined || width(plain) > 2 * narrow * Math.abs(plain.estimate)
      if (!isWanted || values[metric.name]?.isExact === true) return []
      const ratio = width(plain) / width(estimateMetric(metric, ofPoint.get(id)!, confidence, { controls }))
      return Number.isFinite(ratio) ? [ratio * ratio] : []
    })
    return gains.length === 0 ? 1 : median(gains)
  }
  const wanted = [...charts.flatMap(chartMetrics), ...Object.keys(replicationRule?.until ?? {})]
  const best = metrics
    .filter(({ name }) => (wanted.length > 0 ? wanted.includes(name) : name.endsWith('.meanLatency')))
    .map((metric) => ({ name: metric.name, gain: gainOf(metric) }))
    .find(({ gain }) => gain >= least.gain)
  if (best === undefined) return undefined
  return `With "control: auto" under "run", these runs estimate ${best.name} as precisely as ${toDigits(best.gain, 2)} times as many.`
}

const width = ({ low, high }: Estimate): number => high - low

const noExecutor: Executor = {
  async *execute() {},
}

/**
 * Writes the tables and charts of a study from the runs that its shards have saved. No run is done: the result is not
 * complete when some are missing.
 * @throws when two shards contradict each other, or the folder cannot be used
 */
export async function mergeParts(
  study: Study,
  options: Omit<SweepOptions, 'executor' | 'shard' | 'fresh' | 'signal' | 'merging'>,
): Promise<SweepResult> {
  return await sweep(study, { ...options, executor: noExecutor, merging: true })
}

/** A chart may fail for lack of data. The error of the runs is then the cause, and comes first. */
const afterFailures =
  (failures: readonly { readonly error?: string }[]) =>
  (error: Error): never => {
    if (failures.length > 0)
      error.message = `${many(failures.length, 'run')} failed. The first: ${failures[0]!.error}\n${error.message}`
    throw error
  }
