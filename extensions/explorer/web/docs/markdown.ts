import { Lexer, type MarkedToken, type Token } from 'marked'

/** A block of the Markdown that the documentation is written in: no quotations or HTML. */
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly text: string; readonly id: string }
  | { readonly kind: 'paragraph' | 'code'; readonly text: string; readonly language?: string }
  | { readonly kind: 'list'; readonly start: number | undefined; readonly items: readonly (readonly Block[])[] }
  | { readonly kind: 'table'; readonly rows: readonly (readonly string[])[] }

export type Span =
  | { readonly kind: 'text' | 'code' | 'strong' | 'em'; readonly text: string }
  | { readonly kind: 'link' | 'image'; readonly text: string; readonly to: string }

/** The anchor of a heading, as GitHub makes it. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-')

export const blocksOf = (markdown: string): Block[] => blocksIn(Lexer.lex(markdown))

function blocksIn(tokens: readonly Token[]): Block[] {
  return (tokens as MarkedToken[]).flatMap((token): Block | [] => {
    switch (token.type) {
      case 'heading':
        return { kind: 'heading', level: token.depth, text: token.text, id: anchorOf(token.text) }
      case 'code':
        return { kind: 'code', text: token.text, language: token.lang?.split(' ')[0] ?? '' }
      case 'table':
        return { kind: 'table', rows: [token.header, ...token.rows].map((row) => row.map(({ text }) => text)) }
      case 'list':
        return {
          kind: 'list',
          start: token.start || undefined,
          items: token.items.map((item) => blocksIn(item.tokens)),
        }
      default:
        return 'text' in token && token.type !== 'html' ? { kind: 'paragraph', text: token.text } : []
    }
  })
}

/** The spans of a text; those of emphasis and links may hold further ones. */
export function spansOf(markdown: string): Span[] {
  // Without GitHub's extensions, the text of a link to an address is not a link again.
  return (Lexer.lexInline(markdown, { gfm: false }) as MarkedToken[]).map((token): Span => {
    if (token.type === 'link' || token.type === 'image') return { kind: token.type, text: token.text, to: token.href }
    if (token.type === 'strong' || token.type === 'em') return { kind: token.type, text: token.text }
    if (token.type === 'codespan') return { kind: 'code', text: token.text }
    return { kind: 'text', text: token.type === 'escape' ? token.text : token.raw.replace(/^<!--[^]*/, '') }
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
