import { define, type Parameter } from '../../models/contract/parameters/parameter.ts'
import type { Job } from '../../models/systems/calls/job.ts'
import { ValueProblem } from '../../models/contract/values/value-problem.ts'
import type { HttpRequest } from '../network/message.ts'

/** The form of the HTTP requests of clients. */
export interface RequestLine {
  /** @param host the name of the box */
  of(job: Job, host: string): HttpRequest
}

const form = /^(?:([A-Z]+)\s+)?(\/\S*)(?:\s+(\S.*))?$/s
const expects = 'a method, a path and optionally a body, such as GET /users/{key}'

const filled = (text: string, job: Job): string =>
  text.replaceAll(/\{(id|key|size|class)\}/g, (_, name: string) =>
    String(name === 'id' ? job.number : name === 'key' ? job.key : name === 'size' ? job.size : job.kind),
  )

/** The request that a server gets from clients, such as `POST /orders {"item": {key}}`. */
export function requestLine(doc: string): Parameter<RequestLine> {
  const parse = (input: unknown): string => {
    const [, method = 'GET', path, body] = (typeof input === 'string' && form.exec(input.trim())) || []
    if (path === undefined) throw new ValueProblem(input, expects)
    return [method, path, body ?? []].flat().join(' ')
  }
  const resolve = (value: unknown): RequestLine => {
    const [, method = '', path = '', body] = form.exec(String(value))!
    const type = body === undefined ? {} : { 'content-type': /^[{[]/.test(body) ? 'application/json' : 'text/plain' }
    const encoded = path.replaceAll(/[^!-~]+/g, encodeURI)
    const of: RequestLine['of'] = (job, host) => ({
      method,
      path: filled(encoded, job),
      headers: { host, ...type },
      body: Buffer.from(filled(body ?? '', job)),
    })
    return { of }
  }
  return define('text', { doc, default: 'GET /', unit: '' }, expects, parse, resolve, String)
}
