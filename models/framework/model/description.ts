import type { FaultList } from '../parameters/faults/part-faults.ts'
import type { PlainValue } from '../parameters/parameter.ts'
import type { RunLength } from '../run-length/run-length.ts'

/** A call in a system: the name of a part, optionally with a repeat count and the fraction of jobs that make it. */
export type CallOf =
  | string
  | { readonly to: string; readonly times?: number; readonly share?: number; readonly optional?: boolean }

/** An entry of `calls`: a call of a part or an endpoint (`catalog.get`), a group of steps in sequence, or a parallel stage. */
export type StepOf =
  | string
  | (({ readonly to: string } | { readonly calls: readonly StepOf[] } | { readonly together: readonly StepOf[] }) & {
      /** Repeats, in sequence: a number, or a distribution such as `poisson(5)`. */
      readonly times?: number | string
      /** Whether the repeats are made at once. */
      readonly parallel?: boolean
      /** For a group under `calls`: whether at most one of its steps is made, each with its `share`. */
      readonly exclusive?: boolean
      /** Whether the caller goes on without waiting for the step. */
      readonly async?: boolean
      readonly share?: number
      readonly optional?: boolean
      /** Time-out of each repeat, with all its retries: seconds, or text with a unit. */
      readonly timeout?: number | string
      /** Size of each request: bytes, or text with a unit or a distribution. Default: the size of the caller's own request. */
      readonly size?: number | string
      /** Only requests of this class take the step. */
      readonly class?: string
    })

/** An endpoint of a station or service: what it calls, and its own `work`, `delay` and `overhead`. */
export interface EndpointOf {
  readonly calls?: StepOf | readonly StepOf[]
  readonly together?: boolean
  readonly [parameter: string]: unknown
}

/** A part in a system: its kind, what it calls, and the parameters that differ from the defaults. */
export interface PartOf {
  readonly part: string
  readonly calls?: StepOf | readonly StepOf[]
  readonly together?: boolean
  /** A number, or one for each copy of each part that calls it. */
  readonly copies?: number | 'per-caller'
  /** Parameters that differ for single copies, by copy number from 1. */
  readonly only?: Readonly<Record<number, Readonly<Record<string, PlainValue>>>>
  /** Parameters that differ for classes of requests, by the name of the class. */
  readonly byClass?: Readonly<Record<string, Readonly<Record<string, PlainValue>>>>
  readonly [parameter: string]: unknown
}

/** A system built from parts, as plain data. */
export interface System {
  /** `area/name`, as of any model. */
  readonly name: string
  readonly title: string
  readonly parts: Readonly<Record<string, PartOf>>
  /** The keys that all services have unless they state their own. */
  readonly defaults?: { readonly service?: Readonly<Record<string, unknown>> }
  /** The zones over which copies are spread, the one-way latency between two, and whether calls prefer their own. */
  readonly zones?: { readonly names: readonly string[]; readonly latency?: PlainValue; readonly routing?: PlainValue }
  /** Present if it can stand on a network. It then has the parameters `network.*`, and the libraries under `placed` have hosts of their own. */
  readonly network?: { readonly placed?: readonly string[] }
  /** Faults to inject: a list, or the same as text on one line. */
  readonly faults?: FaultList
  readonly run?: RunLength
}

/** The endpoints of a part, by name. A part of the user's may have a parameter `endpoints`, which is never a map. */
export const endpointsOf = ({ endpoints }: PartOf): Readonly<Record<string, EndpointOf>> =>
  typeof endpoints === 'object' ? (endpoints as Record<string, EndpointOf>) : {}

/** The entries of `calls` as a list. */
export const stepsOf = ({ calls = [] }: Pick<EndpointOf, 'calls'>): readonly StepOf[] => [calls].flat()

/** The part and the endpoint in `catalog.get`. */
export const targetOf = (name: string): [part: string, endpoint?: string] => name.split('.', 2) as [string, string?]

/** Whether a step is a `CallOf`, which `callsOf` describes in full. */
export const isPlainStep = (step: StepOf): boolean =>
  typeof step === 'string' ||
  ('to' in step &&
    typeof step.times !== 'string' &&
    (step.timeout ?? step.class ?? step.parallel ?? step.async ?? step.exclusive) === undefined)

const codePrefix = 'code:'

/**
 * The kind of a box, which is a part that runs the user's code: each box has its own kind.
 * @param name of the box
 */
export const codeKindOf = (name: string): string => codePrefix + name

export const isCodeKind = (kind: string): boolean => kind.startsWith(codePrefix)

/** Whether a system has a box that runs the user's code. */
export const hasCode = (system: System | undefined): boolean =>
  Object.values(system?.parts ?? {}).some(({ part }) => isCodeKind(part))

/** What to do about a parameter that a system does not have, if a part has it only where it is stated. */
export function toAddToBox(system: System | undefined, parameter: string): string {
  const [, station = '', key] = /^(\w+)\.(cpu|cores|delay|overhead|correlation|rejectWork)$/.exec(parameter) ?? []
  const ofStation = system?.parts[station]?.part ?? ''
  if (ofStation === 'station' || (key === 'cpu' && isCodeKind(ofStation)))
    return ` To have it, give ${station} "${key}" in the study file.`
  const [, box = '', variable] = /^(\w+)\.(?:copies|env\.(\w+))$/.exec(parameter) ?? []
  const kind = system?.parts[box]?.part
  if (system?.parts[box]?.copies === 'per-caller' && variable === undefined)
    return ` Its copies follow its callers. To compare that with a shared ${box}, use "variants".`
  if (kind === undefined || (variable !== undefined && !isCodeKind(kind))) return ''
  return ` To have it, give ${box} ${variable === undefined ? '"copies: 1"' : `a default under "env"`} in the study file.`
}
