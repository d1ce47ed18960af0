/**
 * Sweeps a resolved study. A plain study is swept straight into the results folder. Named variants are swept in turn,
 * each into a subfolder, and the results folder gets the joined tables and the charts. Its journal then holds no run:
 * it locks the folder, and says whose results these are.
 */
import { cpSync, existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { deleteFolder } from '../../../analysis/atomic-file.ts'
import { clashesIn, joinedPoint, joinedRows, variantsFolder } from '../../../analysis/variants.ts'
import { hashOfSummary } from '../../../analysis/write-guard.ts'
import { formulaRows } from '../../study/design/formulas.ts'
import { planSettings, pointsOf, specOf } from '../../study/design/plan.ts'
import { plainStudyOf, type ResolvedStudy, type StudyVariant } from '../../study/resolved.ts'
import { saveAllocation } from '../precision/files/allocation.ts'
import { eachAtOneDetail } from '../precision/one-detail.ts'
import type { AllocatedStudy } from '../precision/sampler.ts'
import { runCode } from '../store/code-hash.ts'
import { identityOf, Journal } from '../store/journal.ts'
import { checkRoom } from './check-room.ts'
import { withoutConstantCharts } from './automatic-charts.ts'
import type { Findings } from './findings.ts'
import { joinedFindings } from './joined-findings.ts'
import { mergeParts, type SweepOptions, type SweepResult, unwritten } from './sweep.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import { type WriteOptions, writeResults } from './write-results.ts'

type Variants = readonly StudyVariant<AllocatedStudy>[]

/** What differs between the sweeps of the variants of one study. */
type VariantPlace = Pick<SweepOptions, 'out' | 'reuse' | 'leastDetail'>

export interface VariantOptions extends Pick<
  SweepOptions,
  'out' | 'command' | 'fresh' | 'reuse' | 'shard' | 'automatic' | 'signal'
> {
  /** Sweeps one variant into its folder. */
  sweepVariant(variant: Variants[number], place: VariantPlace): Promise<SweepResult>
  /** Asked whenever all named variants are complete: whether their allocations want more replications now. */
  again?: ((findings: Findings) => boolean) | undefined
}

export interface StudyResult extends SweepResult {
  /** The result of each variant, with the warnings that the study does not have. After a stop, later ones are missing. */
  readonly variants: readonly SweepResult[]
}

/** @throws when the folder cannot be used */
export async function sweepVariants(
  study: ResolvedStudy<AllocatedStudy>,
  options: VariantOptions,
): Promise<StudyResult> {
  const { variants } = study
  const { out, reuse, fresh = false, shard } = options
  if (plainStudyOf(study) !== undefined) {
    const result = await options.sweepVariant(variants[0]!, { out, reuse })
    return { ...result, variants: [{ ...result, warnings: [] }] }
  }
  checkRoom(study, out)
  const writeOptions = { ...options, earlierSummary: hashOfSummary(out) }
  const journal = Journal.open(out, identityOf(study.description), { fresh, shard })
  try {
    if (fresh) for (const folder of savedVariants(out)) deleteFolder(folder)
    else if (shard === undefined) followRenames(variants, out)
    for (let executed = 0; ;) {
      const results = await sweepEach(variants, options)
      const counts = countsOf(study, results, out)
      executed += counts.total - counts.reused
      const isUnfinished = results.some(({ complete, isStopped }) => !complete || isStopped)
      if (isUnfinished) return { ...counts, ...(shard && { shard }) }
      const variantFindings = results.map((result) => result.findings!)
      const findings = joinedFindings(study, variantFindings)
      if (options.again?.(findings) === true) continue
      const written = await writeJoined(variants, withoutConstantCharts(findings, options.automatic), writeOptions)
      const reused = Math.max(0, counts.total - executed)
      return { ...counts, ...written, reused, isStopped: options.signal?.aborted }
    }
  } finally {
    journal.close()
  }
}

/** Writes the results of a study from the runs that its shards have saved in `out` and in the folders of `reuse`. */
export function mergeShards(
  study: ResolvedStudy,
  options: Pick<SweepOptions, 'out' | 'command'> & { readonly reuse: readonly string[] },
): Promise<StudyResult> {
  const sweepVariant: VariantOptions['sweepVariant'] = (variant, place) => {
    // A merge accepts any code, so a variant must see only its own runs: another variant may have the same ids.
    const reuse = options.reuse.map((folder) => join(folder, variant.folder))
    return mergeParts(variant.study, { ...options, ...place, reuse })
  }
  return sweepVariants(study, { ...options, sweepVariant })
}

function sweepEach(variants: Variants, { out, reuse = [], sweepVariant }: VariantOptions): Promise<SweepResult[]> {
  const studies = variants.map(({ study }) => study)
  return eachAtOneDetail(studies, (index, leastDetail) => {
    const variant = variants[index]!
    const reusable = reuse.flatMap((folder) => [folder, join(folder, variant.folder)])
    return sweepVariant(variant, { out: join(out, variant.folder), reuse: reusable, leastDetail })
  })
}

/** The result before anything is joined. A variant that has not begun counts with its planned runs. */
function countsOf({ description, variants }: ResolvedStudy, results: readonly SweepResult[], out: string): StudyResult {
  const sum = (key: 'points' | 'total' | 'reused' | 'missing' | 'left' | 'saved'): number =>
    results.reduce((total, result) => total + result[key], 0)
  const notBegun = variants
    .slice(results.length)
    .reduce((total, { study }) => total + study.points.length * study.description.replications, 0)
  return {
    ...unwritten,
    out,
    description,
    variants: results,
    points: sum('points'),
    total: sum('total') + notBegun,
    reused: sum('reused'),
    missing: sum('missing') + notBegun,
    left: sum('left') + notBegun,
    saved: sum('saved'),
    failures: results.flatMap(({ failures }, i) =>
      failures.map((run) => ({ ...run, point: joinedPoint(variants[i]!, run.point) })),
    ),
  }
}

async function writeJoined(
  variants: Variants,
  findings: Findings,
  options: WriteOptions,
): Promise<Partial<SweepResult>> {
  const { description, runs, summary } = findings
  const { out } = options
  const studies = variants.map(({ study }) => study)
  const described = description.variants!
  const allocation = Array.from(
    Map.groupBy(runs, ({ point }) => point),
    ([point, { length }]) => [point, length],
  )
  saveAllocation(out, studies, Object.fromEntries(allocation))
  const formulas = described.flatMap((variant, i) => {
    const study = { ...studies[i]!, description: variant.study }
    const rows = formulaRows(study, pointsOf(study)).map((row) => ({ ...row, point: joinedPoint(variant, row.point) }))
    return joinedRows(description, variant, rows)
  })
  const clashes = [...clashesIn(described).values()].map(
    (text) => `${text}, so the metric is only in the tables under ${join(out, variantsFolder)}.`,
  )
  const withCode = described.map((variant) => ({ ...variant, code: readManifest(join(out, variant.folder)).code.hash }))
  const stored = { ...findings, description: { ...description, variants: withCode } }
  const written = await writeResults({ findings: stored, studies, formulas }, options)
  return { ...written, description, findings, summary, warnings: [...clashes, ...written.warnings] }
}

/** The folders with saved runs of variants, including those that the study no longer has. */
function savedVariants(out: string): string[] {
  const parent = join(out, variantsFolder)
  const folders = existsSync(parent) ? readdirSync(parent).map((name) => join(parent, name)) : []
  return folders.filter((folder) => !Journal.entries(folder).next().done)
}

/** A new variant begins with a copy of the folder of a removed variant, if that folder has its first run. */
function followRenames(variants: Variants, out: string): void {
  const abandoned = new Set(savedVariants(out))
  for (const { folder } of variants) abandoned.delete(join(out, folder))
  for (const { folder, study } of abandoned.size === 0 ? [] : variants) {
    if (existsSync(join(out, folder))) continue
    const settings = planSettings(study)
    const { id } = specOf(settings, pointsOf(study)[0]!, 0)
    const earlier = [...abandoned].find((saved) => Journal.savedIds(saved, runCode(settings)).has(id))
    if (earlier !== undefined) cpSync(earlier, join(out, folder), { recursive: true })
  }
}
