/**
 * The time zone and the locale of a simulated process: UTC and en-US, unless its `TZ`, `LC_ALL` or `LANG` say otherwise.
 * Dates, numbers and strings share their prototypes with the simulator, so the methods here use these settings only
 * while the user's code runs.
 */
/// <reference lib="esnext.temporal" />
import { caught } from '../../../models/framework/values/value-problem.ts'
import { changed } from './changed.ts'
import { runningEnvironment } from './drain.ts'
import { localMethods, zoneNamed } from './time-zone.ts'

export type Environment = Readonly<Record<string, string | undefined>>

/** The language tag of a variable such as `LANG=de_DE.UTF-8`. */
export function localeOf({ LC_ALL, LC_MESSAGES, LANG }: Environment): string {
  const tag = (LC_ALL || LC_MESSAGES || LANG || 'C').replace(/[.@].*/, '').replace('_', '-')
  const isValid =
    /^[a-z]{2,3}\b/.test(tag) && !(caught(RangeError, () => Intl.getCanonicalLocales(tag)) instanceof Error)
  return isValid ? tag : 'en-US'
}

/** The arguments `locales` and `options` of a function of `Intl`, with the defaults of a process. */
function withDefaults(env: Environment, [locales, options]: unknown[], isOfDates: boolean): unknown[] {
  const all = locales === undefined ? localeOf(env) : [...[locales].flat(), localeOf(env)]
  if (!isOfDates || (options as Intl.DateTimeFormatOptions | undefined)?.timeZone !== undefined) return [all, options]
  return [all, { ...(options as object), timeZone: zoneNamed(env['TZ']) }]
}

type Method = (this: never, ...given: unknown[]) => unknown

/** A method of a prototype, and the function that replaces it. */
export type Replacement = readonly [prototype: object, key: string, method: Method]

function replacement(
  prototype: object,
  key: string,
  inCode: (env: Environment, self: never, given: unknown[], original: Method) => unknown,
): Replacement {
  const original = Reflect.get(prototype, key) as Method
  function method(this: never, ...given: unknown[]): unknown {
    const env = runningEnvironment()
    return env === undefined ? original.apply(this, given) : inCode(env, this, given, original)
  }
  return [prototype, key, Object.defineProperty(method, 'name', { value: key })]
}

/**
 * @param first the position of the argument `locales`
 * @param isOfDates whether it takes the time zone of the process
 */
const localised = (prototype: object, key: string, first = 0, isOfDates = prototype === Date.prototype): Replacement =>
  replacement(prototype, key, (env, self, given, original) =>
    original.call(self, ...given.slice(0, first), ...withDefaults(env, given.slice(first), isOfDates)),
  )

/** Some builds of Node 26, such as that of conda-forge, lack `Temporal`. */
export const hasTemporal = 'Temporal' in globalThis

const ofTemporal = (): Replacement[] =>
  (
    [
      'Instant',
      'ZonedDateTime',
      'PlainDateTime',
      'PlainDate',
      'PlainTime',
      'PlainYearMonth',
      'PlainMonthDay',
      'Duration',
    ] as const
  ).map((name) => localised(Temporal[name].prototype, 'toLocaleString', 0, name === 'Instant'))

/** All methods whose result depends on the time zone or the locale. */
export const localReplacements: readonly Replacement[] = [
  ...Object.entries(localMethods).map(([key, method]) =>
    replacement(Date.prototype, key, (env, date, given) => method(zoneNamed(env['TZ']), date, given)),
  ),
  ...['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'].map((key) => localised(Date.prototype, key)),
  localised(Number.prototype, 'toLocaleString'),
  localised(BigInt.prototype, 'toLocaleString'),
  localised(String.prototype, 'toLocaleLowerCase'),
  localised(String.prototype, 'toLocaleUpperCase'),
  localised(String.prototype, 'localeCompare', 1),
  ...(hasTemporal ? ofTemporal() : []),
]

/** `Intl` with the defaults of a process. */
export function intlOf(env: Environment): typeof Intl {
  const services = Object.getOwnPropertyNames(Intl).filter((name) => 'supportedLocalesOf' in Reflect.get(Intl, name))
  const members = services.map((name) => {
    const completed = (given: unknown[]): unknown[] => withDefaults(env, given, name === 'DateTimeFormat')
    const service = new Proxy(Reflect.get(Intl, name) as Method, {
      apply: (target, self, given) => Reflect.apply(target, self, completed(given)),
      construct: (target, given, subclass) => Reflect.construct(target, completed(given), subclass),
    })
    return [name, service]
  })
  return changed(Intl, Object.fromEntries(members))
}
