import { describe, expect, it } from 'vitest'
import { type Block, blocksOf, type Span, spansOf, tokensOf } from './markdown.ts'
import { addressOf, loadPage, pageNames, pictureOf } from './pages.ts'

const textsOf = (block: Block): readonly string[] =>
  block.kind === 'list'
    ? block.items.flat().flatMap(textsOf)
    : block.kind === 'table'
      ? block.rows.flat()
      : block.kind === 'code'
        ? []
        : [block.text]

const allSpans = (text: string): Span[] =>
  spansOf(text).flatMap((span) => (['text', 'code'].includes(span.kind) ? span : [span, ...allSpans(span.text)]))

const pages = await Promise.all(
  pageNames.map(async (name) => {
    const { file, text } = (await loadPage(name))!
    const blocks = blocksOf(text)
    return { name, file, blocks, spans: blocks.flatMap(textsOf).flatMap(allSpans) }
  }),
)

describe('Markdown', () => {
  it('is split into blocks, without its comments', () => {
    const text =
      '## The `limit`\n<!-- a\nnote -->\n```sh\n# a\n\nb\n```\nOne\ntwo:\n- a\n  b\n- c\n\n| x | y |\n|---|---|\n| `a\\|b` | 2 |\n'
    expect(blocksOf(text)).toEqual([
      { kind: 'heading', level: 2, text: 'The `limit`', id: 'the-limit' },
      { kind: 'code', text: '# a\n\nb', language: 'sh' },
      { kind: 'paragraph', text: 'One\ntwo:' },
      {
        kind: 'list',
        start: undefined,
        items: [[{ kind: 'paragraph', text: 'a\nb' }], [{ kind: 'paragraph', text: 'c' }]],
      },
      {
        kind: 'table',
        rows: [
          ['x', 'y'],
          ['`a|b`', '2'],
        ],
      },
    ])
  })

  it.for([
    ['yaml', `a: { b: "#1", c: it's } # d: 'e'`, `<keyword>: { <keyword>: <string>, <keyword>: it's } <comment>`],
    ['sh', 'run a-b#c --set x # y', 'run a-b#c <keyword> x <comment>'],
    ['ts', `await Array.from('a//b') // if`, '<keyword> Array.from(<string>) <comment>'],
    ['text', '# "a"', '# "a"'],
  ])('colours code in %s', ([language, code, coloured]) => {
    const tokens = tokensOf(code!, language)
    expect(tokens.map(({ kind, text }) => (kind ? `<${kind}>` : text)).join('')).toBe(coloured)
  })

  it('hides a comment within a line, but not in code', () => {
    expect(
      spansOf('a<!-- b --> `<!-- c -->`')
        .map(({ text }) => text)
        .join(''),
    ).toBe('a <!-- c -->')
  })

  it('has no emphasis in code, in names or in products', () => {
    expect(spansOf('`*a*` max_pool_size 2 * 3 * 4 *b*').filter(({ kind }) => kind !== 'text')).toEqual([
      { kind: 'code', text: '*a*' },
      { kind: 'em', text: 'b' },
    ])
  })
})

describe('the documentation in the explorer', () => {
  it('gives no two pages the same address', () => {
    expect(new Set(pages.map(({ file }) => file)).size).toBe(pageNames.length)
  })

  it('leaves no markup as text', () => {
    const left = pages.flatMap(({ name, spans }) =>
      spans
        .filter(({ kind, text }) => kind === 'text' && /`|\]\(|^<!--|\n *(?:[-*>|]|#+) /.test(text))
        .map(({ text }) => `${name}: ${text}`),
    )
    expect(left).toEqual([])
  })

  it('has each picture, and each section that a link names', () => {
    const places = new Set(
      pages.flatMap(({ name, blocks }) =>
        blocks.flatMap((block) => (block.kind === 'heading' ? `#docs/${name}?${block.id}` : [])),
      ),
    )
    const isBroken = (file: string, span: Span): boolean => {
      if (span.kind === 'image') return pictureOf(file, span.to) === undefined
      const address = span.kind === 'link' ? addressOf(file, span.to, new Set()) : undefined
      return address !== undefined && /^#docs.*\?/.test(address) && !places.has(address)
    }
    expect(pages.flatMap(({ file, spans }) => spans.filter((span) => isBroken(file, span)))).toEqual([])
  })

  it.for([
    ['../studies/studies.md#expressions', '#docs/studies/studies?expressions'],
    ['#what-is-searched', '#docs/systems/planning?what-is-searched'],
    ['../../engine/README.md', '#docs/engine/README'],
    ['../../models/queueing/mmc/README.md#claims', '#queueing/mmc'],
    ['network.md', '#docs/systems/network'],
    ['../engine/network.md', '#docs/engine/network'],
    ['../README.md', '#docs/index'],
    ['../../README.md', '#docs/README'],
    ['../../models/p2p/chord/reference.md', '#docs/models/p2p/chord/reference'],
    ['../../experiments/studies/queueing/mmc.yaml', '#queueing/mmc'],
    ['../../examples/bank.mjs', undefined],
  ])('leads from %s in docs/systems/planning.md to %s', ([to, address]) => {
    expect(addressOf('docs/systems/planning.md', to!, new Set(['queueing/mmc']))).toBe(address)
  })
})
