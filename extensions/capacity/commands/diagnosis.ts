import { commandLine } from '../../../analysis/command-line.ts'
import { overloadsInRun } from '../../../experiments/checks/lint/system-rules.ts'
import { codeWarnings } from '../../../experiments/run/executor/executor.ts'
import { runSteps } from '../search/find-cheapest.ts'
import { criterionOf } from '../search/question.ts'
import { SequentialTest } from '../search/sequential-test.ts'
import { overloadsInWords } from '../diagnose/causes.ts'
import { diagnose } from '../diagnose/diagnose.ts'
import type { Shortfall } from '../diagnose/remedies.ts'
import { findEnough, tryFaults } from '../diagnose/trials.ts'
import type { StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import { doubtsOfStudy, settingOf, type SettingOptions, type ThreadOptions } from '../../../cli/options/options.ts'
import { searching } from './search-options.ts'
import { exitCodes, print } from '../../../cli/terminal/terminal.ts'

const printLines = (lines: readonly (string | undefined)[]): void =>
  print(
    lines
      .filter((line) => line !== undefined)
      .join('\n')
      .replaceAll('\u00A0', ' '),
  )

/** `meanwhile explain --until`: whether a system meets an objective, why, and what would be enough. */
export async function printDiagnosis(
  name: string,
  until: string,
  options: SettingOptions & ThreadOptions,
): Promise<void> {
  const study = await settingOf(name, options)
  const { model, values, description, from } = study
  if (model.system === undefined)
    throw new Error(`--until needs a system of parts, and ${model.name} is none. For a model, use meanwhile limit.`)
  const criterion = {
    ...criterionOf(study, { until, within: 'none', atMost: 100 }),
    keepsLength: true,
  } as const
  const doubts = await doubtsOfStudy(study)
  await searching(study, options, async (running) => {
    const test = new SequentialTest(criterion, values)
    for (const steps of [test.sample(description.replications), test.decide(), test.complete()]) {
      await runSteps(criterion, [steps], running)
      running.signal?.throwIfAborted()
    }
    if (test.verdict === 'error') throw new Error(test.reason)
    if (test.verdict === 'undecided') doubts.push(`After ${test.runs.length} runs, ${test.reason}.`)
    const verdict = doubts.length > 0 ? 'is undecided' : test.fails ? 'is missed' : 'holds'
    const levels = Object.fromEntries((from?.description.factors ?? []).map((one) => [one.name, one.levels]))
    const first = {
      study,
      diagnosis: diagnose(model, test.runs, criterion.objective),
      levels,
      suggested: from?.content.lesson?.set,
    }
    const { missed, seen, isUnmeasured } = first.diagnosis
    const isUnsteady = test.verdict === 'overloaded' && missed.length === 0
    if (test.verdict === 'undecided' && !isUnmeasured) doubts.push('Longer runs (--horizon) may decide it.')
    const counts = isUnsteady || isUnmeasured ? '' : ` Runs that miss it: ${missed.length} of ${test.runs.length}.`
    printLines([
      model.title,
      '',
      `The objective ${until} ${verdict}.${counts}`,
      ...doubts,
      ...test.caveats,
      ...codeWarnings(test.runs),
      '',
    ])
    if (doubts.length > 0) process.exitCode = exitCodes.incomplete
    if (isUnmeasured) return printLines(first.diagnosis.sentences)
    if (isUnsteady)
      return printLines([
        'It has no steady state, though these runs are too short to show that.',
        ...overloadsInRun({ ...study, accepted: [] }),
      ])
    if (test.verdict === 'undecided' && test.isRecovering)
      return printLines([
        'The system is still getting over its start. Give it a longer --warm-up and --horizon before you change it.',
      ])
    const isShort = missed.length > 0 && verdict !== 'holds'
    const shortfall = isShort ? await tryFaults(first, running) : first
    const { headline, sentences, trials = [] } = shortfall.diagnosis
    printLines([
      missed.length > 0 && missed.length < test.runs.length ? 'In the runs that miss it:' : undefined,
      verdict === 'holds' ? headline : headline.replace(/^It holds/, 'It holds in these runs'),
      ...sentences,
      ...overloadsInWords(seen, shortfall.diagnosis),
      ...trials,
    ])
    if (isShort) await printRemedies(shortfall, running)
  })
}

async function printRemedies(shortfall: Shortfall, running: Omit<StudyOptions, 'sampler'>): Promise<void> {
  print('')
  let count = 0
  for await (const { parameter, twins, value, words, isShown } of findEnough(shortfall, running)) {
    if (count++ === 0) print('Any of these is enough:')
    const text = shortfall.study.model.parameters[parameter]!.format(value)
    const option = commandLine([parameter, ...twins].flatMap((name) => ['--set', `${name}=${text}`]))
    const notes = [words, !isShown && 'probably: the runs were too few to decide'].filter(Boolean).join('; ')
    printLines([`  ${option}${notes && `  (${notes})`}`])
  }
  if (count > 0) return
  const next = shortfall.diagnosis.isServiceTime
    ? 'No size shortens these calls: make them faster or rarer, or do not wait for them.'
    : 'To combine several, use meanwhile best.'
  print(`None of the single changes that were tried is enough. ${next}`)
}
