import { hasCode } from '../../../models/framework/model/description.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import type { RunSpec } from '../../../experiments/study/design/plan.ts'
import { unseededIn } from '../../../experiments/run/executor/unseeded.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import type { CodeEvent } from '../node/trace.ts'
import type { ObservedRun, Wanted } from './observed-run.ts'
import { RunProcess } from './run-process.ts'
import { errorText, eventLine } from './event-text.ts'

/** Whether a run gives the same again. */
export interface Repeatability {
  /** Fingerprint of the first run. */
  readonly fingerprint: string
  /** The error that has ended the first run. */
  readonly error: string | undefined
  /** Where the runs have first differed, as lines; undefined if they have not. */
  readonly difference: readonly string[] | undefined
  /** The likely causes, each with its remedy; without a difference, what could cause one in other runs. */
  readonly causes: readonly string[]
}

/** Events of the code that are compared one by one; the fingerprint covers the rest. */
const compared = 200_000

const unknown =
  'A value from outside the simulation, such as process.hrtime or process.pid of the real global object. Follow the values that differ back from this place.'

/** Settings of a machine that differ from those of this one, with what to do if the code depends on them. */
function elsewhere(): readonly (readonly [env: Record<string, string>, cause: string])[] {
  const { timeZone, locale } = new Intl.DateTimeFormat().resolvedOptions()
  // Both differ from most others in the day, the hour and the minute; and in how they sort and write numbers.
  const zone = timeZone === 'Pacific/Marquesas' ? 'Asia/Kathmandu' : 'Pacific/Marquesas'
  const language = locale.startsWith('sv') ? 'tr_TR' : 'sv_SE'
  return [
    [
      { TZ: zone },
      `The code depends on the time zone: the second run was in ${zone}. Use getUTCHours and its kin, or name a timeZone; or run with the same TZ everywhere.`,
    ],
    [
      { LC_ALL: `${language}.UTF-8` },
      `The code depends on the locale: the second run was in ${language}. Name a locale in localeCompare, toLocaleString and Intl; or run with the same LC_ALL everywhere.`,
    ],
  ]
}

/** Executes a run twice in one process, and once in a fresh one with another time zone and locale, and compares them. */
export async function checkRepeatable(model: Model, spec: RunSpec): Promise<Repeatability> {
  const wanted: Wanted = { detail: 'all', events: compared, escapes: true }
  const inProcess = async (env: Record<string, string>, times = 1): Promise<ObservedRun[]> => {
    const runner = new RunProcess(env)
    try {
      return await Promise.all(Array.from({ length: times }, () => runner.run(spec, wanted)))
    } finally {
      runner.close()
    }
  }
  const settings = elsewhere()
  const foreign = Object.fromEntries(settings.flatMap(([env]) => Object.entries(env)))
  const [[first, again], [fresh]] = await Promise.all([inProcess({}, 2), inProcess(foreign)])
  const { fingerprint, error } = first!.record
  const seen = [...unseededIn([first!.record]), ...first!.escapes]
  const unnoticed = hasCode(model.system) ? [unknown] : []
  const differs = (title: string, other: ObservedRun, causes: readonly string[]): Repeatability | undefined => {
    const lines = differenceOf(first!, other)
    return lines && { fingerprint, error, difference: [`${title} ${lines[0]}`, ...lines.slice(1)], causes }
  }
  const inOne = differs('Two runs in one process', again!, seen.length > 0 ? seen : unnoticed)
  if (inOne !== undefined) return inOne
  // What was seen has made no difference in one process.
  const ofProcess = [...unnoticed, ...seen]
  const inTwo = differs('Runs in two processes', fresh!, ofProcess)
  if (inTwo === undefined) return { fingerprint, error, difference: undefined, causes: seen }
  // Change one thing at a time: first nothing but the process.
  for (const [env, causes] of [[{}, ofProcess] as const, ...settings.map(([one, cause]) => [one, [cause]] as const)]) {
    const found = differs('Runs in two processes', (await inProcess(env))[0]!, causes)
    if (found !== undefined) return found
  }
  return inTwo
}

/** Metrics that are named where they differ. */
const named = 3

const isSame = (a: CodeEvent, b: CodeEvent | undefined): boolean =>
  a.time === b?.time &&
  a.kind === b.kind &&
  a.text === b.text &&
  a.copy === b.copy &&
  a.request === b.request &&
  a.place === b.place

/**
 * Where two runs first differ, and what that does to their results.
 * @returns lines, of which the first continues a sentence about the two; undefined if they are the same
 */
function differenceOf(first: ObservedRun, second: ObservedRun): string[] | undefined {
  const a = first.events
  const b = second.events
  const results = ofResults(first.record, second.record)
  const unequal = a.findIndex((event, i) => !isSame(event, b[i]))
  if (unequal < 0 && a.length === b.length) {
    if (results === undefined) return undefined
    return [a.length === 0 ? 'differ.' : `differ, but not in the first ${a.length} events of the code.`, results]
  }
  const at = unequal < 0 ? a.length : unequal
  const place = a[at]?.place ?? b[at]?.place ?? placeBefore(a, at) ?? placeBefore(b, at)
  const line = (event: CodeEvent | undefined): string => (event === undefined ? 'nothing more' : eventLine(event))
  return [
    `first differ${place === undefined ? '' : ` ${(a[at]?.place ?? b[at]?.place) === undefined ? 'after' : 'at'} ${place}`}:`,
    ...(at > 0 ? [`  both    ${line(a[at - 1])}`] : []),
    `  first   ${line(a[at])}`,
    `  second  ${line(b[at])}`,
    results ?? 'Their fingerprints and metrics are the same.',
  ]
}

/** A source location for an event that has none: that of the wait that it ends, or else the last of its request. */
function placeBefore(events: readonly CodeEvent[], at: number): string | undefined {
  const { wait, request, copy } = events[at] ?? {}
  const isRelated = (one: CodeEvent): boolean =>
    wait === undefined ? one.request === request && one.copy === copy : one.wait === wait
  return events.slice(0, at).findLast((one) => one.place !== undefined && isRelated(one))?.place
}

function ofResults(a: RunRecord, b: RunRecord): string | undefined {
  const ending = ({ error }: RunRecord): string => (error === undefined ? 'no error' : `"${errorText(error)}"`)
  if (a.error !== b.error) return `The first ends with ${ending(a)}, the second with ${ending(b)}.`
  const metrics = Object.keys(a.responses).filter((name) => !Object.is(a.responses[name], b.responses[name]))
  if (metrics.length === 0)
    return a.fingerprint === b.fingerprint ? undefined : 'Their fingerprints differ; their metrics are the same.'
  const more = metrics.length > named ? ` and ${metrics.length - named} more` : ''
  return `Their metrics differ: ${metrics.slice(0, named).join(', ')}${more}.`
}
