/** A block of the Markdown that the documentation is written in: no quotations or HTML. */
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly text: string; readonly id: string }
  | { readonly kind: 'paragraph' | 'code'; readonly text: string; readonly language?: string }
  | { readonly kind: 'list'; readonly start: number | undefined; readonly items: readonly (readonly Block[])[] }
  | { readonly kind: 'table'; readonly rows: readonly (readonly string[])[] }

export type Span =
  | { readonly kind: 'text' | 'code' | 'strong' | 'em'; readonly text: string }
  | { readonly kind: 'link' | 'image'; readonly text: string; readonly to: string }

const marker = /^(?:[-*]|(\d+)\.) /
const block = new RegExp(
  [
    /(?<fence>`{3,})(?<language>\w*).*\n(?<code>[^]*?)\n\k<fence>$/,
    /<!--[^]*?-->/,
    /(?<marks>#{1,6}) (?<heading>.*)/,
    /(?<table>(?:\|.*\n?)+)/,
    /(?<list>(?:[-*]|\d+\.) .*(?:\n(?:[-*] |\d+\. |\n? +\S).*)*)/,
    /(?<paragraph>.+(?:\n(?!```|<!--|#{1,6} |[-*] |1\. ).+)*)/,
  ]
    .map(({ source }) => `^${source}`)
    .join('|'),
  'gm',
)

/** The anchor of a heading, as GitHub makes it. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-')

const cellsOf = (row: string): string[] =>
  row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim().replaceAll('\\|', '|'))

export function blocksOf(markdown: string): Block[] {
  return [...markdown.replaceAll('\r', '').matchAll(block)].flatMap(({ groups }): Block | [] => {
    const { code, language, marks, heading, table, list, paragraph } = groups!
    if (code !== undefined) return { kind: 'code', text: code, language: language! }
    if (heading !== undefined) return { kind: 'heading', level: marks!.length, text: heading, id: anchorOf(heading) }
    if (table !== undefined) return { kind: 'table', rows: table.trim().split('\n').toSpliced(1, 1).map(cellsOf) }
    if (list === undefined) return paragraph === undefined ? [] : { kind: 'paragraph', text: paragraph }
    const number = marker.exec(list)![1]
    const items = list.split(/\n(?=\S)/).map((item) => blocksOf(item.replace(marker, '').replaceAll(/^ {2,3}/gm, '')))
    return { kind: 'list', start: number === undefined ? undefined : Number(number), items }
  })
}

const span = new RegExp(
  [
    /\\(?<escaped>[^\w\s])/,
    /(?<ticks>`+)(?<code>[^]+?)\k<ticks>/,
    /(?<bang>!?)\[(?<label>(?:`[^`]*`|[^\]`])+)\]\((?<to>(?:\([^)\s]*\)|[^)\s])+)\)/,
    /<!--[^]*?-->/,
    /<(?<address>https?:[^>\s]+)>/,
    /\*\*(?<strong>[^]+?)\*\*/,
    /(?<![\w*])(?<mark>[*_])(?<em>[^\s*_][^]*?)\k<mark>(?!\w)/,
    /(?<text>[^][^\\`![<*_]*)/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
)

/** The spans of a text; those of emphasis and links may hold further ones. */
export function spansOf(markdown: string): Span[] {
  return [...markdown.matchAll(span)].map(({ groups }): Span => {
    const { escaped, code, bang, label, to, address, strong, em, text } = groups!
    if (code !== undefined) return { kind: 'code', text: code }
    if (to !== undefined) return { kind: bang === '' ? 'link' : 'image', text: label!, to }
    if (address !== undefined) return { kind: 'link', text: address, to: address }
    if (strong !== undefined) return { kind: 'strong', text: strong }
    return em === undefined ? { kind: 'text', text: escaped ?? text ?? '' } : { kind: 'em', text: em }
  })
}

const quoted = /(?<!\w)(?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`)/
const hashComment = /(?<!\S)#.*/
const reserved = /(?<!\.)\b(?:import|export|from|const|let|function|async|await|yield|return|if|else|for|while|new)\b/
const script = [/\/\/.*|\/\*[^]*?\*\//, quoted, reserved]
const grammars: Readonly<Record<string, readonly RegExp[]>> = {
  yaml: [hashComment, quoted, /(?<=^[ -]*|[{,] *)\w[\w.-]*(?=:(?:\s|$))/],
  sh: [hashComment, quoted, /(?<!\S)--?[a-z][\w-]*/],
  ts: script,
  js: script,
}

/** Code in pieces to colour, which together are its text. Keys of YAML and options of commands count as keywords. */
export function tokensOf(code: string, language = ''): { kind: string | undefined; text: string }[] {
  const forms = grammars[language]?.map(({ source }) => `(${source})`)
  const pieces = forms ? code.split(new RegExp(forms.join('|'), 'm')) : [code]
  return pieces.flatMap((text, i) => (text ? { kind: [undefined, 'comment', 'string', 'keyword'][i % 4], text } : []))
}
