import { inspect } from 'node:util'
import { twins } from '../bundle/bundle.ts'

/** Something in the user's code that ends the run. The message has the place and the remedy. */
export class CodeError extends Error {
  override readonly name = 'CodeError'
}

/** Why code leaves a request unanswered. A saved run keeps its error as text, in which readers look for these. */
export const hangs = {
  promise: 'has a promise that never settles',
  start: 'never finishes its start',
  handler: 'has nothing that serves requests',
} as const

/** A module that simulated code cannot have. The code may catch this, as many packages try one and do without; otherwise it ends the run. */
export class Unavailable extends Error {
  /** As on Node's own error for a missing module. */
  readonly code = 'MODULE_NOT_FOUND'
  /** The parts of the message, from which a `CodeError` is made if this error ends the run. */
  readonly what: string
  readonly remedy: string

  /** @param what the code did, after its place: `loads the native add-on of sharp` */
  constructor(name: string, what: string, remedy: string) {
    // Packages look for the words and the code of Node's own error.
    super(`Cannot find module '${name}': the code ${what}. ${remedy}.`)
    this.what = what
    this.remedy = remedy
  }
}

/** @param name of the package that has the add-on */
export const insteadOfAddOn = (name = ''): string =>
  twins.has(name)
    ? `Install ${twins.get(name)} in or above the folder of the study: it then runs in place of ${name}`
    : 'Use a package in plain JavaScript, or model its time with a part'

/** What was thrown, on one line. */
export function thrownText(thrown: unknown): string {
  const text =
    thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : inspect(thrown, { breakLength: Infinity })
  return text.split('\n', 1)[0]!.slice(0, 300).replace(/\.$/, '')
}

/** An error as Node makes them for failed system calls. */
export function systemError(code: string, message: string, more: object = {}): Error {
  return Object.assign(new Error(message), { code }, more)
}

/** The error of a connection that was refused, or that broke. */
export function connectionError(isRefused = false, host?: string): Error {
  const [syscall, code] = isRefused ? ['connect', 'ECONNREFUSED'] : ['read', 'ECONNRESET']
  return systemError(code, `${syscall} ${code}${host === undefined ? '' : ` ${host}`}`, { syscall })
}
