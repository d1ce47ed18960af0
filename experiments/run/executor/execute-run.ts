import { hasCode, isCodeKind, type System } from '../../../models/framework/model/description.ts'
import { isBuiltIn } from '../../../models/parts/kinds.ts'
import { relative } from 'node:path'
import { setImmediate as inNextTask } from 'node:timers'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { RunRecord } from '../../../analysis/record.ts'
import type { EventListKind, Simulation } from '../../../engine/index.ts'
import type { Model } from '../../../models/framework/model/definition.ts'
import { takeFiles, textOfValue } from '../../../models/framework/parameters/data/input-texts.ts'
import { plainSystemIn } from '../../../models/framework/parameters/programs.ts'
import { adviceOn, placeOfError } from '../../../models/framework/user-code/errors-of-programs.ts'
import { loadModel } from '../../../models/framework/catalogue/registry.ts'
import { packageRoot } from '../../../models/framework/package-root.ts'
import { decidedByFile, isOfPolicy } from '../../../models/framework/model/policy/policy.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import type { RunSpec } from '../../study/design/plan.ts'
import { lineAndCall } from '../../inputs/user-model/show-error.ts'
import { withFreeFactors } from '../../study/factors/free-factors.ts'
import {
  atFinalDetail,
  EndedEarly,
  RunFailed,
  type RunObserver,
  toEnd,
} from '../../../models/framework/model/simulate.ts'
import { hasServiceKeys } from '../../../models/framework/model/has-services.ts'
import { lookAtCriticalPath, type TimeOnPath } from '../../../models/framework/systems/parts/critical-path.ts'
import { lookAtTime, type TimeOfPart, type TimeSpent } from '../../../models/framework/systems/parts/time-spent.ts'
import { failedRun, runInStretches } from './run-spec.ts'
import { type Listener, watched } from './run-watch.ts'
import { withFieldsOfRun } from '../../../models/framework/model/fields.ts'

/** Cache of loaded models. A user's model is keyed by its compiled program, since a worker may get several versions. */
const models = new Map<string, Promise<Model>>()

/**
 * Executes one run in this thread. Never rejects: a run that throws gives a record with `stop: 'error'`.
 * @param listener receives progress reports
 */
export async function executeRun(spec: RunSpec, eventList?: EventListKind, listener?: Listener): Promise<RunRecord> {
  return await recordOf(() => modelOf(spec), spec, eventList, listener)
}

/** The model of a run, which may have come along with it. */
export async function modelOf(spec: RunSpec): Promise<Model> {
  takeFiles(spec.files)
  const key = JSON.stringify([spec.program ?? spec.model, spec.free])
  const model = await getOrInsert(models, key, () => firstLoad(spec))
  const ofPolicies = Object.entries(spec.parameters).filter(([name]) => isOfPolicy(model, name))
  if (ofPolicies.length === 0) return withFieldsOfRun(model, spec.parameters)
  const files = ofPolicies.map(([name, value]) => (decidedByFile(name) ? [name, value] : name))
  const whole = await getOrInsert(models, key + JSON.stringify(files), async () => {
    const { withPoliciesOfRuns } = await import('../../inputs/user-model/policy-file.ts')
    return await withPoliciesOfRuns(model, [spec.parameters])
  })
  return withFieldsOfRun(whole, spec.parameters)
}

async function firstLoad({ model, program, free }: RunSpec): Promise<Model> {
  const system = program === undefined ? undefined : await plainSystem(program)
  return withFreeFactors(system ?? (await loadModel(model, program)), free)
}

/** Like `executeRun`, with a function that loads the model. */
export async function recordOf(
  load: () => Promise<Model>,
  spec: RunSpec,
  eventList?: EventListKind,
  listener?: Listener,
): Promise<RunRecord> {
  let model: Model | undefined
  try {
    const loaded = (model = await load())
    await loaded.prepare?.()
    const watch = listener && watched(loaded, spec, listener)
    return await outsidePromises(loaded, () => toEnd(stretchesOf(loaded, spec, eventList, watch)))
  } catch (error) {
    return failureOf(spec, error, model)
  }
}

/** Like `executeRun`, but yields to the event loop every few milliseconds. */
export async function executeInTurns(
  spec: RunSpec,
  listener: Listener,
  eventList?: EventListKind,
  observer?: RunObserver,
): Promise<RunRecord> {
  let model: Model | undefined
  try {
    model = await modelOf(spec)
    await model.prepare?.()
    const watch = watched(model, spec, listener, (sim) => sim.pause())
    const begins = (sim: Simulation): void => {
      watch.begins?.(sim)
      observer?.begins?.(sim)
    }
    const final = observer === undefined ? spec : atFinalDetail(model, spec, watched(model, spec, listener))
    const stretches = stretchesOf(model, final, eventList, { ...observer, ...watch, begins })
    for (;;) {
      const { done, value } = await outsidePromises(model, () => stretches.next())
      if (done) return value
      await setImmediate()
    }
  } catch (error) {
    return failureOf(spec, error, model)
  }
}

/** The promises of the user's code can be settled within an event only from a task of the event loop, not from the continuation of an `await`. */
export function outsidePromises<T>({ system }: Model, work: () => T): T | Promise<T> {
  if (!hasCode(system)) return work()
  return new Promise((resolve, reject) =>
    inNextTask(() => {
      try {
        resolve(work())
      } catch (error) {
        reject(error)
      }
    }),
  )
}

/** The record of a run that has thrown. */
export function failureOf(spec: RunSpec, error: unknown, model?: Model): RunRecord {
  if (error instanceof EndedEarly) return failedRun(spec, error)
  const isOwn = model?.program !== undefined && model.system === undefined && error instanceof RunFailed
  return failedRun(spec, isOwn ? causeFirst(describeFailure(error)) : describeFailure(error))
}

/** The author of a model looks for the cause and its line, so the run and its parameters go to the end. */
const causeFirst = (message: string): string =>
  message.replace(/^Model (.*?) failed: (?:Process "process-\d+" failed at t=\S+ s: )?([^]*)/, '$2\nIn the run of $1.')

/** A run record with a latency breakdown. */
export interface FollowedRun extends RunRecord {
  readonly timeSpent: { readonly parts: readonly (TimeOfPart | TimeOnPath)[]; readonly basis: TimeSpent['basis'] }
}

/** Like `runInStretches`. If the spec asks for it, the run also measures in which parts its requests spend their time. */
export function* stretchesOf(
  model: Model,
  spec: RunSpec,
  eventList?: EventListKind,
  watch: RunObserver = {},
): Generator<void, RunRecord | FollowedRun, void> {
  if (spec.followsRequests !== true) return yield* runInStretches(model, spec, eventList, watch)
  let looker: TimeSpent<TimeOfPart | TimeOnPath> | undefined
  const begins = (sim: Simulation): void => {
    watch.begins?.(sim)
    const hasHops = hasServiceKeys(model) || model.system?.network !== undefined
    looker = hasHops ? lookAtCriticalPath(sim, spec.warmUp, model.system!) : lookAtTime(sim, spec.warmUp)
  }
  const record = yield* runInStretches(model, spec, eventList, { ...watch, begins })
  // A part of the user does not say how much of its time is waiting, unless it is made of built-in ones.
  const parts = looker!.table().map((row) => {
    const kind = model.system?.parts[row.part]?.part
    const isUnknown = row.wait === 0 && kind !== undefined && !isBuiltIn(kind) && !isCodeKind(kind)
    return isUnknown ? { ...row, wait: NaN, work: NaN } : row
  })
  return { ...record, timeSpent: { parts, basis: looker!.basis } }
}

/** The message for what a run has thrown; for a built-in error, with its place in the model's code if that is known. */
export function describeFailure(error: unknown): string {
  if (!(error instanceof Error)) return `The model threw ${String(error)}, which is not an Error.`
  // Our own errors say where they happened; those of JavaScript (TypeError, ...) need their place in the code.
  // The engine cannot know which line of a user has called it.
  let origin = error
  while (origin.cause instanceof Error) origin = origin.cause
  const builtIn = /^(Error|TypeError|RangeError|ReferenceError|SyntaxError)$/.test(origin.name)
  const place = builtIn
    ? (placeOfError(origin) ?? placeInModel(origin))
    : origin.name === 'SimulationError'
      ? placeOfError(origin)
      : undefined
  if (place === undefined) return error.message
  const [message, ...causes] = error.message.split(/(?=\nA likely cause)/)
  const advice = causes.join('') || (placeOfError(origin) === undefined ? '' : adviceOn(origin))
  return `${message} (${place})${advice}${lineAndCall(origin)}`
}

function placeInModel({ stack = '' }: Error): string | undefined {
  for (const line of stack.split('\n')) {
    const [, url, file, place] = /(file:\/\/)?(\/[^()]*\/models\/[^/]+\/[^()]*?):(\d+:\d+)\)?$/.exec(line) ?? []
    // A line of the framework tells the author of a model nothing.
    if (
      file !== undefined &&
      !/\/models\/framework\/(?:values|parameters|metrics|run-length|network|model)\//.test(file)
    )
      return `${relative(packageRoot, url === undefined ? file : fileURLToPath(`file://${file}`))}:${place}`
  }
  return undefined
}

/**
 * The model of a program that only describes a system of built-in parts; undefined for any other. It is what the program exports,
 * but to import the program would load every kind of part.
 */
async function plainSystem(program: string): Promise<Model | undefined> {
  const system = plainSystemIn(textOfValue(program) ?? '') as System | undefined
  if (system === undefined) return undefined
  const { loadKinds } = await import('../../../models/parts/kinds.ts')
  const { modelOfSystem } = await import('../../../models/framework/systems/system.ts')
  const names = Object.values(system.parts).map(({ part }) => part)
  return { ...modelOfSystem(system, await loadKinds(names)), program }
}
