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
    .argument('<model>', 'study file with a system, or name of a model that supports explain')
    .description('show how one run became overloaded, what failed, and whether it recovered')
    .takes('set', 'seed', 'horizon')
    .option(
      '--intervals <n>',
      'number of equal intervals into which the run is divided; each gives one value per metric',
      positiveInteger,
      100,
    )
    .takes('memory')
    .examples([['meanwhile explain my-system.yaml --set clients.rate=300/s', 'timeline of the system at this load']])
    .addHelpText('after', 'To see why a sweep would repeat a saved run, use: meanwhile why\n')
    .action(explain)
}

async function explain(name: string, options: ExplainOptions): Promise<void> {
  const { storyOf } = await import('../../../experiments/explain/story.ts')
  const { overloadsInRun } = await import('../../../experiments/lint/system-rules.ts')
  const study = await settingOf(name, { ...options, warmUp: '0s', replications: 1 })
  const { model, description } = study
  if (model.signs === undefined || Object.keys(model.signs).length === 0)
    throw new Error(`${model.name} does not support explain; systems of parts do. Use meanwhile run --trace instead.`)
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
      ? 'Nothing unusual: no requests fail and no part is saturated.'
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
