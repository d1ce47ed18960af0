// Tests a diagnosis by further runs, with the same random numbers: which faults matter, and which remedies are enough.

import { quantity } from '../../../analysis/chart/amounts.ts'
import { many } from '../../../analysis/methods/words.ts'
import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import { activeFaults } from '../../../models/systems/parts/faults-of-system.ts'
import type { StudyOptions } from '../../run/sweep/run-study.ts'
import type { Assignment } from '../../study/design.ts'
import { runSteps } from '../cheapest/find-cheapest.ts'
import { criterionOf, parametersOrReason } from '../cheapest/question.ts'
import { SequentialTest } from '../cheapest/sequential-test.ts'
import { findFirst } from '../limit/find-limit.ts'
import { diagnose, type Diagnosis } from './diagnose.ts'
import { remediesFor, shorterFaults, type Shortfall, type Step } from './remedies.ts'

type Options = Omit<StudyOptions, 'sampler'>

/** What one remedy may take: replications of one value, and events of one round of its search, which take some seconds. */
const budget = { replications: 100, events: 1e7 }

/** The diagnosis of the same replications after a change; undefined if they cannot be run. */
async function diagnoseWith(
  change: Assignment,
  { study, diagnosis }: Shortfall,
  options: Options,
): Promise<Diagnosis | undefined> {
  const { objective, runs, seen } = diagnosis
  const criterion = criterionOf(study, study.statesWindow, { until: objective.expression.text })
  const test = new SequentialTest(
    criterion,
    parametersOrReason(() => study.at(change).values),
  )
  await runSteps(criterion, [test.sample(runs.length)], options)
  options.signal?.throwIfAborted()
  return test.verdict === 'refused' || test.verdict === 'error'
    ? undefined
    : diagnose(study.model, test.runs, objective, seen)
}

/** Of more faults than this, none is tried alone. */
const mostFaults = 6

const faultNouns: Readonly<Record<PartFault['kind'], string>> = {
  slow: 'slowdown',
  crash: 'crash',
  partition: 'partition',
  load: 'change of load',
  fail: 'errors',
  delay: 'delay',
  loss: 'packet loss',
  rollout: 'rollout',
  churn: 'repeated crashes',
}

/**
 * Repeats the runs without faults and, if that helps, with each fault alone. The traces of a harmless fault can
 * mislead the rules, so where there is one, the reason is taken from the runs with the most harmful fault alone.
 * @returns the shortfall with `trials` in its diagnosis
 * @throws when the signal has stopped it
 */
export async function tryFaults(shortfall: Shortfall, options: Options): Promise<Shortfall> {
  const { diagnosis, study } = shortfall
  const { seen, runs, missed } = diagnosis
  const { faults } = activeFaults(seen.p)
  const without = faults.length === 0 ? undefined : await diagnoseWith({ faults: 'none' }, shortfall, options)
  if (without === undefined) return shortfall
  const miss = ({ missed: { length } }: Diagnosis): string =>
    length === 0 ? 'no run misses' : `${length} of ${many(runs.length, 'run')} ${length === 1 ? 'misses' : 'miss'}`
  const matter = without.missed.length < missed.length
  const trials = [
    `Without the ${faults.length === 1 ? 'fault' : 'faults'}, ${miss(without)} the objective${matter ? '' : ' too'}.`,
  ]
  // The canonical text of faults is a list of flat mappings.
  const texts = String(study.values['faults']).match(/\{[^}]*\}/g)!
  const each: (Diagnosis & { fault: string })[] = []
  for (const [i, { kind, at = 0, parts }] of matter && faults.length > 1 && faults.length <= mostFaults
    ? faults.entries()
    : []) {
    const alone = await diagnoseWith({ faults: `[${texts[i]}]` }, shortfall, options)
    if (alone === undefined) continue
    const hasTwin = faults.some((other, j) => j !== i && other.kind === kind && (other.at ?? 0) === at)
    const fault = `the ${faultNouns[kind]} at ${quantity(at, 's')}${hasTwin ? ` (${parts.join(', ')})` : ''}`
    trials.push(`With only ${fault}, ${miss(alone)} it.`)
    each.push({ ...alone, fault })
  }
  const [worst, ...others] = each.toSorted((a, b) => b.missed.length - a.missed.length)
  if (!worst?.missed.length || others.every((one) => one.missed.length > 0))
    return { ...shortfall, diagnosis: { ...diagnosis, trials } }
  const headline = `It does not withstand ${worst.fault}.`
  const sentences = ['The following is measured with this fault alone.', worst.headline, ...worst.sentences]
  return { ...shortfall, diagnosis: { ...worst, headline, sentences, trials, seen, runs, missed } }
}

/** A change of one parameter with which the setting meets the objective. */
export interface Enough extends Step {
  readonly parameter: string
  /** Whether the runs show this with confidence. False if the point estimates meet it, but the runs were too few. */
  readonly isShown: boolean
}

/** By how much a remedy may lower the success rate: a drop this small may be chance. */
const chance = 0.02

/**
 * Yields the smallest change of each remedy that meets the objective, by the search of `meanwhile limit` over its steps.
 * @throws when the signal has stopped it
 */
export async function* findEnough(shortfall: Shortfall, options: Options): AsyncGenerator<Enough> {
  const { study, diagnosis } = shortfall
  const { names, text } = diagnosis.objective.expression
  // Giving up on slow requests meets a bound on latency too, but is no remedy.
  const successes = new Set(names.map((name) => `${name.split('.')[0]}.success`))
  const floors = [...successes].flatMap((name) => {
    const floor = (diagnosis.seen.responses[name] ?? 0) - chance
    return floor > 0 && !names.includes(name) ? `${name} >= ${floor}` : []
  })
  const question = { until: [`(${text})`, ...floors].join(' and '), atMost: budget.replications }
  let isFound = false
  for (const { parameter, steps, isOrdered } of [...remediesFor(shortfall), ...shorterFaults(diagnosis)]) {
    if (parameter === 'intensity' && isFound) return
    for (const some of isOrdered ? [steps] : steps.map((step) => [step])) {
      const changes = some.map(({ value }) => ({ [parameter]: value }))
      const found = await findFirst(study, changes, question, { ...options, events: budget.events })
      if (found === undefined) continue
      // An objective can hold on average while a run misses it, which the next diagnosis would then report.
      let { index } = found
      while (index < some.length && (await diagnoseWith(changes[index]!, shortfall, options))?.missed.length !== 0)
        index += Math.max(1, Math.min(1 + index - found.index, some.length - 1 - index))
      if (index >= some.length) continue
      yield { parameter, ...some[index]!, isShown: found.isShown }
      isFound = true
      break
    }
  }
}
