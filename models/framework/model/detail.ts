/**
 * Levels of detail that are left to `auto`, such as `network.level`. A model chooses what its parameters already show
 * to be needed. If a run then finds its level too coarse, it is repeated at the finer one. The result remains a pure
 * function of the run.
 */
import { type Detail, type Refinement, refinementText, type Remark, valuesOf } from '../metrics/remark.ts'
import { canBeTooCoarse } from '../network/stated.ts'
import type { ParameterValues } from '../parameters/parameter.ts'
import type { Model } from './declaration.ts'
import { type Resolution, resolveAgain, resolvedPoint } from './resolve.ts'
import type { RunOfStudy } from './run.ts'

/** For each parameter, the finest value in any of the details. The choices of a parameter go from coarse to fine. */
export function finest({ parameters }: Model, details: readonly (Detail | undefined)[]): Detail | undefined {
  const finestDetail: Record<string, Refinement> = {}
  const rank = (name: string, { value }: Refinement): number => parameters[name]?.choices.indexOf(value) ?? -1
  for (const [name, refinement] of details.flatMap((detail) => Object.entries(detail ?? {})))
    if (finestDetail[name] === undefined || rank(name, refinement) > rank(name, finestDetail[name]))
      finestDetail[name] = refinement
  return Object.keys(finestDetail).length === 0 ? undefined : finestDetail
}

/**
 * What takes the place of `auto` at a design point: what the model chooses, or what is asked for if that is finer.
 * @param p resolved
 */
export function detailAt(model: Model, p: Resolution['resolved'], asked: Detail = {}): Detail | undefined {
  const chosen = Object.entries(model.chooses?.(p) ?? {}).filter(([name]) => p[name] === 'auto')
  return finest(
    model,
    chosen.flatMap(([name, needed]) => [needed && { [name]: needed }, asked[name] && { [name]: asked[name] }]),
  )
}

/** A design point with the level at which its runs begin in place of each `auto`. The coarsest choice follows `auto`. */
export function atFirstDetail(model: Model, point: ParameterValues): ParameterValues {
  const levels = Object.entries(model.chooses?.(resolvedPoint(model, point)) ?? {})
    .filter(([name]) => point[name] === 'auto')
    .map(([name, needed]) => [name, needed?.value ?? model.parameters[name]!.choices[1]!])
  return { ...point, ...Object.fromEntries(levels) }
}

/** The parameters of a run, with its detail in place of `auto`. */
export function resolveRun(model: Model, run: RunOfStudy): Resolution & { readonly detail?: Detail } {
  const stated = resolveAgain(model, run.parameters)
  const detail = detailAt(model, stated.resolved, run.leastDetail)
  return detail === undefined ? stated : { ...resolveAgain(model, { ...run.parameters, ...valuesOf(detail) }), detail }
}

/**
 * Executes a run, and repeats it while it asks for a finer level of detail that the user has left to `auto`.
 * @param why says why this attempt has a finer level than the last
 * @throws what an attempt throws, with the reason for its level
 */
export function* refining<Result extends { readonly remarks?: readonly Remark[] }>(
  model: Model,
  run: RunOfStudy,
  attempt: (run: RunOfStudy) => Generator<void, Result, void>,
  why?: string,
): Generator<void, Result, void> {
  let result: Result
  try {
    result = yield* attempt(run)
  } catch (error) {
    if (why !== undefined && error instanceof Error) error.message += `\n${why}`
    throw error
  }
  const { subject: name = '', finer } = result.remarks?.find((remark) => remark.finer !== undefined) ?? {}
  if (finer === undefined || (run.parameters[name] ?? model.parameters[name]!.default) !== 'auto') return result
  const leastDetail = { ...run.leastDetail, [name]: finer }
  return yield* refining(model, { ...run, leastDetail }, attempt, refinementText(name, finer))
}

/** Whether `refining` may repeat a run. */
export const mayBeRepeated = (model: Model, { parameters }: RunOfStudy): boolean =>
  model.network !== undefined && !model.network.ofRates && canBeTooCoarse(resolveAgain(model, parameters).resolved)
