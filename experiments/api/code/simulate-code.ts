import { withPercentiles } from '../../../analysis/percentiles.ts'
import { checkOptions, type OptionNames } from '../../../engine/index.ts'
import { type DesignPoint, planSettings, pointsOf, type RunSpec, specOf } from '../../study/design/plan.ts'
import type { Study } from '../../study/study.ts'
import { type CodeRun, type CodeTest, SeedFailed } from './code-test.ts'
import { errorText } from './event-text.ts'
import { type Judge, judgeOf, type Miss, percentilesIn } from './expectations.ts'
import type { ObservedRun } from './observed-run.ts'
import { RunProcess } from './run-process.ts'
import { studyOfTest } from './test-study.ts'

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
  const check = (name: string, given: unknown, value: unknown, least: number): number => {
    if (Number.isSafeInteger(value) && (value as number) >= least) return value as number
    throw new RangeError(`simulateCode: ${name} is ${JSON.stringify(given)}; expected an integer >= ${least}.`)
  }
  check('seeds', seeds, seeds, 1)
  if (seed !== undefined) return { first: check('seed', seed, seed, 0), count: 1 }
  const variable = process.env['MEANWHILE_SEED']?.trim() ?? ''
  if (variable === '') return { first: 1, count: seeds }
  return { first: check('MEANWHILE_SEED', variable, Number(variable), 0), count: 1 }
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
