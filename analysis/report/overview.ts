import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { writeWholeFile } from '../atomic-file.ts'
import { chartFiles } from '../manifest.ts'
import type { StudyDescription } from '../record.ts'
import { html, Html } from './html.ts'
import { htmlDocument } from './page.ts'

/** A study whose results are in the folder of its name, with what they show. */
export interface OverviewEntry {
  readonly study: StudyDescription
  readonly question: string
  readonly answer: string
  /** How the estimates compare with closed forms; empty if there are none. */
  readonly theory: string
}

/** The explorer's header, type and colours (extensions/explorer/web/style/tokens.css), over the style of reports. Charts need a light ground. */
const style = new Html(`<style>
:root { font-family: Inter, -apple-system, 'Segoe UI', Roboto, 'Liberation Sans', sans-serif; color: #151a22 }
body { max-width: 66rem; padding-top: 4rem } a { color: #1a5fc0; text-underline-offset: .18em }
header { position: absolute; inset: 0 0 auto; display: flex; gap: .5rem; align-items: center; height: 3.5rem;
  padding: 0 max(1.5rem, 50% - 33rem); border-bottom: 1px solid #e0e4ea } header a { margin-left: auto }
h1 { letter-spacing: -.022em } h2 { font-size: 1.25rem; padding-top: 1.5rem; border: 0; border-top: 1px solid #e0e4ea }
.subtitle, .sources, .charts figcaption { color: #576070 }
nav, pre { padding: .75rem 1rem; border: 1px solid #e0e4ea; border-radius: 10px; background: #f6f7f9; white-space: pre-wrap }
nav { white-space: normal } nav ol { margin: .25rem 0; padding-left: 1.25rem; columns: 24rem } nav li { padding: .2rem 0; break-inside: avoid }
</style>`)

/**
 * Writes one page with the charts that several sweeps have drawn below a folder.
 * @returns its path
 */
export function writeOverview(root: string, subtitle: string, entries: readonly OverviewEntry[]): string {
  const file = join(root, 'index.html')
  const sections = entries.map((entry) => section(root, entry))
  const contents = entries.map(({ study }) => html`<li><a href="#${study.name}">${study.title}</a></li>`)
  const body = html`${style}
    <header>
      <svg width="22" height="22" aria-hidden="true" fill="none" stroke-width="3" stroke-linecap="round">
        <path d="M3 7h9" stroke="currentColor" />
        <path d="M10 15h9" stroke="#1a5fc0" />
        <path d="M17.5 7h1.5M3 15h1.5" stroke="#858e9c" />
      </svg>
      <strong>Meanwhile</strong> <a href="#next">Next steps</a>
    </header>
    <nav aria-label="Contents">
      <strong>Contents</strong>
      <ol>
        ${contents}
      </ol>
    </nav>
    ${sections}
    <h2 id="next">Next steps</h2>
    <p>
      Run a model with another value of a parameter. If the command is not found in a clone, run
      <code>npm link</code> first.
    </p>
    <pre>meanwhile run threads/thread-pool --set threads=4</pre>
    <p>Open the explorer. It runs every model in your browser, and has the guide under <em>Documentation</em>.</p>
    <pre>meanwhile explore</pre>`
  writeWholeFile(file, htmlDocument('First results', unbroken(subtitle), body))
  return file
}

/** A text in which no line ends between a number and its unit, its noun or its ±. */
export const unbroken = (text: string): string =>
  text.replaceAll(/(?<=\d) (?=[%±]|(?!(?:a|and|at|by|for|in|is|of|or|to|with)\b)[A-Za-zµ])|(?<=\d.±) /g, '\u00A0')

/** A chart that is wider on paper than this many points gets a row of its own, so that its text stays legible. */
const widestInColumn = 300

function section(root: string, { study, question, answer, theory }: OverviewEntry): Html {
  const link = (file: string, text = file): Html => html`<a href="${study.name}/${file}">${text}</a>`
  const figures = [...study.charts, ...(study.figures ?? [])].map((chart) => {
    const { id } = chart
    const { svg, pdf, tex, md, caption } = chartFiles(id)
    const read = (file: string): string => readFileSync(join(root, study.name, file), 'utf8')
    const text = unbroken(read(caption))
    if ('kind' in chart && chart.kind === 'table')
      return html`<p>${text} ${link(md, 'Markdown')}, ${link(tex, 'LaTeX')}</p>`
    const isWide = Number(/ width="([\d.]+)pt"/.exec(read(svg))?.[1]) > widestInColumn
    return html`<figure class="${isWide ? 'whole-row' : 'in-column'}">
      <a href="${study.name}/${svg}"><img src="${study.name}/${svg}" alt="${chart.title ?? `Chart ${id}`}" /></a>
      <figcaption>${text} ${link(pdf, 'PDF')}</figcaption>
    </figure>`
  })
  return html`<h2 id="${study.name}">${study.title}</h2>
    <p><strong>${unbroken(question)}</strong></p>
    <p>${unbroken(answer)}</p>
    <div class="charts">${figures}</div>
    <p class="sources">
      ${unbroken(theory)} Study <code>${study.name}</code>: ${link('estimates.csv')}, ${link('runs.csv')}
    </p>`
}
