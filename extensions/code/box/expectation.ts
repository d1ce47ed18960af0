import { define, type Parameter } from '../../../models/framework/parameters/parameter.ts'
import { caught, ValueProblem } from '../../../models/framework/values/value-problem.ts'
import type { HttpResponse } from '../network/message.ts'

/** What makes a response a success. */
export interface Expectation {
  /** Whether it replaces the rule that a status below 400 is a success. */
  readonly judgesStatus: boolean
  /** @returns the first condition that a response does not meet */
  unmet(response: HttpResponse): string | undefined
}

const tests: Readonly<Record<string, (found: never, wanted: never) => boolean>> = {
  '=': (found, wanted) => found === wanted,
  '!=': (found, wanted) => found !== wanted,
  '<': (found, wanted) => found !== null && found < wanted,
  '<=': (found, wanted) => found !== null && found <= wanted,
  '>': (found, wanted) => found !== null && found > wanted,
  '>=': (found, wanted) => found !== null && found >= wanted,
  contains: (found: unknown, wanted: string) =>
    (typeof found === 'string' || Array.isArray(found)) && found.includes(wanted),
}

const value = String.raw`null|true|false|-?\d+(?:\.\d+)?|"[^"]*"`
const condition = new RegExp(
  String.raw`\s*(status|headers\.[\w-]+|body(?:\.[\w-]+)*)\s*(!=|[<>]=?|==?|contains)\s*((?:${value})(?:\s*,\s*(?:${value}))*)\s*(?:and\s(?=\s*\S)|$)`,
  'gy',
)

/** The JSON of a body; undefined if it is none. */
export function jsonOf({ body }: HttpResponse): unknown {
  const json = caught(SyntaxError, () => JSON.parse(body.toString()) as unknown)
  return json instanceof SyntaxError ? undefined : json
}

/** The member of a JSON value at a path; null where there is none. */
export const memberAt = (json: unknown, path: readonly string[]): unknown =>
  path.reduce(
    (at, name) => (Object.hasOwn(Object(at) as object, name) ? Reflect.get(Object(at) as object, name) : null),
    json,
  ) ?? null

function fieldOf(response: HttpResponse, [part, ...path]: readonly string[]): unknown {
  if (part === 'status') return response.status
  if (part === 'headers') return response.headers[path[0]!.toLowerCase()] ?? null
  return path.length === 0 ? response.body.toString() : memberAt(jsonOf(response), path)
}

/** Conditions on a response, such as `status = 200, 404 and body.errors = null`. */
export function expectation(doc: string): Parameter<Expectation | undefined> {
  const expects =
    'none, or conditions on status, headers.NAME, body or body.FIELD, with text in double quotes, such as: status = 200, 404 and body.errors = null and body contains "Welcome"'
  const resolve = (input: unknown): Expectation | undefined => {
    if (input === 'none') return undefined
    const found = typeof input === 'string' ? [...input.matchAll(condition)] : []
    const rest = String(input).slice(found.map(([text]) => text).join('').length)
    if (found.length === 0) throw new ValueProblem(input, expects)
    if (rest !== '') throw new ValueProblem(input, expects, `cannot be read from ${JSON.stringify(rest.trim())} on`)
    const conditions = found.map(([, field, operator, listed]) => {
      const values = Array.from(listed!.matchAll(new RegExp(value, 'g')), ([text]): unknown =>
        text.startsWith('"')
          ? text.slice(1, -1)
          : text === 'null'
            ? null
            : /^[tf]/.test(text)
              ? text === 'true'
              : Number(text),
      )
      const path = field!.split('.')
      const test = tests[operator!.replace('==', '=')]!
      const holds = (response: HttpResponse): boolean => {
        const actual = fieldOf(response, path)
        // A header is text, also where it holds a number.
        const typed = (wanted: unknown): unknown =>
          path[0] === 'headers' && operator !== 'contains' && actual !== null && typeof wanted === 'number'
            ? Number(actual)
            : actual
        return values[operator === '!=' ? 'every' : 'some']((wanted) => test(typed(wanted) as never, wanted as never))
      }
      return { text: `${field} ${operator} ${listed}`, holds }
    })
    return {
      judgesStatus: found.some(([, field]) => field === 'status'),
      unmet: (response) => conditions.find(({ holds }) => !holds(response))?.text,
    }
  }
  const parse = (input: unknown): string => (resolve(input), String(input).trim())
  return define('text', { doc, default: 'none', unit: '' }, expects, parse, resolve, String)
}
