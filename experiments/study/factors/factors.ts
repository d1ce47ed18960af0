import { asNumber } from '../../../analysis/csv/cell-values.ts'
import type { Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { tellOfFile } from '../../../models/framework/parameters/data/input-texts.ts'
import { quantitiesOfOneKind } from '../../../models/framework/values/quantity.ts'
import { checkWordLengths, MixedUnits, show } from '../../../models/framework/values/value-problem.ts'
import { boundTexts, logLevels, rangeLevels } from '../design/levels.ts'
import type { DesignFactor } from '../design/space.ts'
import { choices, type Place } from '../text/place.ts'
import { explaining } from '../text/study-error.ts'
import { itemsOf, levelOf } from './list-items.ts'

const forms = 'a list such as [1, 2, 4], a range { range: 0.5..0.95, step: 0.05 }, or { log: 1..1024, factor: 2 }'

/**
 * Reads one entry under `vary`: a factor (a parameter that the study varies) and its levels, as a list or a range.
 * @param spans whether the design can take values anywhere in a range; else a range needs its step
 * @throws {StudyError} for a level the parameter does not take, or no level at all
 */
export function readFactor(place: Place, parameter: Parameter, spans: boolean): DesignFactor {
  const written = place.value
  const texts = typeof written === 'object' ? Object.values(written ?? {}) : [written]
  place.checked(() => texts.forEach(checkWordLengths))
  if (Array.isArray(written)) {
    if (written.length === 0) throw place.error(`${place.name} has no levels; expected ${forms}`)
    // `writtenLevels` takes a single choice such as `give up` for a list from PowerShell.
    const whole = written.length > 1 && written.every((word) => typeof word === 'string') && written.join(' ')
    if (whole && parameter.choices?.includes(whole)) return readFactor(place.holding([whole]), parameter, spans)
    const levels = written.map((level: unknown, i) => {
      if (typeof level !== 'string' || fromText(level) === undefined) return place.at(i).readAs(parameter)
      const advice = written.length === 1 ? `write ${place.name}: ${level}, without brackets` : 'list its levels'
      throw place.at(i).error(`${place.at(i).name} is a range; ${advice}`)
    })
    tellOfMixedUnits(place, parameter, written)
    return { name: place.key, parameter, levels }
  }
  const given = typeof written === 'string' ? fromText(written) : written
  if (typeof given === 'object' && given !== null)
    return expanded(
      place,
      parameter,
      place.key.endsWith('.cpu') && parameter.unit === 'cores' ? inCores(given) : { ...given },
      spans,
    )
  const meant = typeof written === 'string' ? rangeMeant(written) : undefined
  if (meant !== undefined) throw place.wrong(`write ${meant}`)
  const items = typeof written === 'string' ? itemsOf(written).map(levelOf) : []
  // Digits on both sides of one comma may be a single number, such as 1,5 or 1,024.
  if (items.length > 1 && !/^\s*-?\d+,\d+[^,]*$/.test(String(written)))
    return readFactor(place.holding(items), parameter, spans)
  throw place.wrong(`expected ${forms}${given === null ? '' : '. A parameter with one value belongs under "fix"'}`)
}

/** A range of CPU limits may mix millicores and cores: `100m..1 step 50m`. */
function inCores(range: object): Record<string, unknown> {
  const converted = (text: string): string => text.replaceAll(/(?<=\d)m\b/g, 'e-3')
  return Object.fromEntries(
    Object.entries(range).map(([key, one]) => [key, typeof one === 'string' ? converted(one) : one]),
  )
}

/** Warns of levels with and without a unit: in [10ms, 20] the second is 20 s, which may not be meant. */
function tellOfMixedUnits({ source, path, name }: Place, { kind, unit }: Parameter, levels: unknown[]): void {
  if (kind !== 'real' && kind !== 'integer') return
  try {
    levels.map(String).forEach(quantitiesOfOneKind(unit))
  } catch (problem) {
    // What is no quantity, such as a pattern of arrivals, has been read already.
    if (!(problem instanceof MixedUnits)) return
    const { line } = source.place(path) ?? { line: 1 }
    tellOfFile(`${source.file}:${line}: ${name}: ${show(problem.given)} ${problem.found}.`)
  }
}

/** `1..9 step 2`, `log 1..64 factor 2`, `log 1..100 points 5` or `1..100 log 5`, and each without its second half. */
function fromText(given: string): Record<string, unknown> | undefined {
  const text = given.replace(/^(.+?)\s+log\s+(\d+)\s*$/, 'log $1 points $2')
  const form = /^\s*(log\s+)?([-+.\d]\S*\.\.[-+.\d]\S*)(?:\s+(step|factor|points)\s+(\S+))?\s*$/
  const [, log, range, key, amount] = form.exec(text.replace(/(?<!\.)\s*\.\.\s*(?!\.)/, '..')) ?? []
  // Three dots, or a comma after the range, get their own error message.
  if (range === undefined || /\.{3}|,$/.test(range)) return undefined
  const detail = key === undefined ? {} : { [key]: key === 'points' ? Number(amount) : amount }
  return log === undefined ? { range, ...detail } : { log: range, ...detail }
}

/** The index of the first value that an earlier one equals, or -1. */
export const firstRepeated = (values: readonly PlainValue[]): number =>
  values.findIndex((one, i) => values.indexOf(one) < i)

/**
 * The factor that was read at this place.
 * @throws {StudyError} if it has a level twice
 */
export function withoutRepeats(place: Place, factor: DesignFactor): DesignFactor {
  const twice = firstRepeated(factor.levels)
  if (twice < 0) return factor
  throw place.at(twice).error(`${place.name} has the level ${show(factor.levels[twice])} twice; keep one`)
}

/** The two ends of levels that are written as a range; undefined for anything else. */
export function rangeEnds(written: unknown): string[] | undefined {
  const { range, log } = Object(typeof written === 'string' ? fromText(written) : written) as Record<string, unknown>
  return (range ?? log) === undefined ? undefined : String(range ?? log).split('..')
}

/** The range that a text in the form of another language stands for: `1...8`, `1 to 8`, `1..8, step 2`, `[1..8]`. */
function rangeMeant(text: string): string | undefined {
  const plain = text
    .replace(/^\s*[[(](.*)[\])]\s*$/, '$1')
    .replace(/\s*(?:\.{3,}|…|\bto\b)\s*/, '..')
    .replace(/\s*,?\s*\b(step|by|factor|points)\b\s*[:=]?\s*/, (_, word) => ` ${word === 'by' ? 'step' : word} `)
    .trim()
  return plain !== text && fromText(plain) !== undefined ? plain : undefined
}

/**
 * Turns `{ range, step }`, `{ log, factor }` or `{ log, points }` into levels, or a bare range into a span to sample.
 */
function expanded(place: Place, parameter: Parameter, given: Record<string, unknown>, spans: boolean): DesignFactor {
  const keys = Object.keys(given)
  const isLog = !keys.includes('range')
  if (isLog && !keys.includes('log'))
    throw place.error(`${place.name} has neither "range" nor "log"; expected ${forms}`)
  const allowed = isLog ? ['log', 'factor', 'points'] : ['range', 'step']
  const unknown = keys.find((key) => !allowed.includes(key))
  if (unknown !== undefined)
    throw place
      .at(unknown)
      .keyError(`unknown key "${unknown}" in "${place.name}".${choices(unknown, allowed, 'Keys:')}`)
  if (!['real', 'integer', 'law'].includes(parameter.kind))
    throw place.error(`${place.name} cannot be a range; it takes ${parameter.expects}: give a list`)
  const levelsOf = (texts: () => string[]): PlainValue[] =>
    explaining(texts, ({ given: value, expected, found }) => {
      const key = keys.find((name) => given[name] === value)
      return (key === undefined ? place : place.at(key)).wrong(`expected ${expected}`, value, found)
    }).map((level) =>
      explaining(
        () => parameter.parse(level),
        ({ expected }) => place.error(`${place.name} would have the level ${level}; expected ${expected}`),
      ),
    )
  const { range, step, log, factor, points } = given
  if (spans && keys.length === 1) {
    const [from, to] = levelsOf(() => boundTexts(isLog ? log : range, isLog)).map(asNumber) as [number, number]
    if (from === to) throw place.error(`${place.name} has one value only; a factor needs two or more`)
    return { name: place.key, parameter, levels: [], span: { from, to, scale: isLog ? 'log' : 'linear' } }
  }
  const isWhole = parameter.kind === 'integer'
  const countsUp = isWhole && /^(?:[\s\d.]|(?<=\d)e\+?(?=\d))+$/i.test(String(range))
  if (keys.length === 1 && countsUp) return expanded(place, parameter, { range, step: 1 }, spans)
  const need = isLog ? 'either a "factor", such as 2, or a number of "points"' : 'a "step", such as 0.05'
  if (keys.length !== 2) throw place.error(`${place.name} needs ${need}`)
  const levels = levelsOf(() => (isLog ? logLevels({ log, factor, points }, isWhole) : rangeLevels({ range, step })))
  return { name: place.key, parameter, levels }
}
