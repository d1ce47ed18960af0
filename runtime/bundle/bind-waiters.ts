import { hooks } from './bundle.ts'

/**
 * The pool of `pg` calls a waiting query back from the one that releases the connection, so that all queries of a busy period would have the class and the
 * priority of the first. This ties each callback to its own request. No line is added, so the lines of the source map still hold.
 */
export const withBoundWaiters = (text: string): string =>
  text.replaceAll(/(\bPendingItem\d* = class \{.{0,200}?\bthis\.callback = )(\w+)/gs, `$1${hooks.bind}($2)`)
