/** Text and floats for LaTeX. Only the formulas that a chart can set become markup; all other text stays text. */
import { shortName } from '../words.ts'
import { accentMarks, spansOf, symbols } from './formula.ts'
import { paperSizes } from './paper-look.ts'

const special: Readonly<Record<string, string>> = {
  '\\': '\\textbackslash{}',
  '{': '\\{',
  '}': '\\}',
  $: '\\$',
  '&': '\\&',
  '#': '\\#',
  _: '\\_',
  '%': '\\%',
  '~': '\\textasciitilde{}',
  '^': '\\textasciicircum{}',
}

/** What the default fonts of LaTeX have only in formulas. */
const inMath = new Map([
  ...Array.from(symbols, ([name, letter]) => [letter, `\\${name}`] as const),
  ...Object.entries({ '\u00B5': '\\mu', '−': '-', '<': '<', '>': '>', '|': '|' }),
])

const inT1 = (command: string): string => `{\\fontencoding{T1}\\selectfont${command}}`
/** A letter with a short bar across it. The height of the bar is in `ex`, and its indent in `em`. */
const barred = (letter: string, height: number, indent: number): string =>
  `\\mbox{\\rlap{\\kern${indent}em\\rule[${height}ex]{0.33em}{0.04em}}${letter}}`

/** The Latin letters that LaTeX's default encoding, OT1, lacks. The encoding T1 has most of them, and needs no package. */
const outsideOT1: Readonly<Record<string, string>> = {
  '«': inT1('\\guillemotleft'),
  '»': inT1('\\guillemotright'),
  Ð: inT1('\\DH'),
  ð: inT1('\\dh'),
  Þ: inT1('\\TH'),
  þ: inT1('\\th'),
  Đ: inT1('\\DJ'),
  đ: inT1('\\dj'),
  Ŋ: inT1('\\NG'),
  ŋ: inT1('\\ng'),
  ...Object.fromEntries(Array.from('AaEeIiUu', (letter) => [`${letter}\u0328`.normalize(), inT1(`\\k{${letter}}`)])),
  Ħ: barred('H', 1.15, 0.21),
  ħ: barred('h', 1.25, 0.02),
  Ŧ: barred('T', 0.75, 0.2),
  ŧ: barred('t', 0.55, 0.02),
  Ŀ: 'L\\textperiodcentered{}',
  ŀ: 'l\\textperiodcentered{}',
  ĸ: '\\textsc{k}',
  ŉ: "{'}n",
  ſ: 's',
}

/** Straight quotes become curly, but for those within curly ones. No line ends between a number and its unit. */
function escaped(text: string): string {
  return text
    .replaceAll(/[\\{}$&#_%~^]/g, (letter) => special[letter]!)
    .replaceAll(/“([^”]*)”/g, (_, inner: string) => `\`\`${inner.replaceAll('"', '\\texttt{\\char34}')}''`)
    .replaceAll(/"([^"]*)"/g, "``$1''")
    .replaceAll('"', '\\texttt{\\char34}')
    .replaceAll(/(\d) (\\%|[mµn]?s\b)/g, '$1\\,$2')
    .replaceAll(/-(?=-)|[!?](?=`)/g, '$&{}')
    .replaceAll(/(.)(\p{Mn}?)/gu, (all, letter: string, mark: string) => {
      const [accent] = [...accentMarks].find(([, one]) => one === mark) ?? []
      if (accent !== undefined && /\p{L}/u.test(letter)) return `$\\${accent}{${inMath.get(letter) ?? letter}}$`
      return inMath.has(letter) ? `$${inMath.get(letter)}$` : all.normalize()
    })
    .replaceAll(/[\u00A0-\u017F]/g, (letter) => outsideOT1[letter] ?? letter)
}

/** A label or a paragraph as LaTeX. */
export function latexText(label: string): string {
  const spans = spansOf(label.replaceAll(/[\s\p{Cc}]+/gu, ' ')).map(({ text, script }) =>
    script ? `\\text${script === '_' ? 'sub' : 'super'}script{${escaped(text)}}` : escaped(text),
  )
  // At the start of a row, these would belong to the command that ends the row before.
  return spans.join('').replace(/^(?= ?[[*])/, '{}')
}

/** The first letters of some LaTeX that pdfLaTeX needs a package for. */
const foreignIn = (latex: string): string[] => [...new Set(latex.match(/[^\n -~\u00A0-\u017F–—‘’…‰]/gu))].slice(0, 8)

/** A warning if there are any. */
export function latexWarnings(subject: string, latex: string): string[] {
  const foreign = foreignIn(latex)
  return foreign.length === 0
    ? []
    : [`${subject}: pdfLaTeX may not know ${foreign.join(' ')}; use "names", or LuaLaTeX.`]
}

/** The environment of a float that is this many points wide: starred if it needs both columns of a page. */
export const floatOf = (kind: 'figure' | 'table', width: number): string =>
  width > paperSizes['ieee-column'].width ? `${kind}*` : kind

/** `fig:storm:recovery`. The name of the study or paper keeps apart the charts of several that have one id. */
export const latexLabel = (kind: 'fig' | 'tab', owner: string, id: string): string =>
  `\\label{${kind}:${shortName(owner).replaceAll(/[^\p{L}\d._-]/gu, '-')}:${id}}`

/**
 * A float for `\input`, with the PDF that is in the same folder. The PDF is scaled only where the column is too narrow.
 * @param width of the PDF, in points
 */
export function latexFigure(owner: string, id: string, width: number, caption: string): string {
  const float = floatOf('figure', width)
  const text = latexText(caption)
  const engine = foreignIn(text).length === 0 ? '' : ' Its caption has letters that need LuaLaTeX.'
  return `% Needs \\usepackage{graphicx}, and ${id}.pdf beside this file.${engine}
\\begin{${float}}
  \\centering
  \\includegraphics[width=\\ifdim${width}bp>\\linewidth\\linewidth\\else${width}bp\\fi]%
    {\\ifx\\CurrentFilePath\\empty\\else\\CurrentFilePath/\\fi ${id}.pdf}
  \\caption{${text}}
  ${latexLabel('fig', owner, id)}
\\end{${float}}
`
}
