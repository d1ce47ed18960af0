/** Formulas in labels, between dollar signs as in TeX: Greek letters, some symbols, accents, subscripts and superscripts. */

/** A stretch of a label: on the baseline, or a subscript or superscript. */
export interface Span {
  readonly text: string
  readonly script?: '_' | '^'
}

const named = (names: string, letters: string): [string, string][] =>
  names.split(' ').map((name, i) => [name, letters[i]!])

/** The characters that commands of TeX stand for. */
export const symbols: ReadonlyMap<string, string> = new Map([
  ...named('alpha beta gamma delta varepsilon epsilon zeta eta theta iota kappa lambda mu', 'αβγδεεζηθικλμ'),
  ...named('nu xi pi rho sigma tau upsilon varphi phi chi psi omega', 'νξπρστυφφχψω'),
  ...named('Gamma Delta Theta Lambda Xi Pi Sigma Upsilon Phi Psi Omega', 'ΓΔΘΛΞΠΣΥΦΨΩ'),
  ...named('times cdot pm le leq ge geq ne neq approx infty to ell', '×·±≤≤≥≥≠≠≈∞→ℓ'),
])

/** The combining marks that commands of TeX stand for. */
export const accentMarks: ReadonlyMap<string, string> = new Map(named('hat tilde bar dot', '\u0302\u0303\u0304\u0307'))

/** What may be a formula. Dollar signs as they stand in prices do not begin or end one: `$5 to $10`, `US$`, `($/h)`. */
export const formulas = /(?:(?<![\p{L}\d$])|(?=\$[_^\\]))\$(?![\s/),;]|[\d.,]+ \p{L}{2})[^$]+(?<![\s(/])\$(?!\d)/gu

/** The spans of a formula with its dollar signs; undefined if it needs more of TeX than this. */
function readFormula(formula: string): Span[] | undefined {
  const plain = formula
    .slice(1, -1)
    .replaceAll('-', '−')
    .replaceAll(/\\(?:mathrm|mathit|text)\{([^{}]*)\}/g, (_, text: string) => `‹${text.replaceAll('−', '-')}›`)
    .replaceAll(/\\(max|min|log|ln|exp|Pr)(?![a-z])/g, '‹$1›')
    .replaceAll(/\\([a-z]+)/gi, (command, name: string) => symbols.get(name) ?? command)
    .replaceAll(/(?<=\p{sc=Greek}) (?=\p{L})/gu, '')
    .replaceAll(
      /\\(hat|tilde|bar|dot) ?(?:\{(\p{L})\}|(\p{L}))/gu,
      (_, name: string, a?: string, b?: string) => `${a ?? b}${accentMarks.get(name)}`,
    )
    .replaceAll(/\\[,; ]/g, ' ')
    .replaceAll('\\%', '%')
  // Angle quotes hold a word together, so that it is one subscript.
  const spans = Array.from(
    plain.matchAll(/([_^])(?:\{([^{}]*)\}|(‹.*?›|.\p{Mn}?))|.[^_^]*/gsu),
    ([all, script, group, one]) => ({
      text: (group ?? one ?? all).replaceAll(/[‹›]/g, ''),
      ...(script !== undefined && { script: script as '_' | '^' }),
    }),
  )
  return spans.some(({ text }) => /[\\{}_^]/.test(text)) ? undefined : spans
}

/** The spans of a label. A formula that cannot be set stays as it was typed. */
export function spansOf(label: string): Span[] {
  if (!label.includes('$')) return [{ text: label }]
  const found = label.match(formulas) ?? []
  return label
    .split(formulas)
    .flatMap((text, i) => [{ text }, ...(i < found.length ? (readFormula(found[i]!) ?? [{ text: found[i]! }]) : [])])
    .filter(({ text }) => text !== '')
}

/** The characters that are drawn for a label. */
export const lettersOf = (label: string): string =>
  spansOf(label)
    .map(({ text }) => text)
    .join('')

/** A warning for each formula in the labels of a chart that cannot be set. */
export function formulaWarnings(id: string, labels: readonly string[]): string[] {
  return [...new Set(labels.flatMap((label) => label.match(formulas) ?? []))]
    .filter((formula) => readFormula(formula) === undefined)
    .map(
      (formula) =>
        `Chart "${id}": ${formula} is printed as typed. Use Greek letters, common symbols, and one level of _ and ^.`,
    )
}
