/** Digits in groups of three, with a space of any width or an apostrophe between them. */
const spaced = /^[-+]?[1-9]\d{0,2}(?:[\s'’]\d{3})+(?![\d:])/
const withMarks = /^[-+]?(?=[\d.]*,)[\d.,]+(?=[^\d.,]*$)/
/** Numbers with a comma that can be read in one way only: 1,5 and 0,125 and 1.234,5; 1,234,567 and 1,234.5. */
const decimalComma = /^[-+]?(?:\d*,(?!\d{3}$)|0*,|\d{4,},|\d{1,3}(?:\.\d{3})+,)\d+$/
const groupingComma = /^[-+]?\d{1,3}(?:,\d{3})+(?:,\d{3}|\.\d+)$/
/** 1,200 or 1.200: the rest of the column has to show what the mark is. */
const either = /^[-+]?[1-9]\d{0,2}[.,]\d{3}(?![\d.,])/

/** Grafana's "short" numbers, and its rates. A whole `4 K` is left alone, because as a size it is 4096. */
const short = /^([-+]?\d+\.\d+(?= K)|[-+]?\d+(?:\.\d+)?(?= [MBT])) (K|Mil|Bil|Tri)$/
const rate = /^(\d+(?:\.\d+)?)([KMBT]?) (?:c|ops|req|rd|wr|io|evt|msg|rec|rows)\/(s|m)$/
const scaled = (digits: string, prefix: string): string =>
  String(Number(`${digits}e${prefix === '' ? 0 : 3 * ('KMBT'.indexOf(prefix[0]!) + 1)}`))

/**
 * Writes the numbers of a column without the formatting of spreadsheets and dashboards: `1 200`, `12,5`, `1.20 K`.
 * A cell that can be read in two ways stays as it is, and is refused when it is read as a number.
 */
export function plainNumbers<Cell extends { readonly text: string }>(cells: readonly Cell[]): readonly Cell[] {
  if (!cells.some(({ text }) => /[\s,'’]/.test(text))) return cells
  const texts = cells.map(({ text }) => text.replace(spaced, (digits) => digits.replace(/[\s'’]/g, '')))
  const comma = meaningOfComma(texts)
  const withPoint = (number: string): string => {
    if (groupingComma.test(number) || (comma === 'grouping' && either.test(number))) return number.replaceAll(',', '')
    const isDecimal = comma === 'decimal' && (decimalComma.test(number) || either.test(number))
    return isDecimal ? number.replaceAll('.', '').replace(',', '.') : number
  }
  return cells.map((cell, i) => {
    const text = texts[i]!.replace(withMarks, withPoint)
      .replace(short, (_, digits: string, prefix: string) => scaled(digits, prefix))
      .replace(
        rate,
        (_, digits: string, prefix: string, per) => `${scaled(digits, prefix)}/${per === 'm' ? 'min' : per}`,
      )
    return text === cell.text ? cell : { ...cell, text }
  })
}

function meaningOfComma(texts: readonly string[]): 'decimal' | 'grouping' | undefined {
  const numbers = texts.flatMap((text) => withMarks.exec(text)?.[0] ?? [])
  // A percentage has no thousands.
  const isDecimal = numbers.some((one) => decimalComma.test(one)) || texts.some((text) => /^\d+,\d+ ?%$/.test(text))
  const isGrouping = numbers.some((one) => groupingComma.test(one))
  const withPoints = texts.filter((text) => /^[-+]?\d*\.\d+(?![\d.,])/.test(text))
  if (isDecimal) return isGrouping || withPoints.some((text) => either.test(text)) ? undefined : 'decimal'
  return isGrouping || withPoints.some((text) => !either.test(text)) ? 'grouping' : undefined
}
