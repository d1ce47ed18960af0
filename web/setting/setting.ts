import type { Study } from '../../experiments/study/study.ts'
import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { Content } from '../catalogue.ts'

/** One setting of a model or system, read and found sound. */
export interface Setting {
  /** The study as it was written, with every value that is set under `fix`, also those of its factors. */
  readonly content: Content
  /** The study of this setting alone: one design point. */
  readonly study: Study
  /** The replication that is shown, from 0; the first if absent. */
  readonly replication?: number | undefined
  /** The values over which the study varies each of its factors. */
  readonly levels: Readonly<Record<string, readonly PlainValue[]>>
  /** The values under `fix` that nobody has set: the study derives them from the others. */
  readonly derived?: Readonly<Record<string, PlainValue>>
  /** Equal for equal settings. */
  readonly key: string
}

/** The setting that another is compared with. */
export interface Baseline extends Setting {
  /** What tells it from the other, such as `2 attempts`. */
  readonly label: string
  /** The same of the other: `3 attempts`. */
  readonly otherLabel: string
}
