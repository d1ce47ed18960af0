import type { Finding } from '../../../experiments/checks/lint/lint.ts'
import type { Command } from '../../options/command.ts'
import { table } from '../../terminal/table.ts'
import { exitCodes, print, reportError, warn } from '../../terminal/terminal.ts'
import { typeFindings } from '../../terminal/type-check.ts'
import { FilesImported } from '../../../experiments/inputs/user-model/files-imported.ts'
import { folderOfResults } from '../../../experiments/study/files/saved-study.ts'

interface LintOptions {
  results?: string
  json?: boolean
  rules?: boolean
}

export function addLint(program: Command): void {
  program
    .command('lint')
    .argument('[studies...]', 'paths of study files, or names of bundled studies (default: all bundled)')
    .description(
      'check studies for common mistakes: too few replications, percentiles from few samples, unreadable charts',
    )
    .option('--results <folder>', 'also check this results folder; one study only (default: results/<study>, if any)')
    .option('--json', 'print the findings as JSON')
    .option('--rules', 'list the lint rules and the reason for each')
    .examples([
      ['meanwhile lint my-study.yaml', 'check one study'],
      ['meanwhile lint --rules', 'list the rules'],
    ])
    .addHelpText(
      'after',
      'If you name a study with a system, its answer by formula is printed first. It is not a finding, and --json omits it.\n' +
        'If your project has TypeScript installed, type errors in the files of the study are reported as warnings.\n' +
        'Exit code 1 if there is an error that the study does not accept; otherwise 0, even with warnings.\n' +
        'To accept a finding, give a reason in the study file:  accept: { few-replications: the model has no randomness }\n',
    )
    .action(lintStudies)
}

async function lintStudies(names: string[], { results, json, rules }: LintOptions): Promise<void> {
  const { lintRules, lintStudy, openFindings } = await import('../../../experiments/checks/lint/lint.ts')
  const { studyToRun } = await import('../../../experiments/study/files/study-to-sweep.ts')
  const { bundledStudies } = await import('../../../experiments/study/files/bundled.ts')
  const { measuredOfSweep } = await import('../../../experiments/run/sweep/measured-of-sweep.ts')
  const { answeredVariants } = await import('../../../experiments/study/resolved.ts')
  const { findingLines, countFindings } = await import('../../terminal/findings.ts')
  const { answerLines, answersOf } = await import('../../terminal/formulas.ts')
  if (rules === true) {
    const rows = lintRules.map(({ code, severity, why }) => [code, severity, why])
    print(table(['Rule', '', 'Why'], rows))
    return
  }
  if (results !== undefined && names.length !== 1)
    throw new Error('--results applies to a single study; name exactly one.')
  const all: Finding[] = []
  const answers: string[] = []
  let unreadable = 0
  for (const name of names.length > 0 ? names : bundledStudies().map((study) => study.name)) {
    try {
      const read = new FilesImported()
      const study = await studyToRun(name, {}, read)
      const folder = results ?? folderOfResults(study)
      for (const finding of lintStudy(study, folder)) all.push(finding)
      const ofTypes = await typeFindings(name, read)
      if (typeof ofTypes === 'string') warn(ofTypes)
      else for (const finding of ofTypes) all.push(finding)
      for (const variant of study.variants) await measuredOfSweep(variant.study, folder)
      for (const variant of names.length > 0 && json !== true ? answeredVariants(study) : []) {
        const found = answersOf(variant)
        const heading = names.length > 1 ? `${name}:\n` : ''
        if (found.length > 0) answers.push(`${heading}${answerLines(variant, found).join('\n')}\n`)
      }
    } catch (error) {
      // One broken study must not hide what is wrong with the others.
      reportError(error)
      unreadable += 1 + ((error as { others?: unknown[] }).others?.length ?? 0)
    }
  }
  const open = openFindings(all)
  if (json === true) print(JSON.stringify(all, undefined, 2))
  else {
    const accepted = all.length - open.length
    const aside = accepted === 0 ? '' : `; ${accepted} accepted`
    print([...answers, ...findingLines(open), `${countFindings(open, unreadable)}${aside}`].join('\n'))
  }
  if (unreadable > 0 || open.some(({ severity }) => severity === 'error')) process.exitCode = exitCodes.usage
}
