import { secondsSince1970 } from '../../../../models/contract/data/time-scale.ts'
import { secondsOfDate } from '../../table/date-times.ts'

/** Calls `visit` with each line that is not blank and its number, without making a list of them. */
export function eachLine(text: string, visit: (written: string, line: number) => void): void {
  const lineEnd = text.includes('\n') ? '\n' : '\r'
  for (let from = 0, line = 1; from < text.length; line++) {
    const found = text.indexOf(lineEnd, from)
    const to = found < 0 ? text.length : found
    const written = text.slice(from, to).trim()
    if (written !== '') visit(written, line)
    from = to + 1
  }
}

/** The lines by which a format is recognised. */
export function firstLines(text: string): string[] {
  const lines: string[] = []
  eachLine(text.slice(0, 65_536), (written) => lines.push(written))
  return lines.slice(0, 200)
}

export function separatorOf(written: string): string {
  return [',', ';', '\t', '|'].sort((a, b) => written.split(b).length - written.split(a).length)[0]!
}

/** The cells of a row of CSV. */
export function cellsOf(written: string, separator: string): string[] {
  const pieces = written.split(separator)
  if (!written.includes('"')) return pieces.map((piece) => piece.trim())
  const cells: string[] = []
  for (let i = 0; i < pieces.length; i++) {
    let cell = pieces[i]!.trimStart()
    while (cell.startsWith('"') && hasOpenQuote(cell) && i + 1 < pieces.length) cell += separator + pieces[++i]
    cells.push(cell.startsWith('"') ? cell.trimEnd().slice(1, -1).replaceAll('""', '"').trim() : cell.trimEnd())
  }
  return cells
}

export function hasOpenQuote(written: string): boolean {
  return written.includes('"') && written.split('"').length % 2 === 0
}

/** A number with a decimal point or comma; NaN for other text, and for none. */
export function numberOf(text: string | undefined): number {
  return text ? Number(text.includes('.') ? text.replaceAll(',', '') : text.replace(',', '.')) : NaN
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
    // A spreadsheet that shows 1.77666E+12 has lost the time.
    if (/^\d+(?:[.,]\d+)?$|^\d[.,]\d{9,}e\+?\d+$/i.test(text)) return secondsSince1970(numberOf(text))
    const fraction = /(?<=:\d\d)[.,]\d+/.exec(text)?.[0]
    const whole = fraction === undefined ? text : text.replace(fraction, '')
    if (whole !== last) [last, seconds] = [whole, secondsOfDate(whole)]
    return seconds + (numberOf(fraction) || 0)
  }
}
