/**
 * Finds common mistakes in the method of a study, from its file and any earlier results. It runs no simulation.
 *
 * `rule.ts` defines a rule. The other files hold the rules by subject, and `lintRules` lists them all. A finding points
 * at a line of the study file, which can accept it with a reason under `accept`. `lintSummary` is the subset that a
 * sweep applies to its own results.
 * @module
 */
import { settingWords } from '../../../analysis/command-line.ts'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { readRuns, readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { readManifest } from '../../../analysis/manifest.ts'
import type { SummaryRow } from '../../../analysis/summary.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import type { Study } from '../../study/study.ts'
import { beyondCalibration, designRules } from './design-rules.ts'
import { chartRules } from './chart-rules.ts'
import { factorWithoutEffect, hiddenEffect, noUnit, resultRules, uncachedPrompts } from './result-rules.ts'
import { failureKind } from './failure-kinds.ts'
import { loadLength } from './load-length.ts'
import { missedTheoryRule } from './missed-theory.ts'
import type { OverloadedPart } from '../../run/sweep/overloaded-parts.ts'
import type { LintRule, LintSubject, Severity, StudyResults } from './rule.ts'
import { runRules, unusedControl } from './run-rules.ts'
import { cpuUnit, overloadedPart } from './system-rules.ts'
import { plainStudyOf, type ResolvedStudy } from '../../study/resolved.ts'
import { withoutLevels } from '../../../analysis/levels.ts'

/**
 * All rules, after the checklists of R. Jain, The Art of Computer Systems Performance Analysis (1991), ch. 2, 10 and 25, and
 * A. M. Law, Simulation Modeling and Analysis (5th ed. 2015), sections 1.8 and 9.1.
 */
export const lintRules: readonly LintRule[] = [
  ...runRules,
  loadLength,
  overloadedPart,
  cpuUnit,
  noUnit,
  failureKind,
  missedTheoryRule,
  unusedControl,
  hiddenEffect,
  uncachedPrompts,
  beyondCalibration,
  ...designRules,
  ...chartRules,
  ...resultRules,
]

export interface Finding {
  readonly code: string
  readonly severity: Severity
  readonly text: string
  readonly why: string
  readonly file: string
  /** Counted from 1; the start of the file when it is about what the file does not say. */
  readonly line: number
  readonly column: number
  /** Reason for which the study accepts it; undefined when it does not. */
  readonly accepted: string | undefined
}

/**
 * Looks for mistakes that studies make.
 * @param resultsFolder where an earlier sweep may have left its results
 * @returns what was found, from the top of the file down; accepted findings are among them
 * @throws {AnalysisError} when there are results that cannot be read
 */
export function lintStudy(resolved: ResolvedStudy, resultsFolder: string): Finding[] {
  const plain = plainStudyOf(resolved)
  if (plain !== undefined) return lintVariant(plain, resultsFolder)
  const { variants, description, points, source } = resolved
  const each = variants.flatMap(({ name, folder, study }) =>
    lintVariant(study, join(resultsFolder, folder)).map((found) => ({ name, found })),
  )
  // A finding of several variants is reported once.
  const once = [...Map.groupBy(each, ({ found }) => JSON.stringify(found)).values()].map((same) => {
    const { found } = same[0]!
    return same.length === variants.length
      ? found
      : { ...found, text: `${same.map(({ name }) => name).join(', ')}: ${found.text}` }
  })
  const ofCharts = findingsBy(chartRules, {
    study: { ...variants[0]!.study, description, points, source },
    results: undefined,
  })
  return [...once, ...ofCharts].sort((a, b) => a.line - b.line || a.column - b.column)
}

/** Like `lintStudy`, for one variant or a plain study. */
export function lintVariant(study: Study, resultsFolder: string): Finding[] {
  const { accept = {} } = study.content
  const findings = findingsBy(lintRules, { study, results: readResults(study, resultsFolder) })
  const codes = lintRules.map(({ code }) => code)
  for (const code of Object.keys(accept)) {
    if (codes.includes(code)) continue
    const text = `"accept" names an unknown rule, "${code}".${didYouMean(code, codes)} Rules: ${codes.join(', ')}.`
    const why = 'An "accept" entry for a rule that does not exist suppresses nothing.'
    findings.push(finding(study, { code: 'unknown-rule', severity: 'error', why }, ['accept', code], text))
  }
  return findings.sort((a, b) => a.line - b.line || a.column - b.column)
}

/**
 * What a sweep tells by itself of what it found: charts that look like an answer and are none.
 * @returns findings that the study does not accept
 */
export function lintSummary(
  study: Study,
  folder: string,
  summary: readonly SummaryRow[],
  overloaded: readonly OverloadedPart[] = [],
): Finding[] {
  const results = { folder, description: study.description, summary, runs: [], overloaded }
  const rules = [
    overloadedPart,
    cpuUnit,
    noUnit,
    loadLength,
    failureKind,
    factorWithoutEffect,
    missedTheoryRule,
    unusedControl,
    hiddenEffect,
    uncachedPrompts,
  ]
  return openFindings(findingsBy(rules, { study, results }))
}

function findingsBy(rules: readonly LintRule[], subject: LintSubject): Finding[] {
  const { study } = subject
  const findings: Finding[] = []
  for (const rule of rules)
    rule.find(subject, (path, text) =>
      findings.push(finding(study, rule, path, text, study.content.accept?.[rule.code])),
    )
  return findings
}

/** What is left of findings when accepted ones are set aside. */
export function openFindings(findings: readonly Finding[]): Finding[] {
  return findings.filter(({ accepted }) => accepted === undefined)
}

function finding(
  study: Study,
  { code, severity, why }: Pick<LintRule, 'code' | 'severity' | 'why'>,
  path: readonly (string | number)[],
  text: string,
  accepted?: string,
): Finding {
  // A remark on what the file does not say stands at the nearest thing that it does say.
  let place: { line: number; column: number } | undefined
  for (let length = path.length; length > 0 && place === undefined; length--) {
    const key = path.slice(0, length)
    place = study.source.place(key, typeof key.at(-1) === 'string' ? 'key' : 'value')
  }
  return { code, severity, text, why, file: study.file, ...(place ?? { line: 1, column: 1 }), accepted }
}

/** Results of this very study; those of an older version of it would be about other points. */
function readResults(study: Study, folder: string): StudyResults | undefined {
  if (!['manifest.json', 'summary.csv', 'runs.csv'].every((name) => existsSync(join(folder, name)))) return undefined
  const { study: description } = readManifest(folder)
  const names = (list: readonly { readonly name: string }[]): string => list.map(({ name }) => name).join()
  const same =
    description.name === study.name &&
    names(description.factors) === names(study.description.factors) &&
    names(withoutLevels(description.metrics)) === names(study.description.metrics) &&
    String(settingWords(description.set)) === String(settingWords(study.description.set))
  if (!same) return undefined
  const summary = readSummary(join(folder, 'summary.csv'), { study: description })
  return { folder, description, summary, runs: readRuns(join(folder, 'runs.csv'), description) }
}
