import { type Fault, faultFields, type FaultProblem, findFaultProblem } from '../../../engine/index.ts'
import { fieldReaders } from './fields.ts'

/** A fault of any language: what it is, and its fields. */
export interface AnyFault {
  readonly kind: string
}

/** A vocabulary of faults: those of hosts, or those of the parts of a system. */
export interface FaultLanguage<F extends AnyFault> {
  /** The fields of each kind, in the order in which they are written. */
  readonly fields: Readonly<Record<string, readonly string[]>>
  /** Those that each kind must have. */
  readonly required: Readonly<Record<string, readonly string[]>>
  /** One fault as an example. */
  readonly example: string
  /** Reads a field, with units. @throws {ValueProblem} */
  read(kind: string, field: string, given: unknown): unknown
  /** Whether a field is a time or a distribution of times. */
  isTime(kind: string, field: string): boolean
  /** The first problem of faults whose fields could be read. */
  problem(faults: readonly F[]): FaultProblem | undefined
}

const times: ReadonlySet<string> = new Set(['at', 'for', 'every', 'up', 'down', 'by'])

/** Faults of hosts and links, by number. */
export const ofHosts: FaultLanguage<Fault> = {
  fields: faultFields,
  required: {
    crash: ['hosts'],
    link: ['links'],
    churn: ['hosts', 'up', 'down'],
    trace: ['outages'],
    partition: ['groups'],
    loss: ['probability'],
    delay: ['by'],
  },
  example: '{kind: crash, host: 3, at: 10s, for: 5s}',
  read: (_kind, field, given) => fieldReaders[field]!(given),
  isTime: (_kind, field) => times.has(field),
  problem: findFaultProblem,
}
