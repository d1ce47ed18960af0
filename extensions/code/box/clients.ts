import { brotliDecompressSync, unzipSync } from 'node:zlib'
import type { Simulation } from '../../../engine/index.ts'
import { excerpt } from '../../../models/framework/parameters/data/input-texts.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { Job } from '../../../models/framework/systems/calls/job.ts'
import { type HttpRequest, type HttpResponse, keyOf } from '../network/message.ts'
import { systemError } from '../node/code-error.ts'
import type { CodeProcess } from '../node/code-process.ts'
import { warn } from '../node/warnings.ts'
import { type Expectation, jsonOf, memberAt } from './expectation.ts'
import type { Ending, Handler } from './handlers.ts'
import type { RequestForm } from './requests.ts'
import { mixed } from '../../../models/framework/formulas/mixed.ts'

/** What the clients of one class send to a box, and expect of it. */
export interface Behaviour {
  readonly request: readonly RequestForm[]
  readonly setUp: readonly RequestForm[]
  readonly expect: Expectation | undefined
}

type Failure = Parameters<Ending['fail']>

/** What a set-up has obtained for later requests. */
interface Session {
  /** The bodies of its responses, latest first. */
  readonly bodies: unknown[]
  readonly cookies: Map<string, string>
  /** Its requests that have succeeded. */
  done: number
  /** The process that got the latest of its requests. */
  host: CodeProcess
  /** The requests that wait for it; undefined unless it is under way. */
  waiting: ((failure?: Failure) => void)[] | undefined
}

/** The clients of a box as all its copies see them: they turn a job into an HTTP request, after their set-up. */
export class Clients {
  /** Requests of set-ups so far. */
  setUps = 0
  private readonly name: string
  private readonly seed: number
  /** By the requests of their set-up, with the placeholders of a job filled in. */
  private readonly sessions = new Map<string, Session>()

  constructor(sim: Simulation, name: string) {
    this.name = name
    this.seed = keyOf(String(sim.stream(`${name}.mix`).uniform01()))
  }

  /** Gives a job to the code, within code of its process. */
  send(host: CodeProcess, handler: Handler, job: Job, behaviour: Behaviour, ending: Ending): void {
    const session = behaviour.setUp.length === 0 ? undefined : this.sessionOf(host, handler, job, behaviour.setUp)
    const send = (): void =>
      handler(job, () => this.requestOf(host, this.chosen(job, behaviour.request), job, session), ending)
    if (session?.waiting === undefined) return send()
    host.waits++
    session.waiting.push((failure) =>
      host.later(0, () => (host.waits--, failure ? ending.fail(...failure) : send()), job),
    )
  }

  /** Draws from the number of the job, so that a retry repeats its request. */
  private chosen({ number }: Job, mix: readonly RequestForm[]): RequestForm {
    if (mix.length === 1) return mix[0]!
    let left = (mixed(mixed(number) ^ this.seed) >>> 0) / 2 ** 32
    return mix.find(({ share }) => (left -= share) < 0) ?? mix.at(-1)!
  }

  private requestOf(host: CodeProcess, form: RequestForm, job: Job, session: Session | undefined): HttpRequest {
    if (form.doubtfulHeader !== undefined)
      warn(
        host,
        `gets the line "${form.doubtfulHeader}: ..." of ${excerpt(form.text.split('\n', 1)[0]!)} as a header, not as the body. If it is the body, put an empty line before it. If it is a header, add a usual one, such as "Accept: */*"`,
      )
    const request = form.filled(this.name, (name) => {
      if (!name.startsWith('setUp.')) return fieldOf(job, name)
      const bodies = session?.bodies ?? []
      const found = bodies.map((body) => memberAt(body, name.split('.').slice(1))).find((member) => member !== null)
      if (found !== undefined) return typeof found === 'string' ? found : JSON.stringify(found)
      const got = `The last response is ${excerpt(JSON.stringify(bodies[0]) ?? 'no JSON')}`
      const remedy = bodies.length === 0 ? 'Give the box a "setUp", such as a login' : got
      return host.refuse(`has a request with {${name}}, which no response of a set-up holds`, remedy, '')
    })
    if (session === undefined || session.cookies.size === 0) return request
    const cookie = [request.headers['cookie'] ?? [], ...session.cookies.values()].flat().join('; ')
    return { ...request, headers: { ...request.headers, cookie } }
  }

  /** Begins the set-up if this job is the first that needs it. After a failure the next job repeats the step that failed. */
  private sessionOf(host: CodeProcess, handler: Handler, job: Job, steps: readonly RequestForm[]): Session {
    const name = steps
      .map(({ text }) => text.replaceAll(/\{(\w+)\}/g, (all, field: string) => fieldOf(job, field) ?? all))
      .join('\n')
    const session = getOrInsert(this.sessions, name, () => ({
      bodies: [],
      cookies: new Map(),
      done: 0,
      host,
      waiting: undefined,
    }))
    if (session.waiting !== undefined || session.done === steps.length) return session
    if (session.host.isOver) {
      session.done = session.bodies.length = 0
      session.cookies.clear()
    }
    session.host = host
    session.waiting = []
    // It is no part of the request that has caused it.
    const newJob = Object.assign(new Job(job.number, -1), { key: job.key, kind: job.kind, size: job.size })
    const end = (failure?: Failure): void => {
      if (!host.held.delete(held)) return
      for (const wake of session.waiting!) wake(failure)
      session.waiting = undefined
    }
    const fail: Ending['fail'] = (...failure) => end(failure)
    const release = (): void => {
      // What the earlier steps have obtained may have ended with the copy.
      this.sessions.delete(name)
      fail(systemError('ECONNRESET', 'the copy has ended during the set-up'), 'lost')
    }
    const held = { release }
    const step = (i: number): void => {
      if ((session.done = i) === steps.length) return end()
      this.setUps++
      const answer = (response: HttpResponse | undefined): void => {
        if (!isSetUp(host, steps[i]!, response)) return fail(new Error(`the set-up got the status ${response?.status}`))
        keep(session, response!)
        step(i + 1)
      }
      host.later(
        0,
        () => handler(newJob, () => this.requestOf(host, steps[i]!, newJob, session), { answer, fail }),
        newJob,
      )
    }
    host.held.add(held)
    step(session.done)
    return session
  }
}

/** A response as clients read it: a server may compress it if the request has `Accept-Encoding`. */
export function decompressed(response: HttpResponse): HttpResponse {
  const encoding = response.headers['content-encoding']
  if (encoding !== 'gzip' && encoding !== 'deflate' && encoding !== 'br') return response
  const body = caught(Error, () => (encoding === 'br' ? brotliDecompressSync : unzipSync)(response.body))
  return body instanceof Error ? response : { ...response, body }
}

function fieldOf({ number: id, key, size, kind }: Job, name: string): string | undefined {
  const value = name === 'id' ? id : name === 'key' ? key : name === 'size' ? size : name === 'class' ? kind : undefined
  return value?.toString()
}

/** Whether a step has succeeded. A response that blames the request ends the run; overload and faults do not. */
function isSetUp(host: CodeProcess, { text }: RequestForm, response: HttpResponse | undefined): boolean {
  if (response === undefined)
    host.fail(
      'has "setUp", but serves with a function, which gets no HTTP requests',
      'Remove it, or start a server',
      '',
    )
  const { status = 500, body = '' } = response ?? {}
  if (status >= 400 && status < 500 && status !== 408 && status !== 429)
    host.fail(
      `answers the set-up ${excerpt(text.split('\n')[0]!)} with ${status} ${excerpt(body.toString())}`,
      'Check "setUp" of the box',
      '',
    )
  return status < 400
}

function keep({ bodies, cookies }: Session, response: HttpResponse): void {
  bodies.unshift(jsonOf(decompressed(response)))
  // Several cookies are joined by commas, which the date of an expiry has too.
  for (const [, pair, name] of (response.headers['set-cookie'] ?? '').matchAll(
    /(?:^|, )(([^\s=;,]+)=[^\s;]*?)(?=;|, |$)/g,
  ))
    cookies.set(name!, pair!)
}
