/// <reference lib="esnext.temporal" />
import { changed } from './changed.ts'
import type { CodeProcess } from './code-process.ts'
import { type Environment, hasTemporal, intlOf } from './locale.ts'
import { instantOf, parseIn, zoneNamed } from './time-zone.ts'

/** The date at which every run begins, in ms since 1970: 1 January 2026, midnight UTC. */
export const epoch = Date.UTC(2026, 0, 1)
/** Age of a process when it starts to run code, ms. Never 0 in Node, and libraries such as lru-cache take 0 for "no time". */
const startUp = 100

const RealDate = Date

/** What tells the time in one process. */
export interface Clocks {
  readonly Date: DateConstructor
  readonly Intl: object
  readonly Temporal?: object
  /** The age of the process, ms. */
  readonly age: () => number
  readonly hrtime: NodeJS.HRTime
  readonly uptime: () => number
}

/** The clocks of a process that starts now. */
export function clocksOf(host: CodeProcess): Clocks {
  const { sim } = host
  const startedAt = sim.now
  // A sum of delays can fall short of a whole millisecond by a rounding error.
  const now = (): number => epoch + Math.floor(sim.now * 1000 + 1e-6)
  const age = (): number => startUp + (sim.now - startedAt) * 1000
  const parse = (text: unknown): number => parseIn(zoneNamed(host.env['TZ']), String(text))
  const timeOf = (given: unknown[]): unknown => {
    if (given.length === 0) return now()
    if (given.length > 1) return instantOf(zoneNamed(host.env['TZ']), Reflect.apply(RealDate.UTC, undefined, given))
    return typeof given[0] === 'string' ? parse(given[0]) : given[0]
  }
  function SimulatedDate(...given: unknown[]): unknown {
    if (new.target === undefined) return new RealDate(now()).toString()
    return Reflect.construct(RealDate, [timeOf(given)], new.target === SimulatedDate ? RealDate : new.target)
  }
  Object.defineProperty(SimulatedDate, 'name', { value: 'Date' })
  Object.assign(SimulatedDate, { prototype: RealDate.prototype, now, parse, UTC: RealDate.UTC })
  const nanoseconds = (): number => Math.round(age() * 1e6)
  const hrtime = ([seconds, rest]: [number, number] = [0, 0]): [number, number] => {
    const passed = nanoseconds() - seconds * 1e9 - rest
    return [Math.floor(passed / 1e9), passed % 1e9]
  }
  return {
    Date: (host.Date = SimulatedDate as unknown as DateConstructor),
    Intl: intlAt(intlOf(host.env), now),
    ...(hasTemporal && { Temporal: temporalAt(host.env, now) }),
    age,
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(nanoseconds()) }),
    uptime: () => age() / 1000,
  }
}

/** A format that is given no date takes the present one. */
function intlAt(intl: typeof Intl, now: () => number): object {
  function DateTimeFormat(...given: ConstructorParameters<typeof Intl.DateTimeFormat>): Intl.DateTimeFormat {
    const real = new intl.DateTimeFormat(...given)
    const { format, formatToParts } = real
    return Object.defineProperties(real, {
      format: { value: (date: Date | number = now()) => format(date) },
      formatToParts: { value: (date: Date | number = now()) => formatToParts.call(real, date) },
    })
  }
  const { prototype, supportedLocalesOf } = Intl.DateTimeFormat
  return changed(intl, { DateTimeFormat: Object.assign(DateTimeFormat, { prototype, supportedLocalesOf }) })
}

function temporalAt(env: Environment, now: () => number): object {
  const timeZoneId = (): string => zoneNamed(env['TZ'])
  const instant = (): Temporal.Instant => Temporal.Instant.fromEpochMilliseconds(now())
  const zoned = (zone = timeZoneId()): Temporal.ZonedDateTime => instant().toZonedDateTimeISO(zone)
  const Now = changed(Temporal.Now, {
    instant,
    timeZoneId,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: string) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: string) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: string) => zoned(zone).toPlainTime(),
  })
  return changed(Temporal, { Now })
}
