/**
 * What a kind of part declares (`PartKind`), and what all parts of a system have in common. The kinds themselves are in
 * `models/parts/`.
 * - For a part's constructor: `options.ts`, `classes.ts` and `called-part.ts` read its parameters, `presets.ts` adds
 *   `like`.
 * - `formulas.ts` has a kind's role in the queueing formulas, and `settling.ts` how it settles. `common-settings.ts` has
 *   the parameters that mean the same in every kind.
 * - For a system: `system-parts.ts` pairs each described part with its kind, and gives its parameters and metrics their
 *   full names. `idle-in-system.ts` finds settings without effect. `faults-of-system.ts` declares the faults that
 *   `faults.ts` injects. `placement.ts` puts parts on a network, and `per-caller.ts` checks `copies: per-caller`.
 * - For observers: `time-spent.ts` splits latency by part, `drawing.ts` draws a system as text. `span.ts` traces the
 *   calls of requests, for `critical-path.ts` and `otlp.ts`.
 * @module
 */
import type { Simulation } from '../../../../engine/index.ts'
import type { Dependencies, EachFor, Trait } from '../../parameters/dependencies.ts'
import type { Metrics, Signs } from '../../metrics/metric.ts'
import type { AddedParameters, IfKeyed, Observed, Resolved, Responses } from '../../model/declaration.ts'
import type { Parameters } from '../../parameters/parameter.ts'
import type { SlowTime } from '../../run-length/slow-times.ts'
import { tellOfFile } from '../../parameters/data/input-texts.ts'
import { show } from '../../values/value-problem.ts'
import type { Calls } from '../calls/calls.ts'
import type { Copies } from '../calls/copies.ts'
import type { PartOf } from '../../model/description.ts'
import type { Placement } from './zones.ts'
import type { Flow, MeanTokens } from '../../model/load.ts'
import type { PartOptions } from './options.ts'
import type { Service } from '../calls/service.ts'
import { formulasProblem, type PartFormulas } from './formulas.ts'
import type { PartSettling } from './settling.ts'
import { didYouMean, suggest } from '../../values/suggest.ts'

/** What a part calls: nothing, optional or required services, or a choice among several. */
export type Wiring = 'nobody' | 'optional' | 'required' | 'choice'

const wirings: readonly Wiring[] = ['nobody', 'optional', 'required', 'choice']

/** The calls of a part and of its endpoints. */
export interface WiredCalls {
  readonly calls?: Calls | Copies | undefined
  /** Each endpoint by name, with its calls as one service. */
  readonly endpoints?: Readonly<Record<string, Service | undefined>> | undefined
}

/** What a kind with an `entrance` is given in place of `calls`. */
export interface ClientConnections {
  /**
   * Wires the calls of one copy.
   * @param client makes what stands between that copy and a part that it calls, once for each
   */
  connect(client: (called: Service | Copies) => Service): WiredCalls
  readonly placement: Placement | undefined
}

/** What a part is given besides its parameters. */
export interface Connections {
  /** Unique in its system; copies are called `web.1`, `web.2` and so on. */
  readonly name: string
  readonly calls?: Calls | Copies | undefined
  /** Makes the calls in parallel instead of in sequence. */
  readonly together?: boolean | undefined
  /** Other parts that it watches or changes, by the words of `refersTo`. */
  readonly others?: Readonly<Record<string, PartInstance | Copies>> | undefined
  /** The queues from which the copies that it scales pull their jobs: see `Reference.pulls`. */
  readonly queues?: readonly PartInstance[] | undefined
  /** @internal Set for a copy of clients in a system. */
  readonly isCopy?: boolean | undefined
  /** The classes of requests for which it keeps metrics. */
  readonly classes?: readonly string[] | undefined
  /** Options that differ for classes of requests, by the name of the class: see `readByClass`. */
  readonly byClass?: Readonly<Record<string, Readonly<Record<string, unknown>>>> | undefined
}

/** An instance of a part. `seen` has its metrics, over all copies, since the end of the warm-up. */
export interface PartInstance<M extends Metrics = Metrics> {
  readonly name: string
  readonly seen: { readonly [K in keyof M]: Responses<M>[K] | IfKeyed<M[K], Observed> }
  /** The metrics that its kind lists under `byClass`, for the requests of one of its `classes`. */
  seenOf?(name: string): Partial<Responses<M>> | undefined
  /** Set by the system if its kind `stops`. */
  onDone?: (() => void) | undefined
}

/** What the other parts of a system may do to one. */
export interface Around {
  /** Some caller cancels queued work when it gives up. */
  readonly dropsWaiting: boolean
  /** Some part may leave a balancer without any server. */
  readonly failsClosed: boolean
  /** Copies of the parts that it calls are added and removed. */
  readonly changesCopies: boolean
}

/** What a part watches or changes without calling it. */
export interface Reference {
  /** What it is, after `expected`: `the station to scale`. */
  readonly doc: string
  /** The kind that it has to be; undefined: any. */
  readonly part?: string
  /** @internal Set if the part sends jobs to it by a timer. */
  readonly isProbed?: true
  /** Whether it has to have copies. */
  readonly hasCopies?: boolean
  /** Present if it scales the copies: its parameters for their minimum and maximum, and its metric for their mean. */
  readonly keeps?: { readonly least: string; readonly most: string; readonly mean: string }
  /** Its switch that makes the copies pull from the queues in front of them: while that is on, it sets the consumers of these. */
  readonly pulls?: string
}

/** The declaration of a kind of part, like that of a model: the source of its options, its page and its use in study files. */
export interface PartKind<P extends Parameters = Parameters, M extends Metrics = Metrics> {
  /** In lower case with hyphens, equal to its folder below models/parts/. */
  readonly name: string
  /** What it is, in one sentence. */
  readonly title: string
  /** What a user has to know first; `describe` prints it below the title. */
  readonly caution?: string
  readonly parameters: P
  /** See `Model.added`. */
  readonly added?: AddedParameters<P>
  readonly metrics: M
  /** Its parameters that may differ by class of requests, and the metrics that it keeps for each class. */
  readonly byClass?: {
    readonly parameters?: readonly (keyof P & string)[]
    readonly metrics?: readonly (keyof M & string)[]
  }
  /** See `Model.dependsOn`. */
  readonly dependsOn?: Dependencies<P>
  /** See `Model.eachFor`. */
  readonly eachFor?: EachFor<P>
  /**
   * The attributes of a job that it uses: `true`, or what it does if all jobs are equal in one, as the words after its name:
   * `{ key: 'nearly always hits' }`. Default: unknown.
   */
  looksAt?(p: Resolved<P>): { readonly [T in Trait]?: string | true }
  /**
   * See `Model.always`; whatever the other parts do.
   * @param hasFaults whether faults may act on the system
   * @param around what other parts of the system may do to it
   */
  always?(p: Resolved<P>, hasFaults: boolean, around: Around): { readonly [K in keyof M]?: 0 | 1 }
  /**
   * Whether a job fails here, if at all, whatever becomes of the others: see `Laws.independent`. Default: not known.
   * @param hasQueues whether a job may have to wait for others anywhere in the system
   */
  failsAlone?(p: Resolved<P>, hasQueues: boolean): boolean
  /** See `Model.signs`. */
  readonly signs?: Signs<keyof M & string>
  /**
   * Why it has rejected many calls in a run and what would help, as sentences; undefined if it has nothing to say.
   * @param of the value of one of its metrics in that run
   */
  tellRejections?(name: string, p: Resolved<P>, of: (metric: keyof M & string) => number): string | undefined
  /** The parameter that limits its concurrent jobs: the one to raise when its `utilisation` is 1; `copies` if none sets the slots of a copy. */
  readonly places?: (keyof P & string) | 'copies'
  /**
   * How jobs flow through it. Without this the load of the parts behind it is unknown.
   * @param asked the tokens of the requests that reach it, if they state any
   */
  flow?(p: Resolved<P>, asked?: MeanTokens): Flow
  /**
   * Whether it serves every job that it admits in full, however long that waits. Only then is an overload certain to leave a
   * backlog that grows. Default: not known.
   */
  losesNoJob?(p: Resolved<P>): boolean
  /** Its role in the queueing formulas, or why it has none, such as `it forms batches`. Default: it has none. */
  readonly formulas?: PartFormulas<P, M> | string
  /** For a part that adapts in the course of a run: how to tell that it has not settled, beyond the trends of its metrics. */
  readonly settling?: PartSettling<P, M>
  /** What it may do to the other parts. */
  affects?(p: Resolved<P>): Partial<Around>
  /** For clients: whether they stop after a fixed amount of work, and then call their `onDone`. */
  stops?(p: Resolved<P>): boolean
  /** Its slow time scales, other than that of its queue: see `Pace`. */
  slow?(p: Resolved<P>): readonly SlowTime[]
  readonly calls: Wiring
  /** False for parts that act on their own and cannot be called, such as clients. */
  readonly isCalled?: boolean
  /**
   * Whether it stands for a machine, and so has its own host on a network. Default: if it calls nobody or has a number of
   * copies. Any other part is a library, which runs on the host of its caller.
   */
  readonly isServer?: boolean
  /** @internal The presets under which it stands for a machine. */
  readonly serverPresets?: readonly string[]
  /** Other parts that it watches or changes without calling them: words of a study file, such as `scales`. */
  readonly refersTo?: Readonly<Record<string, Reference>>
  /**
   * Faults that it supports besides those of any callable part: `slow` sets the `slowness` of its work, `load` the `pace` of clients,
   * `loss` the fraction of messages that it `passes`. Only stations and services can `pause`.
   */
  readonly suffers?: readonly ('slow' | 'load' | 'loss' | 'pause')[]
  /**
   * What is wrong with a combination of parameters, beginning with the name of one: `size is 3: expected ...`. The constructor should
   * pass it to `readOptions` too.
   * @param called kinds of the parts that it calls, in a system
   */
  check?(p: Resolved<P>, called?: readonly string[]): string | undefined
  /** Like `check`, for a part whose calls go to another host of a network. */
  checkOnNetwork?(p: Resolved<P>): string | undefined
  /**
   * The parameters and metrics of one part, where these depend on what it states. A metric `home.calls` is read from `seenOf('home')`.
   * @param given with the nested keys spelt out: `client.timeout`, `home.work`
   */
  declare?(given: PartOf): Partial<PartKind>
  /**
   * Present for a service, which always has copies and balances its own calls (`ClientConnections`). It makes one service of the copies,
   * for a caller of another kind.
   */
  entrance?(sim: Simulation, caller: string, copies: Copies): Service
  /** Creates an instance. */
  make(sim: Simulation, options: PartOptions<P> & Connections): PartInstance<M> | (PartInstance<M> & Service)
}

/** The `make` that each declaration of `formulas` or `losesNoJob` was written for. */
const makers = new WeakMap<object, unknown>()

/** A kind that copies another with a `make` of its own does not inherit what is true only of the other. */
const isOwn = (fact: object, { make }: PartKind): boolean => (makers.get(fact) ?? make) === make

/** The formulas of a kind, or why it has none. */
export function formulasOf(kind: PartKind): PartFormulas | string {
  const { formulas = 'its kind declares no formulas' } = kind
  if (typeof formulas === 'string') return formulas
  return isOwn(formulas, kind) ? formulas : 'its kind declares no formulas of its own'
}

/** Whether a part is known to serve every job that it admits. */
export const servesEveryJob = (kind: PartKind, p: Resolved<Parameters>): boolean =>
  kind.losesNoJob !== undefined && isOwn(kind.losesNoJob, kind) && kind.losesNoJob(p)

/** Keys that nothing would miss if they were misspelt. */
const facts = ['formulas', 'losesNoJob', 'settling', 'affects', 'checkOnNetwork']

/** Declares a kind of part. */
export function definePart<const P extends Parameters, const M extends Metrics>(kind: PartKind<P, M>): PartKind<P, M> {
  for (const fact of [kind.formulas, kind.losesNoJob])
    if (Object(fact) === fact && !makers.has(fact as object)) makers.set(fact as object, kind.make)
  const problem = typeof kind.formulas === 'object' && formulasProblem(kind.formulas as PartFormulas)
  if (problem) throw new TypeError(`The part "${kind.name}": ${problem}`)
  for (const key of Object.keys(kind).filter((one) => !facts.includes(one) && suggest(one, facts)))
    tellOfFile(`The part "${kind.name}" has the unknown key "${key}".${didYouMean(key, facts)}`)
  // A warning, since releases took any value.
  if (!wirings.includes(kind.calls))
    tellOfFile(
      `The part "${kind.name}" has calls: ${show(kind.calls)}; expected one of ${wirings.join(', ')}. Whom it calls is stated in the study.`,
    )
  return kind
}
