import { planSettings, pointsOf, specOf } from '../../../experiments/study/design/plan.ts'
import { errorText } from '../api/event-text.ts'
import { checkRepeatable } from '../api/repeatable.ts'
import { loadStudy } from '../../../experiments/study/files/load-study.ts'
import { parseTime, seedText } from '../../../experiments/study/run-settings/run-settings.ts'
import { explaining } from '../../../experiments/study/text/study-error.ts'
import { assignments } from '../../../cli/options/assignments.ts'
import { exitCodes, note, print, warn } from '../../../cli/terminal/terminal.ts'

export interface RepeatableOptions {
  readonly points: number
  readonly set: readonly string[]
  readonly seed?: string
  readonly horizon?: string
}

/** Checks design points until one is not repeatable. */
export async function checkAndReport(name: string, options: RepeatableOptions): Promise<void> {
  const window = options.horizon === undefined ? {} : { warmUp: 0, horizon: horizonOf(options.horizon) }
  const study = await loadStudy(name, assignments(options.set))
  const settings = { ...planSettings(study), ...(options.seed !== undefined && { seed: seedText(options.seed) }) }
  const all = pointsOf(study)
  const count = Math.min(options.points, all.length)
  const warnings = new Set<string>()
  const errors: string[] = []
  for (let i = 0; i < count; i++) {
    const point = all[Math.round((i * (all.length - 1)) / Math.max(1, count - 1))]!
    const spec = { ...specOf(settings, point, 0), ...window }
    const { fingerprint, error, difference, causes } = await checkRepeatable(study.model, spec)
    const factors = study.description.factors.map((factor) => `${factor.name}=${point.parameters[factor.name]}`)
    const at = factors.length === 0 ? '' : ` at ${factors.join(', ')}`
    if (difference !== undefined) {
      print([`Not repeatable${at}.`, ...difference, ...causes.map((cause) => `Likely cause: ${cause}`)].join('\n'))
      process.exitCode = exitCodes.disagrees
      return
    }
    if (error === undefined) print(`Repeatable${at}: 3 runs in 2 processes have the fingerprint ${fingerprint}.`)
    else errors.push(`All 3 runs${at} fail in the same way: ${errorText(error)}`)
    for (const cause of causes) warnings.add(cause)
  }
  for (const warning of warnings) warn(`${warning} It made no difference in these runs.`)
  for (const error of errors) note(`error: ${error}`)
  if (errors.length > 0) process.exitCode = exitCodes.incomplete
}

function horizonOf(given: string): number {
  const explain = (cause: Error): Error => new Error(`--horizon ${cause.message}.`, { cause })
  const horizon = explaining(() => parseTime(given), explain)
  if (horizon > 0) return horizon
  throw new Error(`--horizon ${given}: expected a duration above 0, such as 30s.`)
}
