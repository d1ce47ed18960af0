import type { CodeBundle } from '../bundle/bundle.ts'
import type { HttpRequest, HttpResponse } from '../network/message.ts'
import type { Job } from '../../../models/framework/systems/calls/job.ts'
import { thrownText, Unavailable } from '../node/code-error.ts'

// IPC messages of a real run, between the parent, which simulates the parts, and a child, which runs one copy of the
// user's code. The bytes of the code's own sockets go over TCP instead.

export const loopback = '127.0.0.1'

/** The first line of each connection of the code, as JSON: where it was meant to go. */
export interface Destination {
  readonly host: string
  /** Empty for a Unix socket. */
  readonly port: number | string
  readonly stack: string
}

/** What was thrown, as plain data: a structured clone would lose the name and the code of an error. */
export type Thrown = { readonly error: Readonly<Record<string, unknown>> } | { readonly value: string }

/** How a call has ended. */
export interface CallResult {
  readonly value?: unknown
  readonly response?: HttpResponse | undefined
  readonly thrown?: Thrown
}

/**
 * The time for which the event loop worked from one request to the next, s, by two clocks. The second is also given in
 * turns: the first begins with the request, and each other one with bytes from a part.
 */
export type Cycle = readonly [processor: number, active: number, turns: readonly number[]]

/** Calls that are answered with a `CallResult`. */
export type ChildCall =
  | {
      readonly kind: 'request'
      readonly name: string
      readonly job: Pick<Job, 'number' | 'key' | 'size' | 'kind' | 'write'>
      readonly request: HttpRequest
      /** Whether other code has sent it. */
      readonly isSent: boolean
    }
  | { readonly kind: 'respond'; readonly name: string; readonly request: object }
  | { readonly kind: 'listen'; readonly name: string }
  | { readonly kind: 'cycles' }

export type ToChild =
  /** `port` takes all connections of the code. With `isMetered`, the child notes cycles in place of its utilisation. */
  | { readonly kind: 'start'; readonly bundle: CodeBundle; readonly port: number; readonly isMetered: boolean }
  | (ChildCall & { readonly id: number })

export type FromChild =
  /** The top level of the code has run as far as it can without the parts. */
  | { readonly kind: 'ready' }
  /** For each export that can serve requests, whether it has to listen for that. */
  | { readonly kind: 'exports'; readonly needsListen: Readonly<Record<string, boolean>> }
  | { readonly kind: 'responders'; readonly names: readonly string[] }
  /** A server of the code listens on the free `port`, in place of the one that it `asked` for. */
  | { readonly kind: 'listening'; readonly port: number; readonly asked: number; readonly speaksHttp: boolean }
  | { readonly kind: 'utilisation'; readonly level: number }
  | {
      readonly kind: 'failed'
      readonly how: 'start' | 'uncaughtException' | 'unhandledRejection'
      readonly thrown: Thrown
    }
  | { readonly kind: 'refused'; readonly what: string; readonly remedy: string; readonly stack: string }
  | (CallResult & { readonly kind: 'result'; readonly id: number })

export function packed(thrown: unknown): Thrown {
  if (!(thrown instanceof Error)) return { value: typeof thrown === 'string' ? thrown : thrownText(thrown) }
  const plain = Object.entries(thrown).filter(([, value]) => ['string', 'number', 'boolean'].includes(typeof value))
  return { error: { ...Object.fromEntries(plain), name: thrown.name, message: thrown.message, stack: thrown.stack } }
}

/** Rebuilds in the parent what the child has thrown. */
export function unpacked(thrown: Thrown): unknown {
  if ('value' in thrown) return thrown.value
  const { error } = thrown
  // These tell a mistake in the code from a failure.
  const Class = [TypeError, ReferenceError, SyntaxError].find(({ name }) => name === error['name']) ?? Error
  return Object.assign('remedy' in error ? new Unavailable('', '', '') : new Class(), error)
}
