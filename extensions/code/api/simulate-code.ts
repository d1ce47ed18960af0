/**
 * Implements `simulateCode`: runs a system with the user's code for many seeds, and stops at the first that fails.
 *
 * `code-test.ts` has the options, which `test-study.ts` turns into a study. Runs execute in a child process
 * (`run-process.ts`, `observed-run.ts`), out of reach of fake timers and mocks. A failed seed is replayed with a trace,
 * from which `requests.ts` and `story.ts` tell what a request waited for.
 *
 * `repeatable.ts` checks that a seed gives the same run twice, and `escapes.ts` finds what the seed does not control.
 * @module
 */
import { withPercentiles } from '../../../analysis/percentiles.ts'
import { checkOptions, type OptionNames } from '../../../engine/index.ts'
import {
  type DesignPoint,
  planSettings,
  pointsOf,
  type RunSpec,
  specOf,
} from '../../../experiments/study/design/plan.ts'
import type { Study } from '../../../experiments/study/study.ts'
import { type FurtherPercentile, metricNamed, percentilesAmong } from '../../../models/framework/metrics/percentiles.ts'
import { roundedQuantity } from '../../../models/framework/values/quantity.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import {
  type Expression,
  ExpressionProblem,
  parseExpression,
} from '../../../experiments/study/expression/expression.ts'
import { wordsIn } from '../../../experiments/study/expression/expression-tokens.ts'
import { type CodeRun, type CodeTest, type Expectation, SeedFailed } from './code-test.ts'
import { errorText } from './event-text.ts'
import type { ObservedRun } from './observed-run.ts'
import { RunProcess } from './run-process.ts'
import { studyOfTest } from './test-study.ts'
import type { Interest } from './requests.ts'
import { needsOneValue } from '../../../models/framework/metrics/levels.ts'
import { checkCount, countLimits } from '../../../models/framework/values/limits.ts'

const options: OptionNames<CodeTest> = {
  system: true,
  from: true,
  faults: true,
  set: true,
  horizon: true,
  warmUp: true,
  measure: true,
  seeds: true,
  seed: true,
  expect: true,
  trace: true,
  signal: true,
}

/** One for all tests of this thread: to start it and to warm it up takes longer than most of them. */
const runner = new RunProcess()

/** See `simulateCode`. */
export async function runSeeds(test: CodeTest): Promise<CodeRun[]> {
  checkOptions('simulateCode', test, options)
  if (typeof test.system !== 'string' && Object(test.system) !== test.system)
    throw new TypeError('simulateCode: expected "system": a map of parts, or the path of a study.')
  const { first, count } = seedsOf(test)
  runner.start()
  const study = await studyOfTest(test)
  const expectations = [test.expect ?? []].flat()
  const judges = expectations.map((one) => judgeOf(study.model, one))
  const percentiles = percentilesIn(study.model, [...expectations, ...(test.measure ?? [])])
  const wanted = { detail: test.trace === true ? 'all' : 'log', events: Infinity } as const
  const runs: CodeRun[] = []
  for (let seed = first; seed < first + count; seed++)
    for (const point of pointsOf(study)) {
      test.signal?.throwIfAborted()
      const spec = specOf({ ...planSettings(study), seed: String(seed) }, point, 0)
      const observed = await runner.run(spec, wanted)
      const { error, responses, remarks = [], fingerprint } = withPercentiles(observed.record, percentiles)
      const run = {
        seed,
        point: factorsAt(study, point),
        metrics: Object.fromEntries(Object.entries(responses).map(([name, value]) => [name, value ?? NaN])),
        log: observed.events.flatMap(({ kind, time, copy, text }) => (kind === 'log' ? { time, copy, text } : [])),
        trace: test.trace === true ? observed.events : [],
        // A single run has no confidence interval to be too short for.
        warnings: remarks.flatMap(({ kind, text }) => (kind === 'short' ? [] : text)),
        fingerprint,
      }
      const miss =
        error === undefined ? await firstMiss(judges, run) : { why: errorText(error), interest: 'last' as const }
      if (miss !== undefined) throw await failureOf(run, count, miss, spec, observed)
      runs.push(run)
    }
  return runs
}

function seedsOf({ seed, seeds = 1 }: CodeTest): { first: number; count: number } {
  const check = (name: string, given: unknown, value: unknown): number => {
    if (Number.isSafeInteger(value) && (value as number) >= 0) return value as number
    throw new RangeError(`simulateCode: ${name} is ${JSON.stringify(given)}; expected an integer >= 0.`)
  }
  checkCount('simulateCode: seeds', seeds, countLimits.runs)
  if (seed !== undefined) return { first: check('seed', seed, seed), count: 1 }
  const variable = process.env['MEANWHILE_SEED']?.trim() ?? ''
  if (variable === '') return { first: 1, count: seeds }
  return { first: check('MEANWHILE_SEED', variable, Number(variable)), count: 1 }
}

const factorsAt = ({ description }: Study, { parameters }: DesignPoint): CodeRun['point'] =>
  Object.fromEntries(description.factors.map(({ name }) => [name, parameters[name]!]))

async function firstMiss(judges: readonly Judge[], run: CodeRun): Promise<Miss | undefined> {
  for (const judge of judges) {
    const miss = await judge(run)
    if (miss !== undefined) return miss
  }
  return undefined
}

/** Replays a run that has failed, with a trace. */
async function failureOf(
  run: CodeRun,
  count: number,
  miss: Miss,
  spec: RunSpec,
  { record }: ObservedRun,
): Promise<SeedFailed> {
  const { seed, point, warnings } = run
  const replay = await runner.run(spec, { detail: 'all', events: 0, story: miss.interest })
  const isSame = replay.record.fingerprint === record.fingerprint && replay.record.error === record.error
  const settings = Object.entries(point).map(([name, value]) => `${name}=${value}`)
  const which = `Seed ${seed}${count > 1 ? ` of ${count}` : ''}${settings.length > 0 ? ` at ${settings.join(', ')}` : ''}`
  const lines = [
    `${which} failed: ${miss.why}`,
    `To replay it, give simulateCode the option "seed: ${seed}", or set MEANWHILE_SEED=${seed}.`,
    ...warnings.map((text) => `Warning: ${text}`),
    ...(isSame
      ? []
      : ['Warning: the replay below differs from the run that failed. "meanwhile repeatable" finds out why.']),
    '',
    replay.story,
  ]
  return new SeedFailed(seed, lines.join('\n').trimEnd(), 'cause' in miss ? { cause: miss.cause } : {})
}

/** Why a run has not met an expectation. */
interface Miss {
  readonly why: string
  /** The request that is likely to explain it. */
  readonly interest: Interest
  /** What a function has thrown. */
  readonly cause?: unknown
}

type Judge = (run: CodeRun) => Miss | undefined | Promise<Miss | undefined>

/** The further percentiles that some expectations or names ask for. */
function percentilesIn(model: Model, asked: readonly Expectation[]): FurtherPercentile[] {
  const words = asked.flatMap((one) => (typeof one === 'string' ? wordsIn(one).map(({ text }) => text) : []))
  return percentilesAmong(model.metrics, words)
}

/** @throws if it is neither a function nor a condition on the metrics of the model */
function judgeOf(model: Model, expectation: Expectation): Judge {
  if (typeof expectation === 'function') return ofFunction(expectation)
  const example = "such as 'clients.success > 99%'"
  if (typeof expectation !== 'string')
    throw new TypeError(
      `simulateCode: expect is ${String(expectation)}; expected a function, or a condition ${example}.`,
    )
  const names = [...Object.keys(model.metrics), ...percentilesIn(model, [expectation]).map(({ name }) => name)]
  try {
    const condition = parseExpression(expectation, names)
    const ofLevels = needsOneValue(model.metrics, condition.names)
    if (ofLevels !== undefined) throw new ExpressionProblem(ofLevels, 0)
    if (condition.yields === 'boolean') return ofCondition(model, condition)
    throw new ExpressionProblem(`it is neither true nor false; expected a condition ${example}`, 0)
  } catch (error) {
    if (!(error instanceof ExpressionProblem)) throw error
    throw new Error(`simulateCode: expect "${expectation}": ${error.message}.`, { cause: error })
  }
}

function ofFunction(check: (run: CodeRun) => unknown): Judge {
  return async (run) => {
    try {
      return (await check(run)) === false ? { why: 'the expectation returned false', interest: 'failed' } : undefined
    } catch (cause) {
      return { why: cause instanceof Error ? cause.message.trimEnd() : String(cause), interest: 'failed', cause }
    }
  }
}

function ofCondition(model: Model, condition: Expression): Judge {
  const { names, text } = condition
  const unitOf = (name: string): string => metricNamed(model.metrics, name)!.unit
  const interest = names.every((name) => unitOf(name) === 's') ? 'slowest' : 'failed'
  return ({ metrics }) => {
    // Without an observation, `not (latency > 1s)` would hold.
    if (!names.some((name) => Number.isNaN(metrics[name])) && condition.evaluate(metrics) === true) return undefined
    const values = names.map((name) =>
      Number.isNaN(metrics[name])
        ? `${name} has no observation`
        : `${name} is ${roundedQuantity(metrics[name]!, unitOf(name), 5)}`,
    )
    return { why: `expected ${text}, but ${values.join(', ')}`, interest }
  }
}
