import { secondsSince1970 } from '../../../../models/framework/parameters/data/time-scale.ts'
import { secondsOfDate } from '../../table/date-times.ts'
import { plainNumbers } from '../../table/plain-numbers.ts'

/** The text of a file, in pieces, so that a large one is never in memory as a whole. */
export interface LogText {
  /** Starts at the beginning with each call. */
  chunks(): Iterable<string>
  /** Changes when the text does; without it, nothing that was read is kept for later. */
  readonly version?: string
}

export const inMemory = (text: string): LogText => ({ chunks: () => [text] })

/** The characters by which a format is recognised. */
export function beginningOf(text: LogText): string {
  let start = ''
  for (const chunk of text.chunks()) {
    start += withoutHoles(chunk)
    if (start.length >= 65_536) break
  }
  return start.slice(0, 65_536)
}

/**
 * A log that is truncated while its server writes on has NUL bytes in place of the old lines.
 * Single ones stay, so that UTF-16 without a byte-order mark is refused.
 */
const withoutHoles = (chunk: string): string => (chunk.includes('\0') ? chunk.replaceAll(holes, '') : chunk)
// oxlint-disable-next-line no-control-regex
const holes = /^\0+|\0{2,}/g

/** Calls `visit` with each record of a text that is not blank, and the line on which it starts. */
export type Splitter = (text: LogText, visit: (written: string, line: number) => void) => void

/** Characters of a record beyond these are dropped. */
const longestRecord = 4_000_000

/** Splits at a character; by default, into lines. */
export function splitAt(mark?: string): Splitter {
  return (text, visit) => {
    const start = beginningOf(text)
    const end = mark ?? (start.includes('\r') && !start.includes('\n') ? '\r' : '\n')
    let begun = ''
    let line = 1
    const complete = (record: string): void => {
      const written = record.trim()
      if (written !== '') visit(written, line)
      line += mark === undefined ? 1 : record.split('\n').length - 1
      begun = ''
    }
    for (const raw of text.chunks()) {
      const chunk = withoutHoles(raw)
      let from = 0
      for (let to; (to = chunk.indexOf(end, from)) >= 0; from = to + 1) complete(begun + chunk.slice(from, to))
      if (begun.length < longestRecord) begun += chunk.slice(from)
    }
    complete(begun)
  }
}

/** Splits an array of JSON into its objects, however they are spread over lines. */
export const splitArray: Splitter = (text, visit) => {
  let begun = ''
  let depth = 0
  let line = 1
  let firstLine = 1
  let isQuoted = false
  let isEscaped = false
  for (const chunk of text.chunks()) {
    let from = 0
    for (let i = 0; i < chunk.length; i++) {
      const character = chunk[i]
      if (character === '\n') line++
      if (isEscaped) isEscaped = false
      else if (character === '"') isQuoted = !isQuoted
      else if (isQuoted) isEscaped = character === '\\'
      else if (character === '{' && depth++ === 0) [begun, from, firstLine] = ['', i, line]
      else if (character === '}' && --depth === 0) visit(begun + chunk.slice(from, i + 1), firstLine)
    }
    if (depth > 0 && begun.length < longestRecord) begun += chunk.slice(from)
  }
  if (depth > 0) visit(begun, firstLine)
}

/** The first records of a text. */
export function firstLines(start: string, split = splitAt()): string[] {
  const lines: string[] = []
  split(inMemory(start), (written) => lines.push(written))
  return lines.slice(0, 200)
}

export function separatorOf(written: string): string {
  const bare = written.replace(/"[^"]*"/g, '')
  return [',', ';', '\t', '|'].sort((a, b) => bare.split(b).length - bare.split(a).length)[0]!
}

/** The cells of a row of CSV. */
export function cellsOf(written: string, separator: string): string[] {
  const pieces = written.split(separator)
  if (!written.includes('"')) return pieces.map((piece) => piece.trim())
  const cells: string[] = []
  for (let i = 0; i < pieces.length; i++) {
    let cell = pieces[i]!.trimStart()
    for (let isOpen = cell.startsWith('"') && hasOpenQuote(cell); isOpen && i + 1 < pieces.length;) {
      cell += separator + pieces[++i]
      isOpen = !hasOpenQuote(pieces[i]!)
    }
    cells.push(cell.startsWith('"') ? cell.trimEnd().slice(1, -1).replaceAll('""', '"').trim() : cell.trimEnd())
  }
  return cells
}

export function hasOpenQuote(written: string): boolean {
  return written.includes('"') && written.split('"').length % 2 === 0
}

/** A number with a decimal point or comma, and any marks between thousands; NaN for other text, and for none. */
export function numberOf(text: string | undefined): number {
  if (!text || text === '-') return NaN
  const number = Number(text)
  return Number.isNaN(number) ? Number(plainNumbers([{ text }])[0]!.text.replace(',', '.')) : number
}

/** The object on a line of JSON; undefined for anything else. */
export function objectOf(written: string): Record<string, unknown> | undefined {
  try {
    return written.startsWith('{') ? JSON.parse(written.endsWith(',') ? written.slice(0, -1) : written) : undefined
  } catch {
    return undefined
  }
}

/** Makes a function that gives the seconds since 1970 of a date, or of such a time in any unit; NaN for other text. */
export function timeReader(): (text: string | undefined) => number {
  // Successive lines share their second, and dates are slow to read.
  let last = ''
  let seconds = NaN
  return (text = '') => {
    if (text === last) return seconds
    if (text.length > 64) return NaN
    // A spreadsheet that shows 1.77666E+12 has lost the time.
    if (/^\d+(?:[.,]\d+)?$|^\d[.,]\d{9,}e\+?\d+$/i.test(text)) return secondsSince1970(numberOf(text))
    if (/^\d(?:[,.\s]\d{3}){3,}$/.test(text)) return secondsSince1970(Number(text.replace(/\D/g, '')))
    const fraction = /(?<=:\d\d)[.,]\d+/.exec(text)?.[0]
    const whole = fraction === undefined ? text : text.replace(fraction, '')
    if (whole !== last) [last, seconds] = [whole, secondsOfDate(whole)]
    return seconds + (numberOf(fraction) || 0)
  }
}
