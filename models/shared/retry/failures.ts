import { define, type Parameter } from '../../contract/parameters/parameter.ts'
import type { Reason } from '../../systems/calls/service.ts'
import { ValueProblem } from '../../contract/values/value-problem.ts'

/** What each reason of a failure stands for. */
const meanings: Readonly<Record<Reason, string>> = {
  failed: 'an error response',
  refused: 'a full queue or pool',
  down: 'a crashed server',
  lost: 'a broken connection',
  'timed-out': 'a time-out',
  limited: 'a rate limit',
  open: 'an open circuit breaker',
}

/** Failures after which it is certain that the request was not executed, so that even a write may be sent again. */
export const unsent: readonly Reason[] = ['refused', 'down', 'limited', 'open']

const reasons = Object.keys(meanings) as Reason[]
const expects = `all, none, or some of ${reasons.join(', ')}, such as down lost or all but timed-out`

function read(input: unknown): readonly Reason[] {
  if (input === 'all') return reasons
  if (input === 'none') return []
  const text = Array.isArray(input) ? input.join(' ') : input
  if (typeof text !== 'string') throw new ValueProblem(input, expects)
  const isRest = text.startsWith('all but ')
  const named = text.replace(/^all but /, '').match(/[^\s,]+/g)
  if (named === null) throw new ValueProblem(input, expects)
  const wrong = named.find((word) => !Object.hasOwn(meanings, word))
  if (wrong !== undefined) throw new ValueProblem(input, expects, `has "${wrong}", which is no kind of failure`)
  return reasons.filter((reason) => named.includes(reason) !== isRest)
}

/** The shorter way to write them. */
function write(some: readonly Reason[]): string {
  const others = reasons.filter((reason) => !some.includes(reason))
  if (others.length === 0) return 'all'
  if (some.length === 0) return 'none'
  return others.length < some.length - 1 ? `all but ${others.join(' ')}` : some.join(' ')
}

/** A set of kinds of failure, all by default. @param doc is followed by what each kind stands for */
export function failureKinds(doc: string): Parameter<readonly Reason[]> {
  const kinds = reasons.map((reason) => `${reason}: ${meanings[reason]}`).join('; ')
  const options = { doc: `${doc} ${kinds}.`, default: 'all', unit: '' }
  // There is no kind of parameter for a set of words; like weights, this one is a list written as text.
  return define('weights', options, expects, (input) => write(read(input)), read, String)
}

/** Whether a set has every kind of failure. */
export const isAll = (some: readonly Reason[]): boolean => reasons.every((reason) => some.includes(reason))
