import { hasCode } from '../../../models/contract/model/description.ts'
import type { Model } from '../../../models/definition.ts'
import type { RunSpec } from '../../study/design/plan.ts'
import { unseededIn } from '../../run/executor/unseeded.ts'
import { differenceOf } from './difference.ts'
import type { ObservedRun, Wanted } from './observed-run.ts'
import { RunProcess } from './run-process.ts'

/** Whether a run gives the same again. */
export interface Repeatability {
  /** Of the first run. */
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
