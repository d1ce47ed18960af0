import { commandLine } from '../../../analysis/command-line.ts'
import type { RunRecord, StudyDescription } from '../../../analysis/record.ts'
import type { FoundRun } from '../../../experiments/run/store/find-run.ts'
import type { Command } from '../../options/command.ts'
import { outputFile } from '../../options/options.ts'
import { makeRun } from '../../options/chosen-executor.ts'
import { exitCodes, note, printCsv } from '../../terminal/terminal.ts'

export function addRerun(program: Command): void {
  program
    .command('rerun')
    .argument('<run>', 'run id (first column of runs.csv), or a prefix of it')
    .description('repeat one run of a study, print its CSV row and check that it matches the saved row')
    .option('--results <folder...>', 'folders to search for the run', ['results'])
    .option('--trace <file>', 'write an event trace: .json for https://ui.perfetto.dev, .log for text', outputFile)
    .examples([
      ['meanwhile rerun 3f9a12', 'find the run by a prefix of its id'],
      ['meanwhile rerun 3f9a12 --trace odd.json', 'also write an event trace'],
      ['meanwhile rerun 3f9a12 --results results/published', 'search another folder'],
    ])
    .addHelpText('after', 'Exit code 3 when the row differs.\n')
    .action(rerun)
}

async function rerun(id: string, options: { results: string[]; trace?: string }): Promise<void> {
  const { findRun } = await import('../../../experiments/run/store/find-run.ts')
  const { privateInputsOf, requireInputs } = await import('../../../experiments/run/store/private-inputs.ts')
  const run = await findRun(id, options.results)
  requireInputs(privateInputsOf([run.spec.parameters], run.model.program))
  await noteCodeChange(run)
  const record = await repeatRun(run, options.trace)
  const { runsText } = await import('../../../analysis/csv/runs-text.ts')
  const { withComputed } = await import('../../../experiments/study/metrics/derived-metrics.ts')
  const study = run.study ?? (await describe(run))
  const text = runsText(study, [withComputed(record, study.metrics)])
  printCsv(text)
  if (record.error !== undefined) note(`error: ${record.error}`)
  verdict(run, text.split('\n')[1]!)
}

/** Compares the new CSV row with the saved one. The id, their first column, may differ without counting. */
function verdict({ row, folder, study }: FoundRun, again: string): void {
  if (row === undefined) {
    return study === undefined
      ? note(`${folder} has no runs.csv yet, so there is no row to compare with.`)
      : note(
          `${folder} has no rows to compare with. To compare its estimates: ${commandLine(['meanwhile', 'reproduce', folder])}`,
        )
  }
  const [before, now] = [row, again].map((text) => ({
    id: text.slice(0, text.indexOf(',')),
    rest: text.slice(text.indexOf(',')),
  }))
  if (before!.rest !== now!.rest) {
    process.exitCode = exitCodes.disagrees
    note(`Differs from the row in ${folder}/runs.csv, which is:\n${row}`)
  } else if (before!.id === now!.id) note(`Identical to the row in ${folder}/runs.csv.`)
  else note(`Identical to the row in ${folder}/runs.csv, which has it under another id: ${before!.id}.`)
}

async function noteCodeChange({ spec, code, codeHash }: FoundRun): Promise<void> {
  const { codeChange } = await import('../../../experiments/run/store/why.ts')
  const { runCode } = await import('../../../experiments/run/store/code-hash.ts')
  const now = runCode(spec)
  if (codeHash !== undefined && codeHash !== now.hash) note(`Since run ${spec.id} was made, ${codeChange(now, code)}.`)
}

async function repeatRun({ spec }: FoundRun, trace: string | undefined): Promise<RunRecord> {
  if (trace === undefined) return await makeRun(spec)
  const { watchRun } = await import('../run/watched-run.ts')
  const { failedRun } = await import('../../../experiments/run/executor/run-spec.ts')
  const { record, failure, interrupted, events } = await watchRun(spec, { trace })
  note(`Trace of ${events} events: ${trace}`)
  if (interrupted !== undefined) throw interrupted
  return record ?? failedRun(spec, failure ?? 'The run ended without a result.')
}

/** The columns of a study that has not been finished: all parameters and metrics of the model. */
async function describe({ spec, model }: FoundRun): Promise<StudyDescription> {
  const { studyOfRun } = await import('../../../experiments/study/run-settings/single-run.ts')
  return { ...studyOfRun({ model }, { parameters: {} }).description, name: spec.study }
}
