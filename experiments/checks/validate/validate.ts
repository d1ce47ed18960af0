/**
 * Validates models: simulates the claims in each `validation.ts`, and compares the results with theory or a paper.
 *
 * This file plans the runs; claims about one setting share their runs. An undecided claim gets more replications, up to
 * six times its own number. `judge-claim.ts` gives the verdicts, and the extension `rare` judges the claims that need splitting.
 * The claims of a study are another matter: see `analysis/claims/`.
 * @module
 */
import type { RunRecord } from '../../../analysis/record.ts'
import type { Claim, Claims, OrderClaim, Setting } from '../../../models/framework/model/claims/claim.ts'
import { steadyWindow } from '../../../models/framework/model/steady-window.ts'
import { checkClaim, isRare, settingsOf } from '../../../models/framework/model/claims/check-claim.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { inBaseUnits } from '../../../models/framework/run-length/run-length.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { makePlan, type RunSpec } from '../../study/design/plan.ts'
import { pointId } from '../../study/design/run-id.ts'
import { sampleOf, type SampleSize } from '../../study/design/sample.ts'
import { type Executor, recordsOf } from '../../run/executor/executor.ts'
import { registerModel } from '../../inputs/user-model/register-model.ts'
import { modelData } from '../../study/files/model-data.ts'
import { defaultSeed } from '../../study/run-settings/run-settings.ts'
import { finalRule, judgeClaim, type ClaimResult, type JudgedResult } from './judge-claim.ts'
import { largest } from '../../../models/framework/values/extremes.ts'

export type { ClaimResult } from './judge-claim.ts'

/** A claim and the runs by which it is judged. */
export interface PlannedClaim {
  readonly claim: Claim | OrderClaim
  readonly model: Model
  /** The runs for a number of replications of a setting; a smaller number gives a prefix. */
  readonly specs: (replications: number, setting: Setting) => readonly RunSpec[]
  /** What the claim compares, each beside its own parameters. */
  readonly settings: readonly Setting[]
  /** Maximum number of replications. */
  readonly mostReplications: number
  replications: number
}

interface Sample {
  readonly size: SampleSize
  readonly salt: string
}

interface Options {
  readonly executor: Executor
  /** Random seed in place of what the claims say: a claim that is true does not depend on it. */
  readonly seed?: string | undefined
  /** Judged in place of the claims of the models. */
  readonly claims?: Claims
  /** The words of a claim: the others are left out. */
  readonly only?: string
  /** How many of the claims, drawn by a salt; those that share their runs are mostly drawn together. */
  readonly sample?: Sample
  /** How many of the claims of each model, drawn in the same way. */
  readonly perModel?: Sample
  readonly signal?: AbortSignal | undefined
}

/** Maximum multiple of its requested replications that a claim gets. */
const mostTimes = 6

/**
 * Simulates the claims of some models and judges each expected value.
 * @param names of models, or the paths of their files
 * @returns the results in the order of models, claims and metrics; undefined when the signal stopped it
 * @throws when a claim names a parameter or metric that its model does not have
 */
export async function validate(names: readonly string[], options: Options): Promise<ClaimResult[] | undefined> {
  const { executor, seed, only, sample, perModel, signal } = options
  const candidates: PlannedClaim[] = []
  for (const name of names) {
    const { model, ...known } = await registerModel(name)
    const claims = options.claims ?? (await known.claims())
    const wanted = only === undefined ? claims : claims.filter(({ claim }) => claim === only)
    const ofModel = wanted.map((claim) => planClaim(model, claim, seed))
    for (const one of sampled(ofModel, perModel)) candidates.push(one)
  }
  const planned = sampled(candidates, sample)
  const records = new Map<string, RunRecord>()
  const ofMeans = planned.filter(({ claim }) => !isRare(claim))
  let wanted = ofMeans
  for (;;) {
    // Claims about one setting share their runs.
    const specs = new Map(wanted.flatMap(specsOf).map((spec) => [spec.id, spec]))
    for (const id of records.keys()) specs.delete(id)
    const made = await recordsOf(executor, [...specs.values()], signal)
    if (made.length < specs.size) return undefined
    for (const record of made) records.set(record.id, record)
    // The number of runs needed depends on the seed: claims with too wide an interval get more.
    wanted = ofMeans.filter((one) => addReplications(one, records))
    if (wanted.length === 0) break
  }
  const results: ClaimResult[] = []
  for (const one of planned) {
    const { model, claim } = one
    if (!isRare(claim)) {
      for (const { result } of judge(one, records, finalRule(model))) results.push(result)
      continue
    }
    const { extensions } = await import('../../../extensions/index.ts')
    const { judgeRareClaim } = await extensions.rare.loadJudge()
    const result = await judgeRareClaim(model, claim, { seed, signal })
    if (result === undefined) return undefined
    results.push(result)
  }
  return results
}

function sampled(planned: readonly PlannedClaim[], sample: Sample | undefined): readonly PlannedClaim[] {
  if (sample === undefined) return planned
  const firstRuns = planned.map(({ specs, settings }) => specs(1, settings[0]!)[0]!.id)
  return sampleOf(firstRuns, sample.size, sample.salt).map((position) => planned[position]!)
}

function specsOf({ settings, specs, replications }: PlannedClaim): RunSpec[] {
  return settings.flatMap((setting) => specs(replications, setting))
}

/** Gives a claim that is undecided for want of precision more replications, if it may have more; false otherwise. */
function addReplications(planned: PlannedClaim, records: ReadonlyMap<string, RunRecord>): boolean {
  const { mostReplications, replications } = planned
  const undecided = judge(planned, records).filter(({ result }) => result.verdict === 'undecided')
  if (undecided.length === 0 || undecided.some(({ result }) => result.error !== undefined)) return false
  const needed = largest(undecided.map((one) => one.needed))
  planned.replications = Math.min(mostReplications, Math.max(replications + 1, needed))
  return planned.replications > replications
}

/** @throws when the claim names a parameter or metric that the model does not have */
export function planClaim(model: Model, claim: Claim | OrderClaim, givenSeed?: string): PlannedClaim {
  checkClaim(model, claim)
  const { warmUp = 0, horizon, replications, seed = defaultSeed } = inBaseUnits(claim.run ?? model.run)
  const planned = {
    study: 'validation',
    model: model.name,
    program: model.program,
    ...modelData(model),
    seed: givenSeed ?? seed,
    warmUp,
    horizon,
  }
  const specs = (count: number, setting: Setting): readonly RunSpec[] => {
    const { values } = resolveParameters(model, { ...claim.parameters, ...setting })
    // A claim that does not say how long to run is about default runs.
    const usual = claim.run === undefined ? steadyWindow(model, values) : undefined
    const windows = usual && { windows: { [pointId(values)]: usual } }
    return makePlan({ ...planned, ...windows, replications: count }, [values]).specs
  }
  return { claim, model, specs, settings: settingsOf(claim), mostReplications: mostTimes * replications, replications }
}

function judge(
  { claim, model, specs, replications }: PlannedClaim,
  records: ReadonlyMap<string, RunRecord>,
  rule?: ReturnType<typeof finalRule>,
): JudgedResult[] {
  return judgeClaim(model, claim, (setting) => specs(replications, setting).map(({ id }) => records.get(id)!), rule)
}
