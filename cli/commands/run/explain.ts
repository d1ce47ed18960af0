import { percent } from '../../../analysis/methods/words.ts'
import { planOf } from '../../../experiments/design/plan.ts'
import type { SingleRunStudy } from '../../../experiments/study/single-run.ts'
import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import { roundedQuantity } from '../../../models/contract/quantity.ts'
import type { Command } from '../../options/command.ts'
import { makeRun } from '../../options/chosen-executor.ts'
import { positiveInteger, settingOf, type SettingOptions, type ThreadOptions } from '../../options/options.ts'
import { print } from '../../terminal/terminal.ts'
import { largest, smallest } from '../../../analysis/extremes.ts'

interface ExplainOptions extends SettingOptions, Pick<ThreadOptions, 'memory'> {
  intervals: number
}

export function addExplain(program: Command): void {
  program
    .command('explain')
    .argument('<model>', 'study with a system, or name of a model that declares signs')
    .description('show how one run became overloaded, what failed, and whether it recovered')
    .takes('set', 'seed', 'horizon')
    .option('--intervals <n>', 'equal stretches of time that are looked at', positiveInteger, 100)
    .takes('memory')
    .examples([['meanwhile explain my-system.yaml --set clients.rate=300/s', 'what happens to it at this load']])
    .addHelpText('after', 'Why a sweep would do a saved run again is told by: meanwhile why\n')
    .action(explain)
}

async function explain(name: string, options: ExplainOptions): Promise<void> {
  const { storyOf } = await import('../../../experiments/explain/story.ts')
  const { overloadsInRun } = await import('../../../experiments/lint/system-rules.ts')
  const study = await settingOf(name, { ...options, warmUp: '0s', replications: 1 })
  const { model, description } = study
  if (model.signs === undefined || Object.keys(model.signs).length === 0)
    throw new Error(
      `${model.name} declares no signs of what happens in it: systems of parts do. Look at a run with --trace.`,
    )
  const { series, error } = await makeRun({ ...planOf(study).specs[0]!, intervals: options.intervals }, options)
  if (series === undefined) throw new Error(error)
  const faults = faultsOf(study)
  const disturbed = smallest(faults.map(({ time }) => time))
  const observed = { series, horizon: description.horizon, ...(faults.length > 0 && { disturbed }) }
  const story = [...faults, ...storyOf(model.metrics, model.signs, observed)].toSorted((a, b) => a.time - b.time)
  const times = story.map(({ time }) => roundedQuantity(time, 's'))
  const width = Math.max(0, largest(times.map(({ length }) => length)))
  print(`${model.title}\n`)
  print(
    story.length === 0
      ? 'Nothing out of the ordinary: nobody fails, nothing is full.'
      : story.map(({ text }, i) => `${times[i]!.padStart(width)}  ${text}`).join('\n'),
  )
  const overloads = overloadsInRun(study)
  if (overloads.length > 0) print(`\n${overloads.join('\n')}`)
}

/** Faults that come at a known time, once. */
function faultsOf({ model, values }: SingleRunStudy): { time: number; text: string }[] {
  const parameter = model.parameters['faults']
  if (parameter === undefined || model.system?.faults === undefined) return []
  const list = parameter.resolve(values['faults']!) as readonly PartFault[]
  return list.flatMap((fault) => {
    if (fault.kind === 'churn' || fault.every !== undefined) return []
    const by = 'by' in fault ? ` by ${String(fault.by)}` : ''
    const share =
      'share' in fault && fault.share !== undefined ? `, ${percent(Number(fault.share), 3)} of the calls` : ''
    const lasts = fault.for === undefined ? '' : `, for ${String(fault.for)} s`
    return [{ time: fault.at ?? 0, text: `fault: ${fault.kind} ${fault.parts.join(', ')}${by}${share}${lasts}` }]
  })
}
