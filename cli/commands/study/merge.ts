import { commandLine, settingWords } from '../../../analysis/command-line.ts'
import type { Command } from '../../options/command.ts'
import { exitCodes, note } from '../../terminal/terminal.ts'

export function addMerge(program: Command): void {
  program
    .command('merge')
    .argument('<study>', 'path of a study file, or name of a bundled study')
    .argument('[folders...]', 'results folders of the parts, where they are not the one of --out')
    .description('put the parts of a study together that were done with sweep --shard')
    .takes('out')
    .examples([
      ['meanwhile merge queueing/mmc', 'parts that were done on one file system, into one folder'],
      ['meanwhile merge my-study.yaml --out all node1/results node2/results', 'parts that were copied here'],
    ])
    .action(merge)
}

async function merge(name: string, folders: string[], options: { out?: string }): Promise<void> {
  const { studyOfFolder } = await import('../../../experiments/store/study-of-folder.ts')
  const { mergeParts } = await import('../../../experiments/sweep/merge.ts')
  const { reportSweep } = await import('./sweep-report.ts')
  const { givenCommand } = await import('../../terminal/shell.ts')
  const { study, out } = await studyOfFolder(name, options.out, folders)
  const result = await mergeParts(study, { out, reuse: folders, command: givenCommand() })
  if (result.complete) return reportSweep(result, study)
  const sweep = commandLine(['meanwhile', 'sweep', name, ...settingWords(study.description.set), '--out', out])
  note(
    `${result.missing} of ${result.total} runs are not there; the others are. Do the parts that are missing ` +
      `(meanwhile why ${name} --out ${out} tells which runs), or all that is left with ${sweep}.`,
  )
  process.exitCode = exitCodes.incomplete
}
