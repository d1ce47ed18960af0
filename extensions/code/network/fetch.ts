import { STATUS_CODES } from 'node:http'
import { Readable } from 'node:stream'
import { connectionError } from '../node/code-error.ts'
import { callHttp, type HttpCall, type Outgoing } from './http-call.ts'
import { type HttpRequest, type HttpResponse, isEventStream, noBytes } from './message.ts'
import type { OnResponse } from './outgoing-request.ts'
import type { CodeProcess } from '../node/code-process.ts'

const RealResponse = Response
const redirects = new Set([301, 302, 303, 307, 308])

/**
 * Whether a redirect turns a request into a GET without a body.
 * @source Fetch standard, HTTP-redirect fetch
 */
const becomesGet = (status: number, method: string): boolean =>
  status === 303 ? method !== 'HEAD' : status < 303 && method === 'POST'

/**
 * A lightweight `Response`. It creates a real one only for rarely used members, because that takes longer than all the
 * rest of a call.
 */
class FetchedResponse {
  readonly #answer: HttpResponse
  readonly #url: string
  readonly #isRedirected: boolean
  #headers: Headers | undefined
  #real: Response | undefined
  #isRead = false

  constructor(answer: HttpResponse, url: string, isRedirected: boolean) {
    this.#answer = answer
    this.#isRedirected = isRedirected
    this.#url = url
  }

  get status(): number {
    return this.#answer.status
  }

  get statusText(): string {
    return STATUS_CODES[this.status] ?? ''
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300
  }

  get url(): string {
    return this.#url
  }

  get redirected(): boolean {
    return this.#isRedirected
  }

  get headers(): Headers {
    return (this.#headers ??= new Headers(this.#answer.headers))
  }

  get bodyUsed(): boolean {
    return this.#isRead || (this.#real?.bodyUsed ?? false)
  }

  async text(): Promise<string> {
    if (this.#real !== undefined) return await this.#real.text()
    if (this.#isRead) throw new TypeError('Body is unusable: Body has already been read')
    this.#isRead = true
    return this.#answer.body.toString()
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text())
  }

  clone(): FetchedResponse {
    if (this.bodyUsed) throw new TypeError('Response.clone: Body has already been consumed.')
    return new FetchedResponse(this.#answer, this.#url, this.#isRedirected)
  }

  static {
    const real = (one: FetchedResponse): Response => {
      if (one.#real !== undefined) return one.#real
      const { status, headers, body } = one.#answer
      one.#real = new RealResponse([204, 205, 304].includes(status) ? null : (body as Uint8Array<ArrayBuffer>), {
        status,
        headers,
      })
      if (one.#isRead) void one.#real.body?.cancel()
      return one.#real
    }
    for (const name of ['body', 'type', 'arrayBuffer', 'blob', 'bytes', 'formData'])
      Object.defineProperty(this.prototype, name, {
        get(this: FetchedResponse) {
          const member = Reflect.get(real(this), name) as unknown
          return typeof member === 'function' ? member.bind(real(this)) : member
        },
      })
    Object.setPrototypeOf(this.prototype, RealResponse.prototype)
  }
}

interface StreamedBody {
  readonly stream: ReadableStream<Uint8Array>
  fail(error: unknown): void
}

/**
 * A body that is still being made, as `fetch` gives it.
 * @param ended is called when no more of it will come
 */
function streamedBody(
  rest: NonNullable<HttpResponse['rest']>,
  call: HttpCall,
  host: CodeProcess,
  ended: () => void,
): StreamedBody {
  let controller: ReadableStreamDefaultController<Uint8Array> | undefined
  const end = (): void => ((controller = undefined), ended())
  const fail = (error: unknown): void => (controller?.error(error), end())
  const stream = new ReadableStream<Uint8Array>({
    start: (given) => void (controller = given),
    cancel: () => (end(), call.giveUp()),
  })
  // What has come before the head was read is read with it.
  let isEarly = true
  const arrives = (read: () => void): void => (isEarly ? read() : host.inTurn('poll', read))
  rest.read({
    receive: (bytes) => arrives(() => controller?.enqueue(new Uint8Array(bytes))),
    finish: () => arrives(() => (controller?.close(), end())),
    reset: () => arrives(() => fail(new TypeError('terminated', { cause: connectionError() }))),
  })
  isEarly = false
  return { stream, fail }
}

/** The `fetch` of a process. A request is one job, without bytes or connections: `fetch` has no limit on those. */
export function fetchOf(outgoing: Outgoing): typeof fetch {
  const { host } = outgoing.hosts
  const send = (url: URL, request: HttpRequest, init: RequestInit, redirected = 0): Promise<Response> =>
    new Promise((resolve, reject) => {
      const { redirect = 'follow', signal } = init
      if (signal?.aborted) return reject(signal.reason)
      const service = outgoing.hosts.find(url.hostname, url.port || (url.protocol === 'https:' ? 443 : 80))
      let rest: StreamedBody | undefined
      const abort = (): void => {
        call.giveUp()
        rest?.fail(signal!.reason)
        reject(signal!.reason)
      }
      const forget = (): void => signal?.removeEventListener('abort', abort)
      const read: OnResponse = (answer, isRefused) => {
        if (signal?.aborted) return
        if (answer?.rest !== undefined) {
          rest = streamedBody(answer.rest, call, host, forget)
          const response = new RealResponse(rest.stream, { status: answer.status, headers: answer.headers })
          return resolve(Object.defineProperty(response, 'url', { value: url.href }))
        }
        forget()
        if (answer === undefined)
          return reject(new TypeError('fetch failed', { cause: connectionError(isRefused, url.host) }))
        const location = redirects.has(answer.status) && redirect !== 'manual' ? answer.headers['location'] : undefined
        if (location === undefined)
          return resolve(new FetchedResponse(answer, url.href, redirected > 0) as unknown as Response)
        // The Fetch standard allows 20 redirects.
        if (redirect === 'error' || redirected === 20)
          return reject(new TypeError('fetch failed', { cause: new Error('redirect') }))
        const next = new URL(location, url)
        const { method, body } = becomesGet(answer.status, request.method) ? { method: 'GET', body: noBytes } : request
        resolve(send(next, requestTo(next, method, request.headers, body), init, redirected + 1))
      }
      const call = callHttp(outgoing, service, request, (answer, isRefused) =>
        host.inTurn('poll', () => read(answer, isRefused)),
      )
      signal?.addEventListener('abort', abort)
    })

  async function sendAny(input: string | URL | Request, init: RequestInit): Promise<Response> {
    const { method, headers, signal, redirect, url } = (input = new Request(input, init))
    const body = Buffer.from(await input.arrayBuffer())
    return await send(new URL(url), requestTo(new URL(url), method, Object.fromEntries(headers), body), {
      signal,
      redirect,
    })
  }

  return function fetch(input, init = {}) {
    const { method = 'GET', headers, body } = init
    const text = typeof body === 'string' && method !== 'GET' ? body : undefined
    // A `Request` is slow to make, and needed only for what is not plain text.
    const url = typeof input === 'string' || input instanceof URL ? parsed(input) : undefined
    if (url === undefined || (text === undefined && (body ?? undefined) !== undefined)) return sendAny(input, init)
    const fields =
      headers === undefined ? {} : Object.fromEntries(headers instanceof Headers ? headers : new Headers(headers))
    if (text !== undefined) fields['content-type'] ??= 'text/plain;charset=UTF-8'
    return send(
      url,
      requestTo(url, method.toUpperCase(), fields, text === undefined ? noBytes : Buffer.from(text)),
      init,
    )
  }
}

function parsed(url: string | URL): URL | undefined {
  try {
    return new URL(url)
  } catch {
    return undefined
  }
}

const requestTo = (url: URL, method: string, headers: HttpRequest['headers'], body: Buffer): HttpRequest => ({
  method,
  path: url.pathname + url.search,
  headers: { ...headers, host: url.host },
  body,
})

/** What `fetch` needs of an `Agent` or a `Pool` of the package undici. */
interface Dispatcher {
  request(options: object): Promise<{ statusCode: number; headers: Record<string, string | string[]>; body: Readable }>
}

/** Where `setGlobalDispatcher` of undici leaves its argument for the `fetch` of Node. */
const globalDispatcher = Symbol.for('undici.globalDispatcher.1')

/**
 * A `fetch` that goes through the dispatcher of the code where there is one, and so obeys its limits on connections, its timeouts and its retries.
 * @param global gives `globalThis` of the process
 */
export function withDispatchers(plain: typeof fetch, global: () => object): typeof fetch {
  return function fetch(input, init) {
    const dispatcher = ((init as { dispatcher?: unknown } | undefined)?.dispatcher ??
      Reflect.get(global(), globalDispatcher)) as Dispatcher | undefined
    return dispatcher === undefined ? plain(input, init) : dispatch(dispatcher, input, init)
  }
}

async function dispatch(dispatcher: Dispatcher, ...given: Parameters<typeof fetch>): Promise<Response> {
  const request = new Request(...given)
  const { redirect } = request
  // The signal of a Request follows the given one only until the Request is collected.
  const signal = given[1]?.signal ?? request.signal
  const headers = Object.fromEntries(request.headers)
  let { method } = request
  let url = new URL(request.url)
  let body = request.body === null ? null : Buffer.from(await request.arrayBuffer())
  for (let redirects = 0; redirects <= 20; redirects++) {
    const options = { origin: url.origin, path: url.pathname + url.search, method, headers, body, signal }
    const answer = await dispatcher.request(options).catch((cause: unknown) => {
      throw signal.aborted ? signal.reason : new TypeError('fetch failed', { cause })
    })
    const { statusCode: status, headers: fields } = answer
    const bytes = isEventStream({ status, headers: { 'content-type': String(fields['content-type']) } })
      ? (Readable.toWeb(answer.body) as ReadableStream)
      : Buffer.concat(await answer.body.toArray())
    if (![301, 302, 303, 307, 308].includes(status) || fields['location'] === undefined || redirect === 'manual') {
      const response = new Response([204, 205, 304].includes(status) ? null : bytes, {
        status,
        headers: fields as Record<string, string>,
      })
      return Object.defineProperty(response, 'url', { value: url.href })
    }
    if (redirect === 'error') break
    url = new URL(String(fields['location']), url)
    if (becomesGet(status, method)) [method, body] = ['GET', null]
  }
  throw new TypeError('fetch failed', { cause: new Error('redirect') })
}
