import { h } from 'preact'
import entries from 'virtual:catalogue'
import { type Block, spansOf } from './markdown.ts'
import { addressOf, pictureOf } from './pages.ts'

const studies = new Set(entries.map(({ name }) => name))

/** Text with its code, emphasis and links. @param file the one that it is in, for its links */
export function Inline({ file, text }: { readonly file: string; readonly text: string }) {
  const spans = spansOf(text).map((span) => {
    if (span.kind === 'text') return span.text
    if (span.kind === 'code') return <code>{span.text}</code>
    if (span.kind === 'image') return <img src={pictureOf(file, span.to)} alt={span.text} />
    const inside = <Inline file={file} text={span.text} />
    if (span.kind !== 'link') return h(span.kind, {}, inside)
    const href = addressOf(file, span.to, studies)
    return href === undefined ? inside : <a href={href}>{inside}</a>
  })
  return <>{spans}</>
}

/** One block of a file. What scrolls sideways takes the focus, so that keys can scroll it. */
export function Prose({ file, block }: { readonly file: string; readonly block: Block }) {
  const inline = (text: string) => <Inline {...{ file, text }} />
  switch (block.kind) {
    case 'heading':
      return h(`h${block.level}`, { 'data-section': block.id, tabIndex: -1 }, inline(block.text))
    case 'paragraph':
      return <p>{inline(block.text)}</p>
    case 'code':
      return (
        <pre tabIndex={0}>
          <code>{block.text}</code>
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
      const [head, ...body] = block.rows.map((cells, row) => (
        <tr key={row}>{cells.map((cell) => h(row === 0 && cell !== '' ? 'th' : 'td', {}, inline(cell)))}</tr>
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
