import type { ComponentChildren } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import './docs.css'
import { type Block, blocksOf } from './markdown.ts'
import { loadPage } from './pages.ts'
import { Inline, Prose } from './prose.tsx'

interface DocsProps {
  /** `#docs/name`, or `#docs/name?section`. */
  readonly hash: string
  /** What is shown if there is no such page. */
  readonly children: ComponentChildren
}

/** The README's table of the documentation: a topic and its links in each row. */
function contentsIn(readme: string): readonly (readonly string[])[] {
  const [table] = blocksOf(readme.split('\n## Documentation')[1] ?? '')
  return table?.kind === 'table' ? table.rows.slice(1) : []
}

async function read(name: string) {
  const [page, readme] = await Promise.all([loadPage(name), loadPage('README')])
  if (page === undefined) return 'missing'
  const blocks: Block[] = blocksOf(page.file === 'LICENSE' ? `# ${page.text}` : page.text)
  return { name, file: page.file, blocks, contents: contentsIn(readme!.text) }
}

/** A page of the project's documentation, beside the list of all. */
export function Docs({ hash, children }: DocsProps) {
  const [name = '', section] = hash.slice('#docs/'.length).split('?')
  const shown = useAwaited(() => read(name).catch(() => 'failed' as const), [name])
  const root = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (typeof shown !== 'object' || shown.name !== name) return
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
                  <Inline file="README.md" text={text} />
                </li>
              ))}
            </ul>
          </section>
        ))}
      </nav>
    </div>
  )
}
