import { join } from 'node:path'
import { commandLine } from '../../../analysis/command-line.ts'
import { forReal, realExecutor, timeOfRuns } from '../../../experiments/real/real-executor.ts'
import type { AllocatedStudy } from '../../../experiments/precision/study-sampler.ts'
import type { ExecutorChoice } from '../../options/executor-options.ts'
import { note, print } from '../../terminal/terminal.ts'
import { ownFolder } from './own-folder.ts'
import { reportSweep, runSweep } from './sweep-report.ts'

const remedy =
  'Keep few design points (--set fixes a factor), and shorten "run" in the study, such as run: { warmUp: 5s, horizon: 1min, replications: 3 }.'

/** How long the planned runs of a study take for real, in words. @throws if that is too long */
function timeOfSweep({ points, description, rules }: AllocatedStudy): string {
  const { replications, horizon } = description
  const runs = points.length * (replications + (rules.series?.replications ?? 0))
  return timeOfRuns(runs, runs * horizon, remedy)
}

/** Sweeps a study for real, and then in simulated time for comparison. */
export async function sweepForReal(asked: AllocatedStudy, options: ExecutorChoice & { plan?: boolean }): Promise<void> {
  const study = forReal(asked)
  const out = options.out ?? ownFolder({ ...study, name: `${study.name}-real` })
  // Before the folder is touched.
  const time = timeOfSweep(study)
  if (options.plan === true) {
    const { describePlan } = await import('./sweep-plan.ts')
    return print(`${await describePlan(study, out, { ...options, pilot: false })}\n\n${time}`)
  }
  const measured = await runSweep(study, out, options, realExecutor(study.model, { notice: note, remedy }))
  reportSweep(measured, study)
  if (!measured.complete) return
  const folder = join(out, 'simulated')
  const simulated = await runSweep(asked, folder, options)
  if (!simulated.complete) return reportSweep(simulated, asked)
  print(`\nSimulated: ${folder}`)
  print(`Compare: ${commandLine(['meanwhile', 'compare', folder, out])}`)
}
