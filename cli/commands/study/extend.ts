import { join } from 'node:path'
import type { Command } from '../../options/command.ts'
import type { ExecutorChoice } from '../../options/executor-options.ts'
import { runCount } from '../../options/options.ts'

interface ExtendOptions extends ExecutorChoice {
  by: number
}

export function addExtend(program: Command): void {
  program
    .command('extend')
    .argument('<study>', 'path of a study file, or name of a bundled study')
    .description('add replications to a finished sweep, keeping the existing runs')
    .requiredOption('--by <n>', 'number of replications to add to every design point', runCount)
    .takes('out', 'jobs', 'eventList', 'memory', 'sameCode')
    .examples([
      ['meanwhile extend queueing/mmc --by 20', '20 more replications of every design point'],
      ['meanwhile extend my-study.yaml --by 5 --out /tmp/mine', 'extend results in another folder'],
    ])
    .action(extend)
}

async function extend(name: string, options: ExtendOptions): Promise<void> {
  const { studyOfFolder } = await import('../../../experiments/run/store/study-of-folder.ts')
  const { extendedStudy } = await import('../../../experiments/run/precision/files/extend.ts')
  const { runSweep } = await import('./run-sweep.ts')
  const { reportSweep } = await import('./sweep-report.ts')
  const { study, out } = await studyOfFolder(name, options.out)
  const { mapVariants } = await import('../../../experiments/study/resolved.ts')
  const extended = mapVariants(study, (one) =>
    extendedStudy(one.study, join(out, one.folder), options.by, options.sameCode),
  )
  reportSweep(await runSweep(extended, out, options), extended)
}
