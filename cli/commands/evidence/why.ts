import { join } from 'node:path'
import type { Command } from '../../options/command.ts'
import { table } from '../../terminal/table.ts'
import { print } from '../../terminal/terminal.ts'
import { largest } from '../../../models/framework/values/extremes.ts'

interface WhyOptions {
  results?: string | string[]
}

export function addWhy(program: Command): void {
  program
    .command('why')
    .argument('<study|run>', 'study file, bundled study or run id')
    .description('show which runs a sweep would have to recompute and why, or whether one saved run is up to date')
    .option(
      '--results <folder...>',
      'results folder of the study (default: results/<study>), or folders to search for the run (default: results)',
    )
    .examples([
      ['meanwhile why queueing/mmc', 'what has changed since the last sweep'],
      ['meanwhile why 3f9a12', 'check one run, given a prefix of its id'],
    ])
    .action(why)
}

async function why(given: string, options: WhyOptions): Promise<void> {
  const folders = [options.results ?? []].flat()
  if (/^[0-9a-f]{4,16}$/.test(given)) return await whyRun(given, folders.length === 0 ? ['results'] : folders)
  if (folders.length > 1) throw new Error(`--results ${folders.join(' ')}: a study has one results folder.`)
  const { studyOfFolder } = await import('../../../experiments/run/store/study-of-folder.ts')
  const { wantedRuns } = await import('../../../experiments/run/precision/files/wanted-runs.ts')
  const { explainPlan } = await import('../../../experiments/run/store/why.ts')
  const { withStoredIds } = await import('../../../experiments/run/store/stored-ids.ts')
  const { idRuleOf } = await import('../../../experiments/run/store/id-rule.ts')
  const whole = await studyOfFolder(given, folders[0])
  for (const { study: named, folder } of whole.study.variants) {
    const out = join(whole.out, folder)
    const study = withStoredIds(named, out)
    const { total, saved, reasons } = explainPlan(wantedRuns(study, out), out, idRuleOf(study))
    print(`${out}: ${saved} of ${total} runs are saved and up to date, ${total - saved} to do.`)
    const width = largest(reasons.map(({ runs }) => String(runs).length))
    for (const { text, runs } of reasons) print(`${String(runs).padStart(width)}  ${text}`)
  }
}

async function whyRun(id: string, folders: string[]): Promise<void> {
  const { findRun } = await import('../../../experiments/run/store/find-run.ts')
  const { codeChange } = await import('../../../experiments/run/store/why.ts')
  const { runCode } = await import('../../../experiments/run/store/code-hash.ts')
  const { Journal } = await import('../../../experiments/run/store/journal.ts')
  const { spec, folder, code, codeHash, record } = await findRun(id, folders)
  const { model, replication, seed, warmUp, horizon, parameters } = spec
  print(`Run ${spec.id} of study "${spec.study}" in ${folder}`)
  const ingredients = [
    ['model', model],
    ...Object.entries(parameters).map(([name, value]) => [`  ${name}`, String(value)]),
    ['seed', seed],
    ['replication', String(replication)],
    ['warm-up', `${warmUp} s`],
    ['horizon', `${horizon} s`],
    ['code', codeHash ?? 'not recorded'],
  ]
  print(table(['Input', 'Value'], ingredients))
  if (record?.stop === 'error') print(`The run failed, and a sweep would retry it: ${record.error ?? ''}`)
  else if (Journal.savedIds(folder, runCode(spec)).has(spec.id)) print('It is current: a sweep would reuse it.')
  else if (codeHash === runCode(spec).hash) print('It is current but not saved here: a sweep would repeat it.')
  else print(`A sweep would repeat the run: ${codeChange(runCode(spec), code)}.`)
}
