import { type FaultOf, ofAnyCalled, ofParts } from '../../../../models/framework/parameters/faults/part-faults.ts'
import { readFaults } from '../../../../models/framework/parameters/faults/read-faults.ts'
import { caught, ValueProblem } from '../../../../models/framework/values/value-problem.ts'
import { copiesOf } from './edit-parts.ts'
import { faultsIn } from './edit-faults.ts'
import type { Read } from './read-text.ts'
import { inOrder, isDatabase, isService, kindOf } from './wiring.ts'
import { toDigits } from '../../../../models/framework/values/numbers.ts'

type Kind = FaultOf['kind']

/** The measured part of a run, s. */
export interface Window {
  readonly warmUp: number
  readonly horizon: number
  /** Set if the horizon is stated, and so does not follow the faults. */
  readonly isStated?: boolean
}

/** What the kinds of faults are called. */
export const faultLabels: Readonly<Record<Kind, string>> = {
  slow: 'Slow',
  crash: 'Crash',
  partition: 'Cut off',
  load: 'More load',
  fail: 'Errors',
  delay: 'Delay',
  loss: 'Packet loss',
  pause: 'Pause',
  rollout: 'Rollout',
  churn: 'Repeated crashes',
}

/** The kinds that the panel adds, each with how much it is to begin with. */
export const offered = { slow: { by: 10 }, crash: {}, partition: {}, load: { by: 3 }, fail: { share: '50%' } } as const

/** The parts that a kind of fault can strike. */
export function targetsOf(read: Read, kind: Kind): string[] {
  return inOrder(read).filter((name) => {
    const { isCalled = true, suffers = [] } = kindOf(read, name) ?? { isCalled: false }
    return [...(isCalled ? ofAnyCalled : []), ...suffers].includes(kind)
  })
}

/**
 * A fault within the measured part of the run, after those that there are; undefined if no part can suffer it.
 * @param chosen the part that it strikes if it can; default: the database, or the first service
 */
export function newFault(
  read: Read,
  kind: keyof typeof offered,
  { warmUp, horizon }: Window,
  chosen?: string,
): FaultOf | undefined {
  const targets = targetsOf(read, kind)
  const usual = kind === 'crash' ? undefined : targets.find((name) => isDatabase(read, name))
  const target =
    targets.find((name) => name === chosen) ?? usual ?? targets.find((name) => isService(read, name)) ?? targets[0]
  if (target === undefined) return undefined
  const tenth = toDigits((horizon - warmUp) / 10, 1)
  // Faults last about a tenth of the measured time, and start at about 20, 40, 60 and 80 % of it in turn.
  const start = warmUp + tenth * (2 + 2 * (faultsIn(read.content).length % 4))
  const at = toDigits(Math.min(start, horizon - tenth), 3)
  // If a part has several copies, only one copy crashes or is cut off.
  const part = (kind === 'crash' || kind === 'partition') && copiesOf(read, target) > 1 ? `${target}.1` : target
  return { kind, part, ...offered[kind], at: `${at}s`, for: `${tenth}s` }
}

/** Why a field of a fault cannot have this value; undefined if it can. A `value` of undefined removes the field. */
export function faultProblem(
  fault: FaultOf,
  key: string,
  value: string | undefined,
  { horizon, isStated = false }: Window,
): string | undefined {
  // Checks the value with the reader of study files, against a placeholder part that accepts this kind of fault.
  const fields = Object.entries({ ...fault, part: 'any', parts: undefined, [key]: value })
  const language = ofParts(new Map([['any', { kinds: [fault.kind], hasCopies: false }]]))
  const given = Object.fromEntries(fields.filter(([, one]) => one !== undefined))
  const read = caught(ValueProblem, () => readFaults(given, language))
  if (read instanceof ValueProblem) return value === undefined ? 'Enter a value.' : `Expected ${read.expected}.`
  return isStated && key === 'at' && (read[0]!.at ?? 0) >= horizon ? `The run ends at ${horizon} s.` : undefined
}
