import { join } from 'node:path'
import { commandLine } from '../../../analysis/command-line.ts'
import { resultsOf } from '../../../analysis/manifest.ts'
import { forReal, realExecutor, timeOfRuns } from '../real/real-executor.ts'
import type { AllocatedStudy } from '../../../experiments/run/precision/sampler.ts'
import { StudyError } from '../../../experiments/study/text/study-error.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import type { ExecutorChoice } from '../../../cli/options/executor-options.ts'
import { note, print, warn } from '../../../cli/terminal/terminal.ts'
import { ownFolder } from '../../../experiments/study/files/own-folder.ts'
import { runSweep } from '../../../cli/commands/study/run-sweep.ts'
import { reportFailures, reportSweep } from '../../../cli/commands/study/sweep-report.ts'
import { asResolved } from '../../../experiments/study/resolved.ts'

const remedy =
  'Keep few design points, give --replications 1, or shorten "run" in the study, such as run: { warmUp: 5s, horizon: 1min, replications: 3 }.'

/**
 * How long the planned runs of a study take for real, in words.
 * @throws if that is too long
 */
function timeOfSweep({ points, description, rules }: AllocatedStudy): string {
  const { replications, horizon } = description
  const runs = points.length * (replications + (rules.series?.replications ?? 0))
  return timeOfRuns(runs, runs * horizon, remedy)
}

/**
 * A study with a fixed number of replications in place of its own.
 * @throws if its runs come in pairs and the number is odd
 */
function replicated(study: AllocatedStudy, replications: number | undefined): AllocatedStudy {
  if (replications === undefined) return study
  const { replicationRule: _, ...description } = study.description
  if (description.pairs !== undefined && replications % 2 === 1)
    throw new Error(
      `--replications ${replications}: expected an even number, since the runs of this study come in pairs.`,
    )
  const rules = { ...study.rules, replications: { min: replications, max: replications, until: {} } }
  return { ...study, description: { ...description, replications }, rules }
}

/** `meanwhile sweep --real`: runs the user's code in real time, then the same study in simulated time to compare. */
export async function sweepForReal(
  asked: AllocatedStudy,
  options: ExecutorChoice & { plan?: boolean; replications?: number },
): Promise<void> {
  // Its `measured` may name the folder that is about to be written.
  const plain = { ...asked, content: { ...asked.content, measured: undefined } }
  const study = forReal(replicated(plain, options.replications))
  const out = options.out ?? ownFolder({ ...study, name: `${study.name}-real` })
  // Before the folder is touched.
  const time = timeOfSweep(study)
  if (options.plan === true) {
    const { describePlan } = await import('../../../cli/commands/study/sweep-plan.ts')
    return print(`${await describePlan(study, out, { ...options, pilot: false })}\n\nIn all, ${time}`)
  }
  const measured = await runSweep(asResolved(study), out, options, realExecutor(study.model, { notice: note, remedy }))
  reportSweep(measured, asResolved(study))
  if (!measured.complete) return
  const folder = join(out, 'simulated')
  const simulated = await runSweep(asResolved(plain), folder, options)
  if (!simulated.complete) return reportSweep(simulated, asResolved(plain))
  print(`\nThe same study, simulated: ${folder}`)
  reportFailures(simulated)
  if (study.description.charts.length > 0 && measured.saved > 0) await drawTogether(folder, out)
  print(`How far apart they are: ${commandLine(['meanwhile', 'compare', folder, out])}`)
}

/** Draws the measured points over the simulated curves, into the folder of the measured ones. */
async function drawTogether(simulated: string, out: string): Promise<void> {
  const { overlayOf, targetOfResults } = await import('../../../experiments/study/measured/overlay-of-results.ts')
  const { drawCharts } = await import('../../../analysis/chart/files/draw-charts.ts')
  const results = resultsOf(simulated)
  const overlay = caught(StudyError, () => overlayOf(targetOfResults(results), out))
  if (overlay instanceof StudyError) return warn(`No chart shows both: ${overlay.message}`)
  for (const { svg, warnings } of await drawCharts(results, { measured: overlay.points, out })) {
    print(`Measured over simulated: ${join(out, svg)}`)
    warnings.forEach(warn)
  }
}
