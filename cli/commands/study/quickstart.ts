import { outputFolder } from '../../options/options.ts'
import type { Command } from '../../options/command.ts'
import { formatHalfWidth, formatNumber, formatPoint, right, table } from '../../terminal/table.ts'
import { note, print, stop } from '../../terminal/terminal.ts'

export function addQuickstart(program: Command): void {
  program
    .command('quickstart')
    .description('run one or two bundled studies from each area and summarise the results')
    .option('--all', 'run every bundled study (about ten minutes)', false)
    .takes('jobs')
    .option('--out <folder>', 'folder for the results', outputFolder, 'results/quickstart')
    .examples([['meanwhile quickstart', 'CSV, summary and charts in results/quickstart']])
    .action(quickstart)
}

async function quickstart({ jobs, out, all }: { jobs: number; out: string; all: boolean }): Promise<void> {
  const { quickstartStudies, headline, theoryAgreement } = await import('../../../experiments/run/sweep/quickstart.ts')
  const { loadStudy } = await import('../../../experiments/study/files/load-study.ts')
  const { runSweep, reportFailures } = await import('./sweep-report.ts')
  const rows: string[][] = []
  for (const { name, out: folder } of quickstartStudies(out, all)) {
    note(`${name} ...`)
    const result = await runSweep(await loadStudy(name), folder, { jobs })
    if (!result.complete)
      return stop(`${result.saved} of ${result.total} runs of ${name} saved; run the same command to resume.`)
    reportFailures(result)
    const row = headline(result)
    const { compared, inside } = theoryAgreement(result.summary)
    const value =
      row === undefined
        ? '-'
        : `${row.metric} = ${formatNumber(row.estimate)} ${formatHalfWidth(row.high - row.estimate)} ${row.unit}`
    const theory = compared === 0 ? '-' : `${inside} of ${compared}`
    const point = row === undefined ? '' : formatPoint(row.factors)
    rows.push([name, String(result.points), String(result.total), value, point, theory])
  }
  const counts = [right('Points'), right('Runs')]
  const columns = ['Study', ...counts, 'For example (95 % interval)', 'at', right('Theory in interval')]
  print(`${table(columns, rows)}\n\nTables and charts: ${out}/<study>/{runs.csv,summary.csv,manifest.json,charts/}`)
  print('Next: meanwhile list, meanwhile run queueing/mmc --set servers=12, meanwhile validate')
}
