const texts = import.meta.glob<string>(
  [
    '../../../../{README,CHANGELOG,CONTRIBUTING}.md',
    '../../../../LICENSE',
    '../../../../docs/**/*.md',
    '../../../../{bench,bench/statistics/coverage,engine,examples}/README.md',
    '../../../../models/{threads/thread-pool,servers/organisation,rpc/retries,p2p/chord,p2p/bittorrent}/*.md',
    '../../../../models/{parts/*,framework/parameters/faults}/README.md',
  ],
  { query: '?raw', import: 'default' },
)

const pictures = import.meta.glob<string>(
  [
    '../../../../bench/**/*.svg',
    '../../../../{docs/pictures,examples/output}/*.svg',
    '../../../../results/published/threads/thread-pool/charts/throughput-by-crowding.svg',
    '../../../../results/published/servers/organisation/charts/response.svg',
    '../../../../results/published/rpc/retries/charts/executions.svg',
    '../../../../results/published/p2p/chord/charts/path-length.svg',
    '../../../../results/published/p2p/bittorrent/charts/makespan.svg',
    '../../../../results/published/papers/*/charts/figure.svg',
    '../../../../results/published/protocols/multi-paxos/charts/figure.svg',
    '../../../../results/published/queueing/mmc/charts/wait.svg',
    '../../../../results/published/systems/campaign/charts/success.svg',
    '../*.png',
  ],
  { query: '?url&no-inline', import: 'default', eager: true },
)

/** The keys of both tables are relative to this file. */
const fromRoot = (key: string): string => resolved('extensions/explorer/web/docs/pages.ts', key)

/** The path from the project's root of what a file links to. */
const resolved = (file: string, to: string): string => new URL(to, `file:///${file}`).pathname.slice(1)

/** `studies/charts` for docs/studies/charts.md, `engine/README` for engine/README.md, and `index` for docs/README.md. */
const nameOf = (file: string): string => file.replace(/^docs\/README/, 'index').replaceAll(/^docs\/|\.md$/g, '')

const pages = new Map(
  Object.entries(texts).map(([key, load]) => [nameOf(fromRoot(key)), { file: fromRoot(key), load }]),
)

export const pageNames: readonly string[] = [...pages.keys()]

/** A page of the documentation. */
export interface Page {
  readonly name: string
  /** Its path from the project's root. */
  readonly file: string
  readonly text: string
}

/** @returns undefined if there is none of this name */
export async function loadPage(name: string): Promise<Page | undefined> {
  const page = pages.get(name)
  return page && { name, file: page.file, text: await page.load() }
}

/**
 * Where a link of a file leads in the explorer. A study file, or a README that it lacks, leads to the study's page.
 * @param studies the names of the bundled studies
 * @returns undefined for what the explorer does not have, such as source code
 */
export function addressOf(file: string, to: string, studies: ReadonlySet<string>): string | undefined {
  if (/^https?:/.test(to)) return to
  const [path, section] = to.split('#')
  const target = resolved(file, path!).replace(/\/$/, '/README.md')
  if (pages.get(nameOf(target))?.file === target)
    return `#docs/${nameOf(target)}${section === undefined ? '' : `?${section}`}`
  const [, model = ''] = /^(?:models|experiments\/studies)\/(.*)(?:\/README\.md|\.yaml)$/.exec(target) ?? []
  return studies.has(model) ? `#${model}` : undefined
}

/** The address of a picture that a file shows. */
export const pictureOf = (file: string, to: string): string | undefined =>
  Object.entries(pictures).find(([key]) => fromRoot(key) === resolved(file, to))?.[1]
