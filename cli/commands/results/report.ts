import { join } from 'node:path'
import { refuseOtherExport } from '../../../analysis/write-guard.ts'
import { outputFile } from '../../options/options.ts'
import { parseQuantity } from '../../../models/framework/values/quantity.ts'
import type { Command } from '../../options/command.ts'
import { exitCodes, print, warn } from '../../terminal/terminal.ts'
import { paperOf } from './open-paper.ts'
import { openResults } from './open-results.ts'

export function addReport(program: Command): void {
  program
    .command('report')
    .argument('<results>', 'results folder, the study whose results are in results/<study>, or a paper')
    .description('write a self-contained HTML report with interactive charts, estimates, methods and provenance')
    .option('--out <file>', 'file to write (default: report.html in the results folder)', outputFile)
    .examples([['meanwhile report results/queueing/mmc', 'writes report.html, which works offline']])
    .action(report)
}

async function report(folder: string, { out }: { out?: string }): Promise<void> {
  const { writeReport, writePaperReport } = await import('../../../analysis/report/write-report.ts')
  const paper = await paperOf(folder)
  const opened = paper ?? (await openResults(folder))
  if (out === undefined) outputFile(join(opened.folder, 'report.html'))
  else refuseOtherExport(out, opened.folder)
  const { path, warnings, missing } = await ('manifest' in opened
    ? writeReport(opened, out, parseQuantity)
    : writePaperReport(opened, out, parseQuantity))
  print(path)
  warnings.forEach(warn)
  if (missing > 0) process.exitCode = exitCodes.incomplete
}
