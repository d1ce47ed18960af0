/**
 * Sweeps the variants of a study in turn, each into a results folder of its own, and writes the joined tables and the
 * charts above them. The journal up there holds no run: it locks the folder, and says whose results these are.
 */
import { cpSync, existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { deleteFolder } from '../../../analysis/atomic-file.ts'
import { runsText } from '../../../analysis/csv/runs-text.ts'
import { summaryText } from '../../../analysis/csv/summary-text.ts'
import { clashesIn, joinedPoint, joinedRows, variantsFolder } from '../../../analysis/variants.ts'
import { hashOfSummary } from '../../../analysis/write-guard.ts'
import { formulaRows } from '../../study/design/formulas.ts'
import { planSettings, pointsOf, specOf } from '../../study/design/plan.ts'
import { plainStudyOf, type ResolvedStudy, type StudyVariant } from '../../study/resolved.ts'
import { writeAllocation } from '../precision/files/allocation.ts'
import { eachAtOneDetail } from '../precision/one-detail.ts'
import type { AllocatedStudy } from '../precision/sampler.ts'
import { runCode } from '../store/code-hash.ts'
import { Journal } from '../store/journal.ts'
import { keepPreviousTables } from '../store/previous-tables.ts'
import { checkRoom } from './check-room.ts'
import { withoutConstantCharts } from './automatic-charts.ts'
import type { Findings } from './findings.ts'
import { joinedFindings } from './joined-findings.ts'
import { saveNetworks } from './save-networks.ts'
import { mergeParts, type SweepOptions, type SweepResult } from './sweep.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import { type WriteOptions, writeResults } from './write-results.ts'

type Variants = readonly StudyVariant<AllocatedStudy>[]

export interface VariantOptions extends Pick<
  SweepOptions,
  'out' | 'command' | 'fresh' | 'reuse' | 'shard' | 'automatic' | 'signal'
> {
  /** Sweeps one variant into its folder. */
  sweepOne(
    variant: Variants[number],
    where: Pick<SweepOptions, 'leastDetail'> & { out: string; reuse: string[] },
  ): Promise<SweepResult>
  /** Asked whenever all are complete: whether their allocations want more replications now. */
  again?: ((found: Findings) => boolean) | undefined
}

/** @throws when the folder cannot be used */
export async function sweepVariants(
  study: ResolvedStudy<AllocatedStudy>,
  options: VariantOptions,
): Promise<SweepResult> {
  const { out, fresh = false, shard } = options
  checkRoom(study, out)
  const writeOptions = { ...options, earlierSummary: hashOfSummary(out) }
  const journal = Journal.open(
    out,
    { study: study.name, model: 'variants', set: study.description.set },
    { fresh, shard },
  )
  try {
    if (fresh) for (const folder of savedVariants(out)) deleteFolder(folder)
    else if (shard === undefined) followRenames(study.variants, out)
    const { variants } = study
    for (let made = 0; ;) {
      const each = await sweepEach(variants, options)
      const counts = countsOf(study, each, out)
      made += counts.total - counts.reused
      if (each.some(({ complete, isStopped }) => !complete || isStopped)) return { ...counts, ...(shard && { shard }) }
      const findings = joinedFindings(
        study,
        each.map((one) => one.findings!),
      )
      if (options.again?.(findings) !== true)
        return {
          ...counts,
          reused: Math.max(0, counts.total - made),
          ...(await writeJoined(variants, withoutConstantCharts(findings, options.automatic), writeOptions)),
          isStopped: options.signal?.aborted,
        }
    }
  } finally {
    journal.close()
  }
}

/** Writes the results of a study from the runs that its shards have saved in `out` and in the folders of `reuse`. */
export function mergeShards(
  study: ResolvedStudy,
  options: Pick<SweepOptions, 'out' | 'command'> & { readonly reuse: readonly string[] },
): Promise<SweepResult> {
  const plain = plainStudyOf(study)
  if (plain !== undefined) return mergeParts(plain, options)
  const sweepOne: VariantOptions['sweepOne'] = (variant, where) => {
    // A merge accepts any code, so a variant must see only its own runs: another variant may have the same ids.
    const reuse = options.reuse.map((folder) => `${folder}/${variant.folder}`)
    return mergeParts(variant.study, { ...options, ...where, reuse })
  }
  return sweepVariants(study, { ...options, sweepOne })
}

function sweepEach(variants: Variants, { out, reuse = [], sweepOne }: VariantOptions): Promise<SweepResult[]> {
  const sweepAt = (index: number, leastDetail: SweepOptions['leastDetail']): Promise<SweepResult> => {
    const variant = variants[index]!
    const others = reuse.flatMap((folder) => [folder, join(folder, variant.folder)])
    return sweepOne(variant, { out: join(out, variant.folder), reuse: others, leastDetail })
  }
  const studies = variants.map(({ study }) => study)
  return eachAtOneDetail(studies, sweepAt)
}

/** The outcome before anything is joined. A variant that has not begun counts with its planned runs. */
function countsOf({ description, variants }: ResolvedStudy, each: readonly SweepResult[], out: string): SweepResult {
  const sum = (key: 'points' | 'total' | 'reused' | 'missing' | 'left' | 'saved'): number =>
    each.reduce((all, one) => all + one[key], 0)
  const later = variants
    .slice(each.length)
    .reduce((all, { study }) => all + study.points.length * study.description.replications, 0)
  return {
    out,
    description,
    each,
    points: sum('points'),
    total: sum('total') + later,
    reused: sum('reused'),
    missing: sum('missing') + later,
    left: sum('left') + later,
    saved: sum('saved'),
    failures: each.flatMap(({ failures }, i) =>
      failures.map((run) => ({ ...run, point: joinedPoint(variants[i]!, run.point) })),
    ),
    complete: false,
    summary: [],
    overloaded: [],
    warnings: [],
  }
}

async function writeJoined(
  variants: Variants,
  findings: Findings,
  options: WriteOptions,
): Promise<Partial<SweepResult>> {
  const { description, runs, summary } = findings
  const { out } = options
  if (variants.some(({ study }) => (study.rules.budget ?? study.allocate) !== undefined))
    writeAllocation(
      out,
      Object.fromEntries(
        Array.from(
          Map.groupBy(runs, ({ point }) => point),
          ([point, { length }]) => [point, length],
        ),
      ),
    )
  else if (variants[0]!.study.allocation === undefined) writeAllocation(out, undefined)
  const texts = { runs: runsText(description, runs), summary: summaryText(description, summary) }
  const keptPrevious = keepPreviousTables(out, texts)
  saveNetworks(
    out,
    findings,
    variants.map(({ study }) => study),
  )
  const formulas = description.variants!.flatMap((variant, i) => {
    const study = { ...variants[i]!.study, description: variant.study }
    const rows = formulaRows(study, pointsOf(study)).map((row) => ({ ...row, point: joinedPoint(variant, row.point) }))
    return joinedRows(description, variant, rows)
  })
  const clashes = [...clashesIn(description.variants!).values()].map(
    (text) => `${text}, so the metric is only in the tables under ${join(out, variantsFolder)}.`,
  )
  const withCode = description.variants!.map((one) => ({ ...one, code: readManifest(join(out, one.folder)).code.hash }))
  const saved = { ...findings, description: { ...description, variants: withCode } }
  const warnings = [...clashes, ...(await writeResults(saved, texts, formulas, undefined, options))]
  return { description, findings, summary, complete: true, keptPrevious, hasFormulas: formulas.length > 0, warnings }
}

/** The folders with saved runs of variants, including those that the study no longer has. */
function savedVariants(out: string): string[] {
  const parent = join(out, variantsFolder)
  const folders = existsSync(parent) ? readdirSync(parent).map((name) => join(parent, name)) : []
  return folders.filter((folder) => !Journal.entries(folder).next().done)
}

/** A new variant begins with a copy of the folder of one that is gone, if that has its first run. */
function followRenames(variants: Variants, out: string): void {
  const left = new Set(savedVariants(out))
  for (const { folder } of variants) left.delete(join(out, folder))
  for (const { folder, study } of left.size === 0 ? [] : variants) {
    if (existsSync(join(out, folder))) continue
    const settings = planSettings(study)
    const { id } = specOf(settings, pointsOf(study)[0]!, 0)
    const earlier = [...left].find((one) => Journal.savedIds(one, runCode(settings)).has(id))
    if (earlier !== undefined) cpSync(earlier, join(out, folder), { recursive: true })
  }
}
