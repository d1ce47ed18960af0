/** A level of detail that is finer than the cheapest. */
export interface Refinement {
  /** The value of its parameter, such as `packets`. */
  readonly value: string
  /** One sentence that says why it is needed. */
  readonly reason: string
}

/** The levels of detail that take the place of `auto`, by parameter. */
export type Detail = Readonly<Record<string, Refinement>>

/** The values of a detail, without their reasons. */
export const valuesOf = (detail: Detail): Record<string, string> =>
  Object.fromEntries(Object.entries(detail).map(([name, { value }]) => [name, value]))

/** A warning about a run that affects how its responses should be read. */
export interface Remark {
  /**
   * What a remark is about.
   * - The load. `unstable`: more work arrives than can be done. `overloaded`: a part rejects many jobs, or saturates in bursts.
   *   `risk`: the setting has run well, but can collapse, deadlock or fail to recover.
   * - The end of the run. `short`: the run is too short for the system to settle. `censored`: unfinished waits bias a mean
   *   downwards. `hanging`: requests have got no answer, and count as failed. `unrecovered`: a time, such as that of a
   *   recovery, had not ended, so its metric is only a lower bound.
   * - The setting. `ineffective`: a parameter, a part or a fault has no effect. `unrealistic`: the model differs from the
   *   real system in a way that matters here. `misleading`: a metric does not mean here what its name suggests.
   * - The model. `law`: the run contradicts one of the `laws` that the model declares. `leak`: processes have ended without
   *   releasing servers. `stuck`: servers are in use though no events remain. `unseeded`: it draws numbers that no seed governs.
   * - The user's code. `mistake`: a line cannot do what it seems to, such as a wait without `yield*`. `suspect`: a line looks
   *   like a mistake, but may be meant. `code`: requests fail as if by a mistake. `late`: a real run fell behind the wall clock.
   */
  readonly kind:
    | 'unstable'
    | 'overloaded'
    | 'risk'
    | 'short'
    | 'censored'
    | 'hanging'
    | 'unrecovered'
    | 'ineffective'
    | 'unrealistic'
    | 'misleading'
    | 'law'
    | 'leak'
    | 'stuck'
    | 'unseeded'
    | 'mistake'
    | 'suspect'
    | 'code'
    | 'late'
  /** Name of the resource, of the statistic or of the law. */
  readonly subject: string
  /** One sentence with figures. */
  readonly text: string
  /** For an overloaded part of a system: the bottlenecks that make it queue or reject jobs. */
  readonly causes?: readonly string[]
  /** @internal Present if the level of detail that is its subject is too coarse: the level that is needed, and why. */
  readonly finer?: Refinement
  /** For an overloaded link: the traffic that it is offered, over its bandwidth. */
  readonly load?: number
  /**
   * What the remark does not affect. For a backlog: the sources of requests that do not wait for it. For a short run:
   * the parts that nothing slow is linked with.
   */
  readonly spares?: readonly string[]
  /** For a backlog: the sources of requests that give up long before its jobs are served. */
  readonly abandonedBy?: readonly string[]
  /** @internal For a backlog: present if it is clearly shorter than it has been, as after a load spike. */
  readonly drains?: true
  /** @internal For the messages of a queue: present if some have been delivered for most of the run, and have not ended. */
  readonly isStranded?: true
  /** @internal In a terminating run: present if it is about the jobs that are open at the horizon. */
  readonly atEndOfWindow?: true
  /** In a terminating run: the metrics that it does not affect, since their requests were followed to their end. */
  readonly exempts?: readonly string[]
  /** Set by `shortRun` if the run is too short but unbiased: the number of replications that compensates for that. */
  readonly replications?: number
  /** For unfinished requests: the metrics that they bias, other than times and success rates. */
  readonly biases?: readonly string[]
  /** For an overload: the metrics that have no steady state. Default: all without a closed form. */
  readonly unbounded?: readonly string[]
  /** For a short run: present if its times are too high. As a rule they are too low. */
  readonly overstates?: true
  /** For a short run: present if it is short only for queues whose callers wait, which need not bias a throughput. */
  readonly sparesThroughput?: true
  /** Present if its subject is a metric that is reported only on request. The same then holds for the remark. */
  readonly onRequest?: true
  /** For a short run, or for unfinished requests: a run that would be long enough, if any is. */
  readonly enough?: { readonly warmUp: number; readonly horizon: number }
}

/** The line that tells the user of a choice. */
export const refinementText = (name: string, { value, reason }: Refinement): string =>
  `Using ${name}=${value}. ${reason}`
