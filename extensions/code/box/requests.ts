import { define, type Parameter } from '../../../models/framework/parameters/parameter.ts'
import { ValueProblem } from '../../../models/framework/values/value-problem.ts'
import type { HttpRequest } from '../network/message.ts'
import { percentText } from '../../../models/framework/values/numbers.ts'

/** The HTTP requests of clients as a study writes them, with placeholders. */
export interface RequestForm {
  /** In a mix. */
  readonly share: number
  /** The request as it is written, without its share. */
  readonly text: string
  /** The name of its first header, if its headers may be meant as a body. */
  readonly doubtfulHeader: string | undefined
  /** @param valueOf gives the text for a placeholder; undefined leaves it as it is */
  filled(host: string, valueOf: (name: string) => string | undefined): HttpRequest
}

const form =
  /^(?:([\d.]+) ?%\s+)?(?:([A-Z]+)\s+)?(\/\S*)(?: HTTP\/[\d.]+)?((?:[ \t]*\r?\n[ \t]*[\w-]+:.*)*)(?:\s+(\S[^]*))?$/
const placeholder = /\{(id|key|size|class|setUp(?:\.[\w-]+)+)\}/g
const usualHeader =
  /^((x|if|sec|content|accept)-.*|accept|authorization|cookie|origin|referer|user-agent|cache-control|traceparent|(api|idempotency)-?key)$/
const one = 'a method and a path, such as GET /users/{key}, then optionally lines of headers and a body'

function formOf(written: string): RequestForm | undefined {
  const [, percent, method = 'GET', path, lines = '', body] = form.exec(written.trim()) ?? []
  if (path === undefined) return undefined
  const fields = Array.from(
    lines.matchAll(/([\w-]+):(.*)/g),
    ([, name, value]) => [name!.toLowerCase(), value!.trim()] as const,
  )
  const type = body === undefined ? {} : { 'content-type': /^[{[]/.test(body) ? 'application/json' : 'text/plain' }
  const head = [`${method} ${path}`, ...fields.map((field) => field.join(': '))].join('\n')
  const areHeaders = method === 'GET' || method === 'HEAD' || fields.some(([name]) => usualHeader.test(name))
  return {
    doubtfulHeader: areHeaders ? undefined : fields[0]?.[0],
    share: Number(percent ?? NaN) / 100,
    text: body === undefined ? head : `${head}${fields.length > 0 ? '\n\n' : ' '}${body}`,
    filled(host, valueOf) {
      const fill = (text: string): string => text.replaceAll(placeholder, (all, name: string) => valueOf(name) ?? all)
      const headers: Record<string, string> = { host, ...type }
      for (const [name, value] of fields) headers[name] = fill(value)
      return {
        method,
        path: fill(path).replaceAll(/[^!-~]+/g, encodeURI),
        headers,
        body: Buffer.from(fill(body ?? '')),
      }
    },
  }
}

/** The requests in a list, in the JSON text of one, or in a single text. */
function formsOf(input: unknown, expects: string): RequestForm[] {
  const isJson = typeof input === 'string' && /^\["[^]*"\]$/.test(input)
  const listed = (): unknown => {
    try {
      return isJson ? JSON.parse(input) : input
    } catch {
      return input
    }
  }
  const forms = [listed()].flat().map((text) => (typeof text === 'string' ? formOf(text) : undefined))
  if (forms.length === 0 || forms.includes(undefined)) throw new ValueProblem(input, expects)
  return forms as RequestForm[]
}

function canonical(forms: readonly RequestForm[]): string {
  const texts = forms.map(({ share, text }) => (share >= 0 ? `${percentText(share)} ${text}` : text))
  return texts.length === 1 ? texts[0]! : JSON.stringify(texts)
}

/** The request that a server gets from clients, or a mix of several. Those without a share divide the rest equally. */
export function requestMix(doc: string): Parameter<readonly RequestForm[]> {
  const expects = `${one}; or a list of these, whose shares add up to 100%, as in [90% GET /a, 10% POST /b]`
  const resolve = (input: unknown): RequestForm[] => {
    const forms = formsOf(input, expects)
    const rest = forms.reduce((left, { share }) => left - (share || 0), 1)
    const open = forms.filter(({ share }) => Number.isNaN(share)).length
    if (open > 0 ? rest <= 0 : Math.abs(rest) > 1e-9) throw new ValueProblem(input, expects)
    return forms.map((request) => (request.share >= 0 ? request : { ...request, share: rest / open }))
  }
  const parse = (input: unknown): string => (resolve(input), canonical(formsOf(input, expects)))
  return define('text', { doc, default: 'GET /', unit: '' }, expects, parse, resolve, String)
}

/** Requests that are sent one after the other. */
export function requestSequence(doc: string): Parameter<readonly RequestForm[]> {
  const expects = `none, or ${one}; or a list of these, without shares`
  const resolve = (input: unknown): RequestForm[] => {
    const forms = input === 'none' ? [] : formsOf(input, expects)
    if (forms.some(({ share }) => share >= 0)) throw new ValueProblem(input, expects)
    return forms
  }
  const parse = (input: unknown): string => (input === 'none' ? input : canonical(resolve(input)))
  return define('text', { doc, default: 'none', unit: '' }, expects, parse, resolve, String)
}
