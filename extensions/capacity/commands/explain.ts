import { Option } from 'commander'
import { formatValue } from '../../../analysis/format.ts'
import type { RunRecord } from '../../../analysis/record.ts'
import type { SingleRunStudy } from '../../../experiments/study/run-settings/single-run.ts'
import { planOf, type RunSpec } from '../../../experiments/study/design/plan.ts'
import { hasServiceKeys } from '../../../models/framework/model/has-services.ts'
import { hasNetwork, isBreach, withoutMessages } from '../../../models/framework/network/stated.ts'
import type { Command } from '../../../cli/options/command.ts'
import { makeRun } from '../../../cli/options/chosen-executor.ts'
import {
  doubtsOfStudy,
  integerUpTo,
  settingOf,
  type SettingOptions,
  type ThreadOptions,
} from '../../../cli/options/options.ts'
import { print, warn } from '../../../cli/terminal/terminal.ts'
import { largest, smallest } from '../../../models/framework/values/extremes.ts'
import { countLimits } from '../../../models/framework/values/limits.ts'

interface ExplainOptions extends SettingOptions, ThreadOptions {
  until?: string
  results?: string
  intervals: number
}

export function addExplain(program: Command): void {
  program
    .command('explain')
    .argument('<model>', 'study file with a system or a network, or name of a model that supports explain')
    .description(
      'show how one run became overloaded, what failed and whether it recovered; on a network, where its time went',
    )
    .takes('set', 'seed', 'warmUp', 'horizon')
    .option(
      '--intervals <n>',
      'number of equal intervals into which the run is divided; each gives one value per metric',
      integerUpTo(countLimits.intervals),
      100,
    )
    .addOption(
      new Option(
        '--until <condition>',
        'objective of a system: in place of the timeline, find why the objective is missed and which changes would meet it',
      ).conflicts('intervals'),
    )
    .option('--results <folder>', 'with --until: folder for the saved runs (default: results/.searches/<model>)')
    .takes('fresh', 'jobs', 'memory')
    .examples([
      ['meanwhile explain my-system.yaml --set clients.rate=300/s', 'timeline of the system at this load'],
      ['meanwhile explain protocols/two-phase-commit', 'where the time of a transaction goes'],
      ["meanwhile explain systems/rolling-deploy --until 'clients.success > 99%'", 'cause and remedies'],
    ])
    .addHelpText('after', 'To see why a sweep would repeat a saved run, use: meanwhile why\n')
    .action(explain)
}

async function explain(name: string, options: ExplainOptions): Promise<void> {
  if (options.until !== undefined) return (await import('./diagnosis.ts')).printDiagnosis(name, options.until, options)
  if ((options.warmUp ?? options.results) !== undefined)
    throw new Error('--warm-up and --results need --until: the timeline shows one whole run, and saves nothing.')
  // The whole run is shown, so a horizon within the usual warm-up is no mistake.
  const study = await settingOf(name, { ...options, ...(options.horizon && { warmUp: '0s' }), replications: 1 })
  const { model } = study
  for (const doubt of await doubtsOfStudy(study)) warn(doubt)
  const hasMessages = withoutMessages(model, study.values) === undefined
  const hasSigns = Object.keys(model.signs ?? {}).length > 0
  if (!hasSigns && !hasMessages)
    throw new Error(
      `${model.name} does not support explain; systems of parts and models on a network do. Use meanwhile run --trace instead, or --requests for one row per request.`,
    )
  const spec = planOf(study).specs[0]!
  const whole = { ...spec, warmUp: 0 }
  const run = (one: RunSpec): Promise<RunRecord> => makeRun(one, { ...options, limits: study.rules.limits })
  // Links and processors are judged over the measured time, which each interval restarts. So one run is undivided.
  const undivided = hasNetwork(spec.parameters) || hasMessages ? await run(whole) : undefined
  const watched =
    hasMessages && (undivided!.error === undefined || isBreach(undivided!.error))
      ? await (await import('./explain-operations.ts')).explainOperations(model, whole, spec.warmUp)
      : undefined
  if (undivided?.error !== undefined) throw new Error([undivided.error, watched?.causes ?? []].flat().join('\n'))
  const bottlenecks = (undivided?.remarks ?? []).filter(({ load }) => load !== undefined).map(({ text }) => text)
  const divided = (horizon: number): Promise<RunRecord> => run({ ...whole, intervals: options.intervals, horizon })
  const course = hasSigns ? await timelineText(study, divided, hasNetwork(spec.parameters)) : ''
  const { overloadsInRun } = await import('../../../experiments/checks/lint/system-rules.ts')
  const overloads = [...overloadsInRun(study), ...bottlenecks].join('\n')
  print([model.title, course, overloads, watched?.text].filter(Boolean).join('\n\n'))
}

/**
 * @param divided makes a run in intervals
 * @param isOnNetwork if so, an empty timeline does not mean that all is well, since links and processors are not on it
 */
async function timelineText(
  { model, values, description }: SingleRunStudy,
  divided: (horizon: number) => Promise<RunRecord>,
  isOnNetwork: boolean,
): Promise<string> {
  const { scatteredFailures, seriesOfWholeRun, throttling, timelineOf } = await import('../explain/timeline.ts')
  const { faultEntries, networkFaultEntries } = await import('../explain/disturbances.ts')
  const run = await seriesOfWholeRun(description.horizon, divided)
  const faults = [...faultEntries(model, values, run), ...networkFaultEntries(model, values)]
  const disturbed = smallest(faults.map(({ time }) => time))
  const observed = { ...run, ...(faults.length > 0 && { disturbed }) }
  const phases = hasServiceKeys(model) ? faults.map(({ time }) => time).sort((a, b) => a - b) : undefined
  const timeline = [...faults, ...timelineOf(model.metrics, model.signs!, observed, phases)].toSorted(
    (a, b) => a.time - b.time,
  )
  const times = timeline.map(({ time }) => formatValue(time, 's', 3))
  const width = Math.max(0, largest(times.map(({ length }) => length)))
  const ofWholeRun = [...scatteredFailures(model.signs!, model.metrics, observed), ...throttling(observed)].join('\n')
  const indented = (text: string): string => text.replace('\n', `\n${' '.repeat(width + 4)}`)
  const lines = timeline.map(({ text }, i) => `${times[i]!.padStart(width)}  ${indented(text)}`).join('\n')
  const calm = isOnNetwork
    ? ''
    : ofWholeRun
      ? 'No part stays saturated.'
      : 'Nothing unusual: no requests fail and no part stays saturated.'
  return [lines || calm, ofWholeRun].filter(Boolean).join('\n\n')
}
