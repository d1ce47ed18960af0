/** Prints the warnings about a study: what its settings show before any run, and what its runs remarked. */
import { numberIn } from '../../../analysis/flags.ts'
import { lengthAdvice } from '../../../analysis/longer-runs.ts'
import { many } from '../../../analysis/words.ts'
import { largest } from '../../../models/framework/values/extremes.ts'
import type { Findings } from '../../../experiments/run/sweep/findings.ts'
import type { RunRecord, RunRemark } from '../../../analysis/record.ts'
import { codeRemarkKey } from '../../../experiments/run/executor/executor.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { loadLengthInRun } from '../../../experiments/checks/lint/load-length.ts'
import { overloadsInRun } from '../../../experiments/checks/lint/system-rules.ts'
import type { NamedSetting } from '../../../experiments/study/files/named-model.ts'
import { declaredName } from '../../../models/framework/metrics/levels.ts'
import { hasServices } from '../../../models/framework/model/has-services.ts'
import { warn } from '../../terminal/terminal.ts'

/** With more overloads than `mostOverloads`, a model of services lists `overloadsListed` and counts the rest. */
const mostOverloads = 4
const overloadsListed = 3

/** Warns of what the runs remarked, such as a queue that kept growing, and of what only all runs together show. */
export function warnOfRemarks(records: readonly RunRecord[], findings?: Findings): void {
  const measured = findings?.description.metrics.map(({ name }) => name)
  const collapsed = largest([0, ...(findings?.summary ?? []).map(({ flags }) => numberIn(flags, 'OVERLOADED') ?? 0)])
  for (const line of remarkLines(
    records.map((run) => withoutLengthAdvice(run, collapsed > 0)),
    measured,
  ))
    warn(line)
  // Servers that are never released explain the backlog, and a lower load would not help.
  const leaks = records.some(({ remarks = [] }) => remarks.some(({ kind }) => kind === 'leak'))
  if (collapsed > 0 && !leaks)
    warn(
      `The servers cannot keep up in ${collapsed} of ${many(records.length, 'run')}, and a longer run would only get worse. Lower the load, or the number of attempts if calls are retried.`,
    )
  const isExplained = records.some(({ remarks = [] }) => remarks.some(isShortOrBiased))
  // The advice on a terminating run is one of its remarks.
  if (!findings || isExplained || findings.description.terminating) return
  const advice = lengthAdvice(findings.description, findings.summary, findings.runs)
  if (advice) warn(advice)
}

/** An overloaded run without the remarks that blame its length. The backlog of a part names the bottleneck instead. */
function withoutLengthAdvice(run: RunRecord, hasCollapsed: boolean): RunRecord {
  const isUnstable = run.remarks?.some(({ kind }) => kind === 'unstable') === true
  const blamesLength = ({ kind, causes, enough }: RunRemark): boolean =>
    hasCollapsed ? kind === 'short' || (kind === 'censored' && !causes) : isUnstable && enough !== undefined
  return { ...run, remarks: run.remarks?.filter((remark) => !blamesLength(remark)) ?? [] }
}

/** Whether a remark already says that the run is too short, or that an estimate is biased. */
const isShortOrBiased = ({ kind, biases }: RunRemark): boolean => kind === 'short' || Boolean(biases)

/** Warns of the parts that are known to be overloaded before any run. Load shedding is left to the remarks of the runs. */
export function warnOfOverloads(study: SingleRunStudy): void {
  const texts = overloadsInRun(study, false)
  const isTooMany = hasServices(study.model) && texts.length > mostOverloads
  const rest = isTooMany ? texts.splice(overloadsListed) : []
  texts.forEach((text) => warn(text))
  if (rest.length > 0) warn(`There are ${rest.length} more overloads; the command explain lists them all.`)
}

/** Warns of a load profile that does not match the run length. */
export function warnOfLoadLength(study: NamedSetting): void {
  for (const text of loadLengthInRun(study)) warn(text)
}

/** Whether a remark is about a line of the user's program. */
const isAboutSourceLine = ({ subject }: RunRemark): boolean => /\.\w+:\d+$|^the model$/.test(subject)

/** A remark, with the run that made it. */
type RemarkOfRun = RunRemark & { readonly record: RunRecord }

/**
 * One line per remark, worded as in its first run; numbered subjects and parts with one bottleneck share a line.
 * @param measured the metrics that are reported
 */
export function remarkLines(records: readonly RunRecord[], measured: readonly string[] = []): string[] {
  const all = records
    .flatMap((record) => (record.remarks ?? []).map((remark) => ({ ...remark, record })))
    .filter(({ onRequest, subject }) => !onRequest || measured.includes(declaredName(subject)))
  const groups = Map.groupBy(all, groupKey)
  return [...groups.values()].map((group) => lineOf(group, records.length))
}

/** Remarks with the same key share a line. */
function groupKey(remark: RunRemark): string {
  const { kind, subject, causes, text } = remark
  if (kind === 'code') return codeRemarkKey(text)
  if (isAboutSourceLine(remark)) return text
  if (kind === 'unrecovered') return kind
  if (causes !== undefined) return `overloaded ${causes.join(' ')}`
  return `${kind} ${subject.replaceAll(/\d+/g, '#')}`
}

/** The first remark of a group, followed by the group's other subjects and by the number of runs that show it. */
function lineOf(group: readonly RemarkOfRun[], runCount: number): string {
  const first = group[0]!
  const line = `${first.text}${otherSubjects(group)}`
  // Not every replication looks for mistakes in the user's program, so a count of runs would mislead.
  if (runCount === 1 || isAboutSourceLine(first)) return line
  const runs = new Set(group.map(({ record }) => record))
  return `${line} (Replication ${first.record.replication}; seen in ${runs.size} of ${runCount}.)`
}

/** A sentence on the subjects of a group other than the first; empty if there are none. */
function otherSubjects(group: readonly RunRemark[]): string {
  const [, ...others] = new Set(group.map(({ subject }) => subject))
  if (others.length === 0) return ''
  if (others.length === 1) return ` The same holds for ${others[0]}.`
  return ` The same holds for ${others.length} others, such as ${others[0]}.`
}
