/**
 * The project's Markdown documentation, shown inside the explorer.
 * `open-docs.tsx` loads this file on demand. `pages.ts` fetches a page and maps its links to addresses of the explorer.
 * `markdown.ts` turns the tokens of `marked` into the blocks that the docs use: no block quotes and no HTML.
 * The table of contents is the first table of docs/README.md: a topic and its links in each row.
 * @module
 */
import { type ComponentChildren, h } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import entries from 'virtual:catalogue'
import { isReturn } from '../navigation.ts'
import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import { type Block, blocksOf, spansOf, tokensOf } from './markdown.ts'
import { addressOf, loadPage, pictureOf } from './pages.ts'
import './docs.css'

export interface DocsProps {
  /** `#docs/name`, or `#docs/name?section`. */
  readonly hash: string
  /** What is shown if there is no such page. */
  readonly children: ComponentChildren
  readonly onSearch: () => void
}

async function read(name: string) {
  const [page, index] = await Promise.all([loadPage(name), loadPage('index')])
  if (page === undefined) return 'missing'
  const blocks: Block[] = blocksOf(page.file === 'LICENSE' ? `# ${page.text}` : page.text)
  const contents = blocksOf(index!.text)
    .find((block) => block.kind === 'table')!
    .rows.slice(1)
  return { name, address: `#docs/${page.name}`, file: page.file, blocks, contents }
}

/** A page of the project's documentation, beside the list of all. */
export function Docs({ hash, children, onSearch }: DocsProps) {
  const [name = '', section] = hash.slice('#docs/'.length).split('?')
  const shown = useAwaited(() => read(name).catch(() => 'failed' as const), [name])
  const root = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const title = root.current?.querySelector('h1')?.textContent
    document.title = `${title ?? (shown === 'missing' ? 'No such page' : 'Documentation')} – Meanwhile`
    if (typeof shown !== 'object' || shown.name !== name || isReturn()) return
    const headings = [...root.current!.querySelectorAll<HTMLElement>('[data-section]')]
    const heading = headings.find(({ dataset }) => dataset['section'] === section)
    heading?.focus({ preventScroll: true })
    heading?.scrollIntoView()
  }, [shown, hash])
  if (shown === undefined) return null
  if (shown === 'missing') return <>{children}</>
  if (shown === 'failed') return <NotLoaded />
  return (
    <div class="docs" ref={root}>
      <button type="button" class="button search" aria-haspopup="dialog" aria-keyshortcuts="/" onClick={onSearch}>
        Search the documentation <kbd aria-hidden="true">/</kbd>
      </button>
      <article>
        {shown.blocks.map((block, i) => (
          <Prose key={`${shown.name} ${i}`} file={shown.file} block={block} />
        ))}
      </article>
      <nav aria-label="Documentation">
        {shown.contents.map(([topic, links]) => (
          <section key={topic}>
            <h2>{topic}</h2>
            <ul>
              {links!.split(/(?<=\)), /).map((text) => (
                <li key={text}>
                  <Inline file="docs/README.md" text={text} current={shown.address} />
                </li>
              ))}
            </ul>
          </section>
        ))}
      </nav>
    </div>
  )
}

const studies = new Set(entries.map(({ name }) => name))

/**
 * Text with its code, emphasis and links.
 * @param file the one that it is in, for its links
 */
function Inline({ file, text, current }: { readonly file: string; readonly text: string; readonly current?: string }) {
  const spans = spansOf(text).map((span) => {
    if (span.kind === 'text') return span.text.replaceAll(/(?<=\d)\s%/g, '\u00A0%')
    if (span.kind === 'code') return <code>{span.text}</code>
    if (span.kind === 'image') return <img src={pictureOf(file, span.to)} alt={span.text} />
    const inside = <Inline file={file} text={span.text} />
    if (span.kind !== 'link') return h(span.kind, {}, inside)
    const href = addressOf(file, span.to, studies)
    return href === undefined ? inside : h('a', { href, 'aria-current': href === current ? 'page' : undefined }, inside)
  })
  return <>{spans}</>
}

/** One block of a file. What scrolls sideways takes the focus, so that keys can scroll it. */
function Prose({ file, block }: { readonly file: string; readonly block: Block }) {
  const inline = (text: string) => <Inline {...{ file, text }} />
  switch (block.kind) {
    case 'heading':
      return h(`h${block.level}`, { 'data-section': block.id, tabIndex: -1 }, inline(block.text))
    case 'paragraph':
      return <p>{inline(block.text)}</p>
    case 'code':
      return (
        <pre tabIndex={0}>
          <code>{tokensOf(block.text, block.language).map(({ kind, text }) => h('span', { class: kind }, text))}</code>
        </pre>
      )
    case 'list': {
      const items = block.items.map((item, i) => (
        <li key={i}>
          {item.map((inner, j) => (
            <Prose key={j} file={file} block={inner} />
          ))}
        </li>
      ))
      return block.start === undefined ? <ul>{items}</ul> : <ol start={block.start}>{items}</ol>
    }
    case 'table': {
      // A cell of five words or more keeps a readable width, so that a wide table scrolls.
      const sized = (cell: string) => (cell.split(' ').length > 4 ? { style: { minWidth: '10.5rem' } } : {})
      const [head, ...body] = block.rows.map((cells, row) => (
        <tr key={row}>{cells.map((cell) => h(row === 0 && cell !== '' ? 'th' : 'td', sized(cell), inline(cell)))}</tr>
      ))
      return (
        <div class="table" tabIndex={0}>
          <table>
            <thead>{head}</thead>
            <tbody>{body}</tbody>
          </table>
        </div>
      )
    }
  }
}
