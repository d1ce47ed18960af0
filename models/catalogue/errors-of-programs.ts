/** Where in a user's files an error arose, and what to do about it. */
import { placeInProgram } from './import-program.ts'

/** The innermost line of the user in its stack, such as `model.ts:12:3`. */
export const placeOfError = ({ stack = '' }: Error): string | undefined =>
  stack.split('\n').map(placeInProgram).find(Boolean)

/** A line to add to its message; empty if there is no advice. */
export function adviceOn({ name: type, message }: Error): string {
  if (/ = [a-z-]+\(.*\): expected a (?:finite )?number/i.test(message))
    return '\nA distribution is no number. Draw one from it with .sample(stream).'
  if (type !== 'TypeError' && type !== 'ReferenceError') return ''
  const [, name, problem] = /^(\S+) is not (a function|defined)/.exec(message) ?? []
  if (problem === 'a function') return `\nIf ${name} is a field, write it without (). Otherwise check its spelling.`
  if (problem === 'defined') return `\nCheck the spelling of ${name}, or declare or import it.`
  return /\bundefined\b/.test(message)
    ? '\nA value there is undefined. Look for a missing argument, a misspelt name or an index beyond a list; npx tsc --noEmit finds most of these.'
    : ''
}
