/**
 * A user's files as runs see them. No variable at the top of a file outlasts a run: files whose variables change are evaluated afresh.
 * A *checking run* is a further run, with checks in those files, whose numbers are dropped: see `models/framework/model/checking-run.ts`.
 */
import type { Simulation } from '../../../engine/index.ts'
import type { Remark } from '../metrics/remarks.ts'
import type { Parameters } from '../parameters/parameter.ts'
import type { Model } from './declaration.ts'

export type Exports = Readonly<Record<string, unknown>>

/** The variable in which a program lists the lines whose warnings are silenced, such as `model.ts:12`. */
export const silencedVariable = '__meanwhileSilenced'

/** Whether a place, such as `lib/algorithms/cores/cores.ts:12`, is in the shared code that comes with a copy of a model. */
export const isCopiedLibrary = (place: string): boolean => /^lib\/(?:algorithms|framework|parts)\//.test(place)

/** A compiled file of the user, with all that it imports. */
export interface Program {
  /** Evaluates it afresh. */
  evaluate(): Exports
  /** An evaluation that is as good as fresh: the last one, if no run has changed it. Default: `evaluate`. */
  forRun?(): Exports
  /** Whether it is a copy of a bundled model whose code is as it was copied. */
  readonly isUnchangedCopy?: boolean
  /**
   * Tells a run that it uses this program.
   * @param parameters what `build` is about to get, if it is a model
   * @returns in a checking run, the program with its checks
   */
  join?(sim: Simulation, parameters?: RunParameters): Exports | undefined
  /** Present if it has an `await` at its top level. It must then be called before each run. */
  readonly prepare?: () => Promise<void>
}

/** The parameters of a run, and their declarations. */
export interface RunParameters {
  readonly values: object
  readonly declared: Parameters
}

/** What checks one program in one checking run. */
export interface ProgramChecks {
  /** Whether the rest of the checking run could change what they have found. */
  isUndecided(): boolean
  /** The mistakes and warnings, at the end of the checking run. */
  findings(given: Responses): Remark[]
  /** What may have made the checking run fail. */
  likelyCauses(): string[]
}

/** What a model returns for its metrics; empty if they cannot be read yet. */
export type Responses = Readonly<Record<string, unknown>>

export interface CheckingRun {
  readonly horizon: number
  readonly metrics: Model['metrics']
  /** The checks of each program in the run. */
  readonly checks: ProgramChecks[]
}

/** The programs that a run uses. */
export interface ProgramsOfRun {
  /** Present in a checking run. */
  readonly checking?: CheckingRun
  /** Whether it uses any. */
  hasPrograms?: boolean
  /** Whether one of them drops the result of a call that may be a wait. */
  mayDropWaits?: boolean
  /** Whether each of their functions, by its source, needs no copy of a list: see `user-code/list-readers.ts`. */
  listReaders?: Map<string, boolean>
  /** Whether it has a policy that was passed as a function, whose state a checking run would change. */
  hasPassedPolicy?: boolean
}

/** Only the runs that may get a checking run have an entry. */
export const programsOfRuns = new WeakMap<Simulation, ProgramsOfRun>()

/**
 * The model that a program exports, of which each run gets a fresh one.
 * @param first an evaluation of it, which only declares
 */
export function freshModel(first: Model, program: Program): Model {
  let next: Model | undefined
  // A parameter may resolve to a function of the program, which must be of the same evaluation as `build`.
  const upcoming = (): Model => (next ??= (program.forRun?.() ?? program.evaluate())['default'] as Model)
  const freshParameters = Object.entries(first.system === undefined ? { ...first.parameters } : {}).map(
    ([name, parameter]) => {
      const resolve = (value: never): unknown => upcoming().parameters[name]!.resolve(value)
      // A list of faults keeps its language on this function.
      return [name, { ...parameter, resolve: Object.assign(resolve, Reflect.get(parameter, 'resolve')) }]
    },
  )
  return {
    ...first,
    parameters: { ...first.parameters, ...Object.fromEntries(freshParameters) },
    ...(program.prepare && { prepare: () => program.prepare!().then(() => void (next = undefined)) }),
    build(sim, p) {
      const checked = program.join?.(sim, { values: p, declared: first.parameters })
      const model = (checked?.['default'] as Model | undefined) ?? upcoming()
      next = undefined
      return model.build(sim, p)
    },
  }
}

/** The `code` of the error that a program gets when it tries to read a file. To catch it is a mistake. */
export const fileReadError = 'ERR_PROGRAM_READS_FILE'
