import { outputFile } from '../../options/options.ts'
import type { Command } from '../../options/command.ts'
import { paperOf } from '../results/open-paper.ts'
import { resultsFolder } from '../results/open-results.ts'
import type { PackOptions } from './pack-report.ts'

export function addPack(program: Command): void {
  program
    .command('pack')
    .argument('<results>', 'results folder, the study whose results are in results/<study>, or a paper')
    .description(
      'archive the results, the study and software versions in a zip file that others can verify with meanwhile reproduce',
    )
    .option('-o, --out <file>', 'zip file to write (default: <study>-pack.zip)', outputFile)
    .option('--study <file>', "study file to include, if it cannot be found by the study's name")
    .takes('include')
    .addHelpText(
      'after',
      '\nThe zip contains README.md (the command and run time of each figure), study.yaml, the results and charts, the model\n' +
        'source, package.json, package-lock.json and the SHA-256 of every file. The same content gives the same bytes.\n' +
        'Of data files it has only the columns that the study reads. It has values under "env", and any other whole file,\n' +
        'only if you name them: with --include, or when asked at a terminal. It is reproduced once.\n' +
        'Published results have no runs.csv, so all their runs are repeated. Run time is measured once, by repeating a few\n' +
        'runs, and saved in cost.json in the results folder.',
    )
    .examples([
      ['meanwhile pack results/queueing/mmc', 'queueing-mmc-pack.zip'],
      ['meanwhile pack results/mine --study mine.yaml -o artifact.zip', ''],
    ])
    .action(async (results: string, options: Omit<PackOptions, 'words'>) => {
      const { packAndReport, packPaper } = await import('./pack-report.ts')
      const { study, out } = options
      const words = [
        results,
        ...(study === undefined ? [] : ['--study', study]),
        ...(out === undefined ? [] : ['-o', out]),
      ]
      const paper = await paperOf(results)
      if (paper !== undefined) return await packPaper(paper, { ...options, words })
      const folder = await resultsFolder(results)
      await packAndReport(folder, { ...(folder !== results && { study: results }), ...options, words })
    })
}
