// Tests a diagnosis by further runs, with the same random numbers: which faults matter, and which remedies are enough.

import { quantity } from '../../../analysis/chart/amounts.ts'
import { list, many } from '../../../analysis/words.ts'
import { streamLabels } from '../../../engine/index.ts'
import type { PartFault } from '../../../models/framework/parameters/faults/part-faults.ts'
import { activeFaults, listedFaults } from '../../../models/framework/systems/parts/faults-of-system.ts'
import type { StudyOptions } from '../../../experiments/run/sweep/run-study.ts'
import type { Assignment } from '../../../experiments/study/factors/design.ts'
import { runSteps } from '../search/find-cheapest.ts'
import { criterionOf, parametersOrReason } from '../search/question.ts'
import { SequentialTest } from '../search/sequential-test.ts'
import { findFirst } from '../limit/find-limit.ts'
import { diagnose, type Diagnosis } from './diagnose.ts'
import { remediesFor, shorterFaults, type Shortfall, type Step } from './remedies.ts'
import { isInert } from '../../../models/framework/network/site-fault.ts'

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
  const criterion = criterionOf(study, { until: objective.expression.text })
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

/** With more faults than this, no fault is tried alone. */
const mostFaults = 6

const faultNouns: Readonly<Record<PartFault['kind'], string>> = {
  slow: 'slowdown',
  crash: 'crash',
  partition: 'partition',
  pause: 'pause',
  load: 'change of load',
  fail: 'errors',
  delay: 'delay',
  loss: 'packet loss',
  rollout: 'rollout',
  churn: 'repeated crashes',
}

/**
 * Repeats the runs without faults and, if that helps, with each fault alone. The traces of a harmless fault can
 * mislead the rules, so the reason is taken from runs without such faults, if as many of these miss the objective.
 * @returns the shortfall with `trials` in its diagnosis
 * @throws when the signal has stopped it
 */
export async function tryFaults(shortfall: Shortfall, options: Options): Promise<Shortfall> {
  const { diagnosis } = shortfall
  const { seen, runs, missed } = diagnosis
  const { faults } = activeFaults(seen.p)
  const siteFaults =
    seen.model.network && activeFaults(seen.p).intensity > 0 ? (seen.p['network.faults'] as []).length : 0
  const none = { ...(faults.length > 0 && { faults: 'none' }), ...(siteFaults > 0 && { 'network.faults': 'none' }) }
  const without = faults.length + siteFaults === 0 ? undefined : await diagnoseWith(none, shortfall, options)
  if (without === undefined || without.isUnmeasured) return shortfall
  const miss = ({ missed: { length } }: Diagnosis): string =>
    length === 0 ? 'no run misses' : `${length} of ${many(runs.length, 'run')} ${length === 1 ? 'misses' : 'miss'}`
  const faultsMatter = without.missed.length < missed.length
  const trials = [
    `Without the ${faults.length + siteFaults === 1 ? 'fault' : 'faults'}, ${miss(without)} the objective${faultsMatter ? '' : ' too'}.`,
  ]
  if (without.missed.length > 0 && without.headline !== diagnosis.headline)
    trials.push(`In those runs: ${without.headline}`)
  const apart =
    faultsMatter && siteFaults === 0 && faults.length > 1 && faults.length <= mostFaults
      ? separateFaults(diagnosis)
      : []
  const faultsParameter = shortfall.study.model.parameters['faults']!
  const withOnly = (some: typeof apart): Promise<Diagnosis | undefined> =>
    diagnoseWith({ faults: faultsParameter.parse(some.map(({ named }) => named)) }, shortfall, options)
  const harmless: typeof apart = []
  for (const fault of apart) {
    const alone = await withOnly([fault])
    if (alone !== undefined) trials.push(`With only ${fault.words}, ${miss(alone)} it.`)
    if (alone?.missed.length === 0) harmless.push(fault)
  }
  const harmful = apart.filter((fault) => !harmless.includes(fault))
  const rest = harmless.length > 0 && harmful.length > 0 ? await withOnly(harmful) : undefined
  if (rest === undefined || rest.missed.length < missed.length)
    return { ...shortfall, diagnosis: { ...diagnosis, trials } }
  const sentences = [
    ...rest.sentences,
    `These figures are from runs without ${list(harmless.map(({ words }) => words))}.`,
  ]
  return { ...shortfall, diagnosis: { ...rest, sentences, trials, seen, runs, missed } }
}

/** Each fault of a setting: as an entry of the parameter `faults`, and in words. */
function separateFaults({ seen }: Diagnosis): { named: PartFault; words: string }[] {
  const faults = listedFaults(seen.p).filter((fault) => !isInert(fault))
  // With its label for a name, a fault keeps its random numbers.
  const labels = streamLabels(faults)
  return faults.map((fault, i) => {
    const { kind, at = 0 } = fault
    const hasTwin = faults.some((other, j) => j !== i && other.kind === kind && (other.at ?? 0) === at)
    return {
      named: { ...fault, name: labels[i]! },
      words: `the ${faultNouns[kind]} at ${quantity(at, 's')}${hasTwin ? ` (fault ${i + 1})` : ''}`,
    }
  })
}

/** A change of one parameter with which the setting meets the objective. */
export interface Enough extends Step {
  readonly parameter: string
  /** See `Remedy`. */
  readonly twins: readonly string[]
  /** Whether the runs show this with confidence. False if the point estimates meet it, but the runs were too few. */
  readonly isShown: boolean
}

/** By how much a remedy may lower the success rate: a drop this small may be chance. */
const chance = 0.02

/**
 * The first of some changes that meets the objective, by the search of `meanwhile limit`, and in every diagnosed replication.
 * @throws when the signal has stopped it
 */
export async function firstEnough(
  changes: readonly Assignment[],
  shortfall: Shortfall,
  options: Options,
): ReturnType<typeof findFirst> {
  const { objective, seen } = shortfall.diagnosis
  const { names, text } = objective.expression
  // Giving up on slow requests meets a bound on latency too, but is no remedy.
  const successes = new Set(names.map((name) => `${name.split('.')[0]}.success`))
  const floors = [...successes].flatMap((name) => {
    const floor = (seen.responses[name] ?? 0) - chance
    return floor > 0 && !names.includes(name) ? `${name} >= ${floor}` : []
  })
  const question = { until: [`(${text})`, ...floors].join(' and '), within: 'none', atMost: budget.replications }
  const found = await findFirst(shortfall.study, changes, question, { ...options, events: budget.events })
  if (found === undefined) return undefined
  // An objective can hold on average while a run misses it, which the next diagnosis would then report.
  let { index } = found
  while (index < changes.length && (await diagnoseWith(changes[index]!, shortfall, options))?.missed.length !== 0)
    index += Math.max(1, Math.min(1 + index - found.index, changes.length - 1 - index))
  return index < changes.length ? { ...found, index } : undefined
}

/**
 * Yields the smallest step of each remedy that is enough.
 * @throws when the signal has stopped it
 */
export async function* findEnough(shortfall: Shortfall, options: Options): AsyncGenerator<Enough> {
  const { diagnosis } = shortfall
  if (diagnosis.isUnmeasured) return
  let isFound = false
  for (const { parameter, twins = [], steps, isOrdered } of [...remediesFor(shortfall), ...shorterFaults(diagnosis)]) {
    if (parameter === 'intensity' && isFound) return
    for (const some of isOrdered ? [steps] : steps.map((step) => [step])) {
      const changes = some.map(({ value }) => Object.fromEntries([parameter, ...twins].map((name) => [name, value])))
      const found = await firstEnough(changes, shortfall, options)
      if (found === undefined) continue
      yield { parameter, twins, ...some[found.index]!, isShown: found.isShown }
      isFound = true
      break
    }
  }
}
