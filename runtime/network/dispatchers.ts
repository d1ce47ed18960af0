import { Readable } from 'node:stream'
import { isEventStream } from './message.ts'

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
    if (status < 307) [method, body] = ['GET', null]
  }
  throw new TypeError('fetch failed', { cause: new Error('redirect') })
}
