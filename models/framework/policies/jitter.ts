import { define, type Parameter, type PlainValue } from '../parameters/parameter.ts'
import { parseQuantity } from '../values/quantity.ts'
import { caught, ValueProblem } from '../values/value-problem.ts'
import type { BackoffSettings } from './backoff.ts'
import { percentText } from '../values/numbers.ts'

const names = ['none', 'full', 'equal', 'decorrelated']
const expects = `one of ${names.join(', ')}, or a fraction up to 100%, such as 20%, or -25% for jitter that only shortens the delay`
const doc =
  'Jitter of a back-off delay w. none: exactly w; full: uniform on [0, w]; equal: uniform on [w/2, w]; 20%: uniform on [0.8 w, 1.2 w]; -25%: uniform on [0.75 w, w]; decorrelated: uniform on [backoffBase, 3 x previous delay], ignoring backoffFactor.'

function parse(input: unknown): string {
  if (typeof input === 'string' && names.includes(input)) return input
  const share = typeof input === 'string' ? caught(ValueProblem, () => parseQuantity(input, '1')) : input
  if (typeof share !== 'number' || !(share >= -1 && share <= 1)) throw new ValueProblem(input, expects)
  return share === 0 ? 'none' : percentText(share)
}

const resolve = (value: PlainValue): BackoffSettings['jitter'] =>
  String(value).endsWith('%') ? parseQuantity(String(value), '1') : (value as BackoffSettings['jitter'])

/** The parameter for the jitter of a back-off: a named scheme, or a fraction of the delay each way, or downwards only if it is negative. */
export const jitterParameter: Parameter<BackoffSettings['jitter']> = define(
  'weights',
  { doc, default: 'full', unit: '' },
  expects,
  parse,
  resolve,
  String,
)
