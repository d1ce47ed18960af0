import { spansOf } from './formula.ts'
import type { Drawn } from './spec.ts'

export function unescaped(text: string): string {
  return text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&quot;', '"').replaceAll('&amp;', '&')
}

/** The letters and digits of a text, which stay the same however its lines, formulas and accents are set. */
const letters = (text: string): string => text.normalize('NFD').replaceAll(/[^\p{Lu}\p{Ll}\p{Lo}\p{N}]/gu, '')

/** Warnings of what a drawing of some charts has no room for: texts that are shortened, and categories without a name. */
export function lostTexts(svg: string, parts: readonly Drawn[]): string[] {
  const texts = Array.from(svg.matchAll(/<text[^>]*>(.*?)<\/text>/gs), ([, content]) =>
    unescaped(content!.replaceAll(/<tspan x=[^>]*>/g, ' ').replaceAll(/<[^>]*>/g, '')),
  )
  const typed = JSON.stringify(parts.map(({ chart, data }) => [chart, data.series, data.xLabels, data.yLabels]))
  const cut = [...new Set(texts.filter((text) => text.includes('…') && !typed.includes(text)))]
  const shown = new Set(texts.map(letters))
  // A patch may hide or rewrite the names on purpose.
  const names = parts.flatMap(({ chart, data }) =>
    chart.vegaLite ? [] : [data.xLabels ?? [], data.yLabels ?? []].flat(),
  )
  const asSet = (name: string): string => letters(spansOf(name).reduce((all, { text }) => all + text, ''))
  const missing = names.filter((name) => asSet(name) !== '' && !shown.has(asSet(name)))
  const room = 'Give it more width or height'
  if (missing.length > 0) {
    const which = `${missing.length} of ${names.length} names of categories, such as "${missing[0]}",`
    return [`${which} are shortened or left out. ${room}, keep fewer levels with where, or set shorter names.`]
  }
  if (cut.length > 0) {
    const which = cut.length === 1 ? `a text is shortened to` : `${cut.length} texts are shortened, such as`
    return [`${which} "${cut[0]}". ${room}, or set shorter names or labels.`]
  }
  return svg.includes('<g transform="scale(') ? [`its panels are scaled down to fit. ${room}, or fewer columns.`] : []
}
