import { join } from 'node:path'
import type { Settings } from '../../../analysis/command-line.ts'
import { hasManifest, readManifest } from '../../../analysis/manifest.ts'
import { findStudy } from '../../study/files/bundled.ts'
import { loadStudy } from '../../study/files/load-study.ts'
import type { Study } from '../../study/study.ts'
import { Journal } from './journal.ts'

/**
 * A study as its results folder has it: with the settings that `sweep --set` gave.
 * @param given path of a study file, or name of a bundled study
 * @param folder default: `results/<study>`
 * @param parts folders that hold parts of the results, asked where the folder itself holds nothing yet
 */
export async function studyOfFolder(
  given: string,
  folder: string | undefined,
  parts: readonly string[] = [],
): Promise<{ study: Study; out: string }> {
  const out = folder ?? join('results', ...findStudy(given).name.split('/'))
  const settings = [out, ...parts].map(settingsOf).find((each) => each !== undefined)
  return { study: await loadStudy(given, settings), out }
}

/** Undefined where there are no results. */
function settingsOf(folder: string): Settings | undefined {
  for (const entry of Journal.entries(folder)) if (entry.kind === 'header') return entry.identity?.set ?? {}
  return hasManifest(folder) ? (readManifest(folder).study.set ?? {}) : undefined
}
