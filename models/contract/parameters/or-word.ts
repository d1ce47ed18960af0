import type { Parameter } from './parameter.ts'
import { expecting } from '../values/value-problem.ts'

/** A parameter that also accepts a word, which is its default: `build` then receives undefined. */
export function orWord<T>(word: string, parameter: Parameter<T>): Parameter<T | undefined> {
  const expects = `${parameter.expects}, or ${word}`
  return {
    ...parameter,
    default: word,
    expects,
    parse: (input) => (input === word ? word : expecting(input, expects, () => parameter.parse(input))),
    resolve: (value) => (value === word ? undefined : parameter.resolve(value)),
    format: (value) => (value === word ? word : parameter.format(value)),
  }
}
