import type { Job } from '../../../models/framework/systems/calls/job.ts'
import { didYouMean } from '../../../models/framework/values/suggest.ts'
import { readable } from '../network/http-call.ts'
import { type HttpRequest, type HttpResponse, type Message, plainResponse, responseOf } from '../network/message.ts'
import type { Listener } from '../network/net.ts'
import { type Ending, ServerConnection } from '../network/server-connection.ts'
import { systemError } from '../node/code-error.ts'
import type { CodeProcess } from '../node/code-process.ts'
import type { Exports } from './start-code.ts'

export type { Ending }

/**
 * Gives a job to the code. It is called within code of the process.
 * @param request makes its HTTP request
 */
export type Handler = (job: Job, request: () => HttpRequest, ending: Ending) => void

/** How requests reach the code of a process. */
export interface Serving {
  /** In the order in which they began to listen. */
  readonly listeners: readonly Listener[]
  /** Gives the handler of an export by its name. Set only when the code runs in real time, in a child process. */
  readonly remote?: (name: string) => Handler
}

/** What a function of a box is called with. */
export interface CodeRequest {
  /** Number of the request at its clients, from 0. */
  readonly id: number
  /** Drawn from the `keys` of its clients. */
  readonly key: number
  /** Bytes. */
  readonly size: number
  /** Empty unless its clients have a `class`. */
  readonly class: string
  /** Whether it is one of the `writes` of its clients. */
  readonly write: boolean
  /** These four are present if other code has sent the request. */
  readonly method?: string
  readonly path?: string
  readonly headers?: Readonly<Record<string, string>>
  /** Text, or a value if it was sent as JSON. */
  readonly body?: unknown
}

type Exported = ((request: CodeRequest) => unknown) & {
  fetch?(request: Request): unknown
  listen?(port: number): unknown
}

/**
 * Chooses what serves the requests of a box (a part that runs the user's code): the export that `run` names, else a
 * server that listens, else the default or only export.
 * @returns undefined while there is none; a server may still begin to listen
 */
export function handlerOf(
  host: CodeProcess,
  { listeners, remote }: Serving,
  exports: Exports,
  run: string | undefined,
): Handler | undefined {
  if (run === undefined && listeners.length > 0) return ofServer(host, listeners)
  const all = servedBy(exports)
  const served = Object.keys(all)
  const name = run ?? (served.includes('default') ? 'default' : served.length === 1 ? served[0] : undefined)
  if (name === undefined) return undefined
  if (!served.includes(name)) {
    const others = served.length === 0 ? 'Export one' : `It exports ${served.join(', ')}`
    return host.refuse(`exports no function "${name}"`, `${didYouMean(name, served).trim()} ${others}`.trim(), '')
  }
  const exported = all[name] as Exported
  if (!needsListen(exported)) return remote?.(name) ?? ofExport(exported)
  // Any port will do: requests go straight to the listener.
  if (listeners.length === 0) exported.listen!(3000)
  return ofServer(host, listeners)
}

/** Whether an export serves requests only as a server. */
export const needsListen = (exported: unknown): boolean =>
  typeof (exported as Exported).fetch !== 'function' && typeof (exported as Exported).listen === 'function'

/** The handler of any other export. */
export const ofExport = (exported: unknown): Handler =>
  (typeof (exported as Exported).fetch === 'function' ? ofFetch : ofFunction)(exported as Exported)

/** The exports that can serve requests. */
export function servedBy({ default: usual, ...named }: Exports): Exports {
  // The exports of a CommonJS module are also its default export.
  const all = { ...named, ...(typeof usual === 'object' && !isServed(usual) ? usual : { default: usual }) }
  return Object.fromEntries(Object.entries(all).filter(([, value]) => isServed(value)))
}

const isServed = (value: unknown): boolean =>
  typeof value === 'function' ||
  ['fetch', 'listen'].some((name) => typeof (value as Exports | undefined)?.[name] === 'function')

/** Whether a value is an application of express, fastify, koa or Hono. */
function isApplication(value: unknown): boolean {
  const { listen, fetch, route } = (value ?? {}) as Exports
  return typeof listen === 'function' || (typeof fetch === 'function' && typeof route === 'function')
}

function ofFunction(serve: Exported): Handler {
  return (job, _request, ending) => {
    const sent = (job.payload as Message | undefined)?.request
    const call = async (): Promise<HttpResponse | undefined> => {
      const request = { id: job.number, key: job.key, size: job.size, class: job.kind, write: job.write }
      const value = await serve(sent === undefined ? request : { ...request, ...readable(sent) })
      if (isApplication(value))
        throw new TypeError('the exported function returns an application, and serves no request')
      if (sent !== undefined || ending.readsResponse) return await responseOf(value, job.payload as Message | undefined)
      return typeof value === 'object' && value instanceof Response ? plainResponse('', value.status) : undefined
    }
    call().then(ending.answer, ending.fail)
  }
}

/** An application of the kind that Hono, Bun and Cloudflare Workers export. */
function ofFetch(application: Exported): Handler {
  return (job, request, ending) => {
    const { method, path, headers, body } = request()
    const call = async (): Promise<HttpResponse> => {
      const init = { method, headers, ...(body.length > 0 && { body }) }
      return await responseOf(
        await application.fetch!(new Request(`http://${headers['host']}${path}`, init as RequestInit)),
        job.payload as Message | undefined,
      )
    }
    call().then(ending.answer, ending.fail)
  }
}

/** Requests go to the first server that listens, over connections that are kept alive, as from a proxy. */
function ofServer(host: CodeProcess, listeners: readonly Listener[]): Handler {
  const idle: ServerConnection[] = []
  return (job, request, ending) => {
    const { connect } = (job.payload ?? {}) as Message
    const listener = (connect && listeners.find(({ speaksHttp }) => !speaksHttp)) ?? listeners[0]
    if (listener === undefined)
      return ending.fail(systemError('ECONNREFUSED', 'connect ECONNREFUSED: no server listens'), 'down')
    // The job opens a raw connection from other code, and ends once the server has accepted it.
    if (connect !== undefined) {
      connect(listener.accept)
      return ending.answer(undefined)
    }
    if (!listener.speaksHttp)
      host.refuse(
        'listens with node:net, and gets an HTTP request',
        'Call it from other code with node:net, or export a function',
        '',
      )
    const connection = idle.pop() ?? new ServerConnection(listener, idle)
    connection.send(request(), ending, job.payload as Message | undefined, addressOf(job))
  }
}

/** Each key of clients has an address of its own, from 10.0.0.1 on. Other code has the first one: its key stands for a path. */
function addressOf({ key, payload }: Job): string {
  const number = (payload === undefined ? key : 0) + 1
  return `10.${(number >> 16) & 255}.${(number >> 8) & 255}.${number & 255}`
}
