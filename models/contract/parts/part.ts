import type { Simulation } from '../../../engine/index.ts'
import type { Dependencies, EachFor, Trait } from '../dependencies.ts'
import type { Signs } from '../sign.ts'
import type { Metrics } from '../metric.ts'
import type { AddedParameters, Resolved, Responses } from '../model.ts'
import type { Parameters } from '../parameter.ts'
import type { SlowTime } from '../slow-times.ts'
import type { Calls } from './calls.ts'
import type { Copies } from './copies.ts'
import type { Flow } from './load.ts'
import type { PartOptions } from './options.ts'
import type { Service } from './service.ts'

/** Whom a part calls: nobody, services that it may or must have, or several of which it chooses one. */
export type Wiring = 'nobody' | 'optional' | 'required' | 'choice'

/** What a part is given beside its parameters. */
export interface Connections {
  /** Unique in its system; copies are called `web.1`, `web.2` and so on. */
  readonly name: string
  readonly calls?: Calls | Copies | undefined
  /** All calls at once and not one after the other. */
  readonly together?: boolean | undefined
  /** Other parts that it watches or changes, by the words of `refersTo`. */
  readonly others?: Readonly<Record<string, PartInstance | Copies>> | undefined
}

/** A part that was made: what it, or all of its copies together, have seen since the end of the warm-up, by metric. */
export interface PartInstance<M extends Metrics = Metrics> {
  readonly name: string
  readonly seen: Responses<M>
}

/** What the other parts of a system may do to one. */
export interface Around {
  /** Some caller takes back what still waits when he has given up. */
  readonly dropsWaiting: boolean
  /** Copies of those that it calls come and go. */
  readonly changesCopies: boolean
}

/** What a part watches or changes without calling it. */
export interface Reference {
  /** What it is, after `expected`: `the station whose copies it adds and removes`. */
  readonly doc: string
  /** The kind that it has to be; undefined: any. */
  readonly part?: string
  /** Whether it has to have copies. */
  readonly hasCopies?: boolean
  /** Present where it adds and removes these: its parameters for how many there are at least and at most, and its metric for the mean. */
  readonly keeps?: { readonly least: string; readonly most: string; readonly mean: string }
}

/** A kind of part as it is declared, in the words of a model: from this its options, its page and a system in a study file are made. */
export interface PartKind<P extends Parameters = Parameters, M extends Metrics = Metrics> {
  /** In lower case with hyphens, equal to its folder below models/parts/. */
  readonly name: string
  /** What it is, in one sentence. */
  readonly title: string
  readonly parameters: P
  /** See `Model.added`. */
  readonly added?: AddedParameters<P>
  readonly metrics: M
  /** See `Model.dependsOn`. */
  readonly dependsOn?: Dependencies<P>
  /** See `Model.eachFor`. */
  readonly eachFor?: EachFor<P>
  /**
   * What of a job it looks at: `true`, or what it does where that is the same for all jobs, as the words after its name:
   * `{ key: 'has nearly always what is asked for' }`. Without it nothing is known of that.
   */
  looksAt?(p: Resolved<P>): { readonly [T in Trait]?: string | true }
  /**
   * See `Model.always`; whatever the other parts do.
   * @param hasFaults whether faults may act on the system
   * @param around what other parts of the system may do to it
   */
  always?(p: Resolved<P>, hasFaults: boolean, around: Around): { readonly [K in keyof M]?: 0 | 1 }
  /** See `Model.signs`. */
  readonly signs?: Signs<keyof M & string>
  /** The parameter that says how many jobs it can have at a time: what to raise where its `utilisation` is 1. */
  readonly places?: keyof P & string
  /** How jobs pass it. Without it nothing is known of what comes to those behind it. */
  flow?(p: Resolved<P>): Flow
  /** What is slow in it, beside the queue before it: see `Pace`. */
  slow?(p: Resolved<P>): readonly SlowTime[]
  readonly calls: Wiring
  /** False for those that begin by themselves, such as clients: nobody can call them. */
  readonly isCalled?: boolean
  /** Other parts that it watches or changes without calling them: words of a study file, such as `scales`. */
  readonly refersTo?: Readonly<Record<string, Reference>>
  /**
   * Faults that act on it beside those of any part that is called: `slow` sets the `slowness` of its work, `load` the `pace` of clients,
   * `loss` the share of messages that it `passes`.
   */
  readonly suffers?: readonly ('slow' | 'load' | 'loss')[]
  /**
   * What is wrong with a combination of parameters, beginning with the name of one: `size is 3: expected ...`. What makes the part asks
   * `readOptions` to look, too.
   * @param called kinds of the parts that it calls, in a system
   */
  check?(p: Resolved<P>, called?: readonly string[]): string | undefined
  /** Makes one. */
  make(sim: Simulation, options: PartOptions<P> & Connections): PartInstance<M> | (PartInstance<M> & Service)
}

/** Declares a kind of part. */
export function definePart<const P extends Parameters, const M extends Metrics>(kind: PartKind<P, M>): PartKind<P, M> {
  return kind
}
