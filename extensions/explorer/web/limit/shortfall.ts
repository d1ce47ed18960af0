// Prepares the setting of a page for the diagnosis of the command line.

import type { RunRecord } from '../../../../analysis/record.ts'
import { diagnose } from '../../../capacity/diagnose/diagnose.ts'
import type { Shortfall } from '../../../capacity/diagnose/remedies.ts'
import type { SingleRunStudy } from '../../../../experiments/study/run-settings/single-run.ts'
import type { StudyOptions } from '../../../../experiments/run/sweep/run-study.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Content } from '../catalogue.ts'
import { studyOf } from '../runs/library.ts'
import type { Setting } from '../setting/setting.ts'
import { settingOf } from '../setting/use-setting.ts'
import { studyOfSearch } from './breaking-point.ts'
import type { Objective } from './objective.ts'
import { partNames } from './the-part.ts'

/** A setting for a search, and its content. Factors that are no parameters of the model keep all their levels. */
export async function withOwnFactors({ study, levels }: Setting): Promise<[SingleRunStudy, Content]> {
  const fix = { ...study.content.fix }
  const vary = {} as Record<string, unknown>
  const present = {} as Record<string, string>
  for (const [name, all] of Object.entries(levels)) {
    if (study.model.parameters[name]?.choices?.length !== 1) continue
    vary[name] = all
    present[name] = String(study.points[0]![name])
    delete fix[name]
  }
  const content = { ...study.content, fix, ...(Object.keys(vary).length > 0 && { vary }) } as Content
  return [studyOfSearch(await studyOf(content), present), content]
}

/** A setting with the diagnosis of some of its runs. */
export const shortfallOf = (
  { study, content, levels }: Setting,
  runs: readonly RunRecord[],
  { test }: Objective,
): Shortfall => ({
  study: studyOfSearch(study),
  diagnosis: diagnose(study.model, runs, test, partNames),
  levels,
  suggested: content.lesson?.set,
})

/** A drawing with further parts, as a remedy. */
export interface Redrawing {
  readonly words: string
  /** The text of its study file. */
  readonly text: string
  readonly content: Content
}

/**
 * Yields the redrawings that are enough.
 * @param optionsFor how the runs of a study are made
 */
export async function* enoughRedrawings(
  all: readonly Redrawing[],
  shortfall: Shortfall,
  optionsFor: (study: Study) => StudyOptions,
): AsyncGenerator<Redrawing & { readonly isShown: boolean }> {
  const trials = await import('../../../capacity/diagnose/trials.ts')
  for (const one of all) {
    const { study } = (await settingOf(one.content).catch(() => undefined)) ?? {}
    const found =
      study && (await trials.firstEnough([{}], { ...shortfall, study: studyOfSearch(study) }, optionsFor(study)))
    if (found) yield { ...one, isShown: found.isShown }
  }
}
