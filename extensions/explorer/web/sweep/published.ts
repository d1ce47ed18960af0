import { parseDistributions } from '../../../../analysis/csv/distributions.ts'
import { parseSeries } from '../../../../analysis/csv/series.ts'
import { parseSummary } from '../../../../analysis/csv/summary-text.ts'
import { parseTheory } from '../../../../analysis/csv/theory.ts'
import { fromJson } from '../../../../analysis/json.ts'
import type { PlainValue, StudyDescription } from '../../../../analysis/record.ts'
import type { Study } from '../../../../experiments/study/study.ts'
import type { Findings } from '../../../../experiments/run/sweep/findings.ts'
import type { Content } from '../catalogue.ts'
import { asSwept } from './whole-study.ts'
import { resolveContent } from '../runs/library.ts'

/** A study with what its runs have found out. Published findings have no single runs. */
export interface Swept {
  readonly content: Content
  readonly study: Study
  /** For a study with variants: the variant on the page. */
  readonly variant?: PlainValue
  readonly findings: Findings
}

/** The files of `results/published` that charts need; the description is JSON. */
export interface PublishedTexts {
  readonly description: string
  readonly summary: string
  readonly theory: string | undefined
  readonly series: string | undefined
  readonly distributions: string | undefined
}

const results = import.meta.glob<string>('../../../../results/published/*/*/summary.csv', {
  query: '?published',
  import: 'default',
})
const studies = import.meta.glob<Content>('../../../../experiments/studies/*/*.yaml', { import: 'default' })

function unpacked(base64: string): Promise<PublishedTexts> {
  const bytes = new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))])
  return new Response(bytes.stream().pipeThrough(new DecompressionStream('gzip'))).json()
}

/** Parses published files into the form that a sweep in the browser gives. */
export function publishedFindings({ description, summary, theory, series, distributions }: PublishedTexts): Findings {
  const study = fromJson(description) as StudyDescription
  return {
    description: study,
    runs: [],
    summary: parseSummary(summary, 'summary.csv', { study }),
    theory: theory === undefined ? [] : parseTheory(theory, 'theory.csv', { study }),
    series: series === undefined ? [] : parseSeries(series, 'series.csv', { study }),
    distributions: distributions === undefined ? [] : parseDistributions(distributions, 'distributions.csv', { study }),
  }
}

/** A bundled study as its file has it, with its published results; undefined where there are none. */
export async function loadPublished(name: string, variant?: string): Promise<Swept | undefined> {
  const [texts, content] = await Promise.all([
    results[`../../../../results/published/${name}/summary.csv`]?.().then(unpacked),
    studies[`../../../../experiments/studies/${name}.yaml`]?.(),
  ])
  return (
    texts &&
    content && { content, ...asSwept(await resolveContent(content), variant), findings: publishedFindings(texts) }
  )
}
