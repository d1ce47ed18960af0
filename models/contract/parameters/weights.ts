import { define, type Parameter } from './parameter.ts'
import { ValueProblem } from '../values/value-problem.ts'

const expects = 'numbers > 0 separated by colons, such as 3:1'

/** Weights of several things in their order, written `3:1` or `[3, 1]`. */
export function weights(options: { doc: string; default: string }): Parameter<readonly number[]> {
  const read = (text: string): number[] => text.split(':').map((part) => (part.trim() === '' ? NaN : Number(part)))
  const parse = (input: unknown): string => {
    const text = Array.isArray(input) ? input.join(':') : input
    const numbers = typeof text === 'string' || typeof text === 'number' ? read(String(text)) : []
    if (numbers.length === 0 || !numbers.every((one) => one > 0 && one < Infinity))
      throw new ValueProblem(input, expects)
    return numbers.join(':')
  }
  return define('weights', { ...options, unit: '' }, expects, parse, (value) => read(String(value)), String)
}
