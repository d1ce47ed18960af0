import type { FaultList } from '../faults/part-faults.ts'
import type { PlainValue } from '../parameter.ts'
import type { RunLength } from '../run-length.ts'

/** A call in a system: the name of a part, or that with how often and by how many it is made. */
export type CallOf =
  | string
  | { readonly to: string; readonly times?: number; readonly share?: number; readonly optional?: boolean }

/** A part as a system names it: its kind, whom it calls, and what differs from the defaults of its parameters. */
export interface PartOf {
  readonly part: string
  readonly calls?: CallOf | readonly CallOf[]
  readonly together?: boolean
  readonly copies?: number
  /** What differs in some copies, by their numbers from 1. */
  readonly only?: Readonly<Record<number, Readonly<Record<string, PlainValue>>>>
  readonly [parameter: string]: unknown
}

/** A system that is put together from parts, as plain data. */
export interface System {
  /** `area/name`, as of any model. */
  readonly name: string
  readonly title: string
  readonly parts: Readonly<Record<string, PartOf>>
  /** What happens to them: a list, or the same as text on one line. */
  readonly faults?: FaultList
  readonly run?: RunLength
}

/** Whom a part calls, each with how it does. */
export function callsOf({ calls = [] }: PartOf): readonly Exclude<CallOf, string>[] {
  return [calls].flat().map((call: CallOf) => (typeof call === 'string' ? { to: call } : call))
}
