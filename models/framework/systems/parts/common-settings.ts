/** Parameters whose name means the same in every kind of part, a user's too. The capacity analysis reads them. */
import type { Law } from '../../../../engine/index.ts'
import type { Values } from '../../model/load.ts'
import type { ClassShare } from '../../parameters/class-mix.ts'

/** `models/parts/setting-of.test.ts` makes it a type error to rename one of them in a built-in part. */
export interface CommonSettings {
  /** The classes of the requests that start here. */
  readonly class: readonly ClassShare[]
  /** The distribution of their keys. */
  readonly keys: Law
  /** The think time of closed-loop clients, s. */
  readonly think: Law
  /** The service time, s. */
  readonly work: Law
  /** The probability that a message is lost. */
  readonly loss: number
}

/** The value of such a parameter; undefined if the part has none of that name. */
export const commonSetting = <Key extends keyof CommonSettings>(
  part: string,
  key: Key,
  p: Values,
): CommonSettings[Key] | undefined => p[`${part}.${key}`] as CommonSettings[Key] | undefined
