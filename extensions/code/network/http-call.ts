import {
  type Failure,
  kindOf,
  type Service,
  statusOf as ownStatus,
} from '../../../models/framework/systems/calls/service.ts'
import type { Answers } from './answers.ts'
import { breaksConnection, type Hosts } from './hosts.ts'
import { type HttpRequest, keyOf, noBytes, plainResponse, responseOf } from './message.ts'
import { type OnResponse, OutgoingRequest } from './outgoing-request.ts'

/** What the code of a process has to call parts with. */
export interface Outgoing {
  readonly hosts: Hosts
  readonly answers: Answers
  readonly protocols: { readonly apis: readonly HttpApi[] }
}

/** A request on its way. */
export interface HttpCall {
  /** Nobody waits for the response, or reads the rest of it, any more. */
  giveUp(): void
}

/**
 * An API on top of HTTP that parts know.
 * @returns undefined for a request that is not to this API
 */
export type HttpApi = (
  outgoing: Outgoing,
  service: Service,
  request: HttpRequest,
  done: OnResponse,
) => HttpCall | undefined

const empty = plainResponse({})

/** The status that code gets for a failure. A part with a time-out answers as a proxy does. */
export const statusOf = (failure: Failure): number => ownStatus(failure) ?? 504

/** The request as functions of the user get it: with its body as text, and as a value if that is JSON. */
export function readable({ method, path, headers, body }: HttpRequest): object {
  const text = body.toString()
  const isJson = text !== '' && headers['content-type']?.includes('json') === true
  try {
    return { method, path, headers, body: isJson ? (JSON.parse(text) as unknown) : text }
  } catch {
    return { method, path, headers, body: text }
  }
}

/** Rounds up, but ignores a rounding error just above a whole number. */
export const roundedUp = (value: number): number => Math.ceil(value * (1 - 1e-12))

/** The fields that tell a caller when to try again. That of HTTP has whole seconds (RFC 9110, 10.2.3). */
export const retryFields = ({ retryAfter }: Failure): Record<string, string> =>
  retryAfter === undefined || retryAfter === Infinity
    ? {}
    : { 'retry-after': String(roundedUp(retryAfter)), 'retry-after-ms': String(roundedUp(1000 * retryAfter)) }

/** Sends an HTTP request to a part as one job. Its key stands for the path, unless the request is to an API that parts know. */
export function callHttp(outgoing: Outgoing, service: Service, request: HttpRequest, done: OnResponse): HttpCall {
  for (const api of outgoing.protocols.apis) {
    const call = api(outgoing, service, request, done)
    if (call !== undefined) return call
  }
  const { method, path, body } = request
  const onResponse: OnResponse =
    method === 'HEAD' ? (response, isRefused) => done(response && { ...response, body: noBytes }, isRefused) : done
  const message = new OutgoingRequest(outgoing.hosts.host, request, onResponse)
  const text = `${method} ${path}`
  const partCall = { text, key: keyOf(path), write: method !== 'GET' && method !== 'HEAD', size: body.length, message }
  const job = outgoing.hosts.call(service, partCall, (outcome) => {
    // If the user's code in another part has answered, the caller already has that response.
    if (message.endsAtBox(outcome)) return
    if (outcome !== undefined && breaksConnection(kindOf(outcome)))
      return onResponse(undefined, outcome.reason === 'down')
    if (outcome !== undefined)
      return onResponse(plainResponse({ error: kindOf(outcome) }, statusOf(outcome), retryFields(outcome)))
    const declared = outgoing.answers.of(service.name, text, () => readable(request))
    if (declared === undefined) return onResponse(empty)
    void Promise.resolve(declared).then(responseOf).then(onResponse)
  })
  return { giveUp: () => void (job.isOver = message.isAbandoned = true) }
}
