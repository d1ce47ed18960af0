/**
 * The network of the user's code. Every call ends in this file, which maps a host name to a part and sends it a job.
 * - `fetch` (fetch.ts) goes straight to http-call.ts, which makes one job of an HTTP request.
 * - `node:http` (http.ts) and `node:net` (net.ts) use simulated sockets (socket.ts). At the other end, part-server.ts
 *   recognises the protocol by the first bytes; foreign.ts refuses those that are not simulated.
 * - server-connection.ts is the opposite direction: it brings a job to a server that the code has started.
 *
 * Parts decide the duration and the outcome of a call. Its content comes from the box that serves it, or from `respond`
 * (answers.ts). No real socket is opened, and neither TCP nor TLS is simulated.
 * @module
 */
import { Job } from '../../../models/framework/systems/calls/job.ts'
import type { Outcome, Reason, Service } from '../../../models/framework/systems/calls/service.ts'
import type { Tokens } from '../../../models/framework/systems/calls/tokens.ts'
import type { CodeProcess } from '../node/code-process.ts'
import type { Among } from '../../../models/framework/systems/parts/among.ts'
import { LlmServer } from '../../../models/parts/llm-server/server.ts'
import type { Message } from './message.ts'

/** What a box can reach. */
export interface Reachable {
  /** The parts under its `calls`. */
  readonly services: readonly Service[]
  /** Names of parts by host, or by `host:port`, where the code uses other names than theirs. */
  readonly hosts: Readonly<Record<string, string>>
}

/** A call of the code to a part. */
export interface PartCall {
  /** In words, for the trace: `GET /users/7`. */
  readonly text: string
  readonly key: number
  readonly write: boolean
  /** Bytes. */
  readonly size: number
  readonly message?: Message
  readonly tokens?: Tokens
  /** Called once the job has begun. `cancel` stops the work of the parts on it, and ends it without a failure. */
  readonly onBegun?: (cancel: () => void) => void
}

/** Failures that break the connection; the others are answered with an error. */
export const breaksConnection = (reason: Reason): boolean => reason === 'down' || reason === 'lost'

/** How the code of one process calls parts. */
export class Hosts {
  readonly host: CodeProcess
  private readonly byName = new Map<string, Service>()
  private readonly services: readonly Service[]
  private readonly names: readonly string[]
  /** Calls that belong to no request. */
  private background = 0

  constructor(host: CodeProcess, { services, hosts }: Reachable) {
    this.host = host
    this.services = services
    this.names = services.map(({ name }) => name)
    for (const service of services) this.byName.set(service.name.toLowerCase(), service)
    for (const [name, part] of Object.entries(hosts))
      this.byName.set(name.toLowerCase(), services[this.names.indexOf(part)]!)
  }

  /** The part that a host name stands for. The run ends if there is none. */
  find(name: string, port: number | string, stack?: string): Service {
    const known = name.toLowerCase()
    const service = this.byName.get(`${known}:${port}`) ?? this.byName.get(known)
    if (service !== undefined) return service
    const provider = providerAt(known, this.services)
    if (provider !== undefined) return (this.byName.set(known, provider), provider)
    if (isProvider(known) && this.names.length > 1)
      this.host.refuse(
        `connects to ${name}, which could be any of the parts that it calls: ${this.names.join(', ')}`,
        `Say which: hosts: { ${name}: ${this.names[0]} }`,
        stack,
      )
    const address = port === '' ? name : `${name}:${port}`
    const calls = this.names.length === 0 ? 'It calls no part' : `It calls ${this.names.join(', ')}`
    return this.host.refuse(
      `connects to ${address}, which is no part that it calls`,
      `${calls}. Add a part for that host to its "calls" and, if the names differ, say which: hosts: { "${address}": ${this.names[0] ?? 'PART'} }`,
      stack,
    )
  }

  /**
   * Sends a job to a part. If the code gives up, the part works on, as a real server does.
   * @param done runs as code of the process, when the job has ended
   * @param request on whose behalf; default: that for which the code runs now
   * @returns the job; set its `isOver` when nobody waits for it any more
   */
  call(service: Service, partCall: PartCall, done: (outcome: Outcome) => void, request = this.host.request): Job {
    const { host } = this
    const { sim } = host
    // A time before the run keeps work in the background out of the breakdown of latencies.
    const job = request === undefined ? new Job(this.background++, -1) : new Job(request.number, request.enteredAt)
    if (request !== undefined) {
      job.kind = request.kind
      job.priority = request.priority
      job.frame = request.frame
    }
    job.key = partCall.key
    job.write = partCall.write
    job.size = partCall.size
    job.payload = partCall.message
    if (partCall.tokens !== undefined) job.tokens = partCall.tokens
    const wait = host.isTraced ? host.trace('call', `${service.name}: ${partCall.text}`, undefined, request) : 0
    host.waitsNoTime()
    host.waits++
    let success = 'ok'
    const ended = (outcome: Outcome): void => {
      host.answered(request)
      host.enter(request, () => {
        host.waits--
        if (host.isTraced) {
          const result =
            partCall.message?.response?.status ??
            (outcome === undefined ? success : `${outcome.reason} at ${outcome.part}`)
          host.trace('answer', `${service.name}: ${result}`, wait, request)
        }
        done(outcome)
      })
    }
    host.outside(() => {
      const begun = sim.begin(service.call(job), { ended })
      partCall.onBegun?.(() =>
        host.outside(() => {
          if (begun.done) return
          success = 'cancelled'
          begun.cancel()
        }),
      )
    })
    return job
  }
}

/** The hosts that the SDKs of language models call by default, with the name of a part that stands for each. */
const providers = new Map([
  ['api.openai.com', 'openai'],
  ['api.anthropic.com', 'anthropic'],
])

/** Whether a part is an `llm-server`, or passes its calls on to one. */
export function leadsToModel(called: Service): boolean {
  const reached = new Set([called])
  for (const service of reached) {
    if (service instanceof LlmServer) return true
    const { next, among } = service as { next?: Service; among?: Among }
    if (next !== undefined) reached.add(next)
    for (const member of among?.members ?? []) reached.add(member)
  }
  return false
}

/**
 * The part for the host of a provider of language models: the one of its name, else the only one, else the only one that leads to an `llm-server`.
 * @param services those that the box calls
 */
function providerAt(host: string, services: readonly Service[]): Service | undefined {
  const provider = providers.get(host)
  if (provider === undefined) return undefined
  const choices = [
    services.filter(({ name }) => name.toLowerCase() === provider),
    services,
    services.filter(leadsToModel),
  ]
  return choices.find(({ length }) => length === 1)?.[0]
}

const isProvider = (host: string): boolean => providers.has(host)
