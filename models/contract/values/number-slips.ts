/** What begins like a number: digits, and the marks that people put between them. */
const marked = /^([+-]?)(\d[\d.,'’_\s]*\d)(?!\d)(.*)$/s
const fractions: Readonly<Record<string, string>> = { '¼': '.25', '½': '.5', '¾': '.75' }

/**
 * What is wrong with a text that begins with a number in the habit of another country or of print, and how it is written:
 * `has a comma between its digits: write 0.5`. Undefined when it is no such slip.
 */
export function numberSlip(text: string): string | undefined {
  const [, whole = '', sign = '', behind = ''] = /^(\d*)\s*([¼½¾])(.*)$/s.exec(text) ?? []
  if (sign !== '') return `has a fraction: write ${whole === '' ? '0' : whole}${fractions[sign]}${behind}`
  const [, over, under] = /^(\d+)\/(\d+)$/.exec(text) ?? []
  if (Number(under) > 0) return `is a fraction: write ${Number((Number(over) / Number(under)).toPrecision(6))}`
  const [, minus = '', number = '', unit = ''] = marked.exec(text) ?? []
  const marks = number.replace(/\d/g, '')
  const kinds = [...new Set(marks)]
  const found = `has ${nameOf(kinds.find((mark) => mark !== '.') ?? '.')} between its digits`
  if (marks === ',') {
    const [before = '', after = ''] = number.split(',')
    const grouped = after.length === 3 && /^[1-9]\d{0,2}$/.test(before)
    const point = `${minus}${before}.${after}${unit}`
    return grouped ? `${found}: write ${minus}${before}${after}${unit}, or ${point}` : `${found}: write ${point}`
  }
  // Groups of three, with a last mark of another kind for the decimals.
  const last = marks.at(-1) ?? ''
  const decimals = kinds.length === 2 && marks.indexOf(last) === marks.length - 1 ? number.lastIndexOf(last) : undefined
  const groups = number.slice(0, decimals).split(/\D/)
  const sound =
    marks !== '' && marks !== '.' && kinds.length <= 2 && groups.slice(1).every(({ length }) => length === 3)
  if (!sound || (kinds.length === 2 && decimals === undefined)) return undefined
  const rest = decimals === undefined ? '' : `.${number.slice(decimals + 1)}`
  return `${found}: write ${minus}${groups.join('')}${rest}${unit}`
}

function nameOf(mark: string): string {
  if (mark === ',') return 'a comma'
  if (mark === '.') return 'several points'
  return /\s/.test(mark) ? 'a space' : `"${mark}"`
}
