/**
 * Local time in a time zone that need not be that of the machine. A thread has the zone of its process and cannot
 * change it, so the methods of dates are computed from their UTC counterparts.
 */
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'

const day = 86_400_000
const formats = new Map<string, Intl.DateTimeFormat>()

const offsetFormat = (timeZone: string): Intl.DateTimeFormat =>
  getOrInsert(formats, timeZone, () => new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }))

/** The zone that a value of `TZ` names. As in Node, an unknown one is UTC. */
export function zoneNamed(variable = ''): string {
  const zone = variable.replace(/^:/, '')
  return zone === '' || caught(RangeError, () => offsetFormat(zone)) instanceof RangeError ? 'UTC' : zone
}

/** How far local time is ahead of UTC at an instant, ms. */
function offsetAt(zone: string, time: number): number {
  if (zone === 'UTC' || Number.isNaN(new Date(time).getTime())) return 0
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT(?:([+-])(\d+):(\d+)(?::(\d+))?)?/.exec(
    offsetFormat(zone).format(time),
  )!
  return (sign === '-' ? -1000 : 1000) * (3600 * Number(hours) + 60 * Number(minutes) + Number(seconds))
}

/**
 * The instant of a local time, ms. One that is skipped or repeated takes the offset from before the change.
 * @source ECMA-262, the abstract operation UTC
 */
export function instantOf(zone: string, local: number): number {
  const offsets = [offsetAt(zone, local - day), offsetAt(zone, local + day)]
  return local - (offsets.find((offset) => offsetAt(zone, local - offset) === offset) ?? offsets[0]!)
}

const isoDate = /^([+-]\d{6}|\d{4})(-\d\d){0,2}$/
const statedZone = /(?<![a-z])(Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])|:\d\d?(\.\d+)?\s*([AP]M\s*)?[+-]\d/i

/** `Date.parse`, for which a text without a zone is in local time. */
export function parseIn(zone: string, text: string): number {
  const plain = text.replaceAll(/\(.*?\)/g, '')
  if (isoDate.test(text) || statedZone.test(plain)) return Date.parse(text)
  return instantOf(zone, Date.parse(/\dT\d/i.test(plain) ? `${plain}Z` : `${plain} UTC`))
}

type Method = (this: Date, ...given: unknown[]) => number

const { getTime, setTime } = Date.prototype

/** A date whose UTC fields are the local ones of another. */
const shifted = (zone: string, date: Date): Date => new Date(getTime.call(date) + offsetAt(zone, getTime.call(date)))

/** The two halves of `toString`: `Thu Jan 01 2026` and `09:00:00 GMT+0900 (Japan Standard Time)`. */
function textsOf(zone: string, date: Date): string[] {
  if (Number.isNaN(getTime.call(date))) return ['Invalid Date']
  const [weekday, dayOfMonth, month, year, time] = shifted(zone, date).toUTCString().split(/,? /)
  const offset = offsetAt(zone, getTime.call(date))
  const digits = new Date(Math.abs(offset)).toISOString().slice(11, 16).replace(':', '')
  const names = getOrInsert(
    formats,
    `name of ${zone}`,
    () => new Intl.DateTimeFormat('en-US', { timeZone: zone, timeZoneName: 'long' }),
  )
  const name = names.formatToParts(date).at(-1)!.value
  return [`${weekday} ${month} ${dayOfMonth} ${year}`, `${time} GMT${offset < 0 ? '-' : '+'}${digits} (${name})`]
}

const fields = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds']

function getter(field: string): LocalMethod {
  const get = Reflect.get(Date.prototype, `getUTC${field}`) as Method
  return (zone, date) => get.call(shifted(zone, date))
}

function setter(field: string): LocalMethod {
  const set = Reflect.get(Date.prototype, `setUTC${field}`) as Method
  return (zone, date, given) => setTime.call(date, instantOf(zone, set.apply(shifted(zone, date), given)))
}

type LocalMethod = (zone: string, date: Date, given: unknown[]) => unknown

/** The methods of dates that depend on the time zone, but not on the locale. */
export const localMethods: Readonly<Record<string, LocalMethod>> = {
  ...Object.fromEntries([...fields, 'Day'].map((field) => [`get${field}`, getter(field)])),
  ...Object.fromEntries(fields.map((field) => [`set${field}`, setter(field)])),
  getYear: (zone, date) => shifted(zone, date).getUTCFullYear() - 1900,
  setYear: (zone, date, [year]) => setter('FullYear')(zone, date, [new Date(Date.UTC(Number(year))).getUTCFullYear()]),
  getTimezoneOffset: (zone, date) => (getTime.call(date) - shifted(zone, date).getTime()) / 60_000,
  toString: (zone: string, date: Date) => textsOf(zone, date).join(' '),
  toDateString: (zone, date) => textsOf(zone, date)[0],
  toTimeString: (zone, date) => textsOf(zone, date).at(-1),
}
