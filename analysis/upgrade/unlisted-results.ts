/** Recognises the files of results that have no list of them: those of release 1, of a pack, and published ones. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beginsWith, type Entry, hashOfFile, holdsPaper, holdsResults, isFile, namesIn } from '../own-files.ts'

/** A header that has these columns in a row, with any separator and quotes. */
const header = (...columns: string[]): RegExp => new RegExp(`^(.*\\W)?${columns.join('\\W+')}\\W`)

const signatures: readonly (readonly [name: RegExp, signature: RegExp])[] = [
  [/^(runs|long)\.(csv|dat)$/, header('id', 'study', 'model')],
  [/^(summary|estimates|levels|series)\.(csv|dat)$/, header('study', 'point')],
  [/^(theory|formulas)\.csv$/, header('metric', 'unit', 'value')],
  [/^distributions\.csv$/, header('metric', 'unit', 'from', 'to')],
  [/^effects\.csv$/, header('metric', 'unit')],
  [/^(best|designs)\.csv$/, header('(behind|cost)', 'standing')],
  [/^measured\.csv$/, header('label', 'file', 'point')],
  [/^(requests|observations)\.csv$/, header('replication', '(request|statistic)')],
  [/^(rare|levels)\.csv$/, header('level_(expression|value)')],
  [/^rare\.json$/, /"version": .*\s*"study": /],
  [/^report\.html$/, /<p class="subtitle">Study /],
  [/^network\.json$/, /^\[\s*\{"points":/],
  [/^allocation\.json$/, /^\{\s*"([0-9a-f]{6}-)?[0-9a-f]{12}": /],
  [/^cost\.json$/, /^\{\s*"minutes": /],
  [/^origin\.json$/, /^\{"name":.*"folder":/],
  [/^job$/, /^\d+(;.*)?\n$/],
]

/** The themes and sizes of release 1. */
const look = '(?:^|-)(?:measured|light|print|(?:acm|ieee)-(?:column|wide)|lncs|usenix(?:-wide)?|slide)'
/** The subfolders of `charts` that `chart` writes into. */
const lookFolder = new RegExp(`^(?:${look})+$`)
const chartFile = /^(.+?)\.(?:svg|pdf|png|vl\.json|tex|md|csv|txt)$/

/** Whether a file begins as Meanwhile's files of that name do. */
export function hasSignature(name: string, path: string): boolean {
  return signatures.some(([pattern, signature]) => pattern.test(name) && beginsWith(path, signature))
}

/** The files that Meanwhile has written into the folder of results or of a paper, judged by their content. */
export function recognisedFiles(folder: string): Entry[] {
  const isOfPaper = holdsPaper(folder)
  // Authors edit the figures and texts of a paper, so only those of a pack are taken for Meanwhile's.
  if (isOfPaper ? !existsSync(join(folder, '..', 'SHA256SUMS')) : !holdsResults(folder)) return []
  const matching = (below: string, test: (name: string, path: string) => boolean): string[] =>
    namesIn(join(folder, below)).flatMap((name) => (test(name, join(folder, below, name)) ? below + name : []))
  const { charts = [], figures = [] } =
    (isOfPaper ? jsonIn<Declared>(folder, 'paper.json') : jsonIn<{ study: Declared }>(folder, 'manifest.json').study) ??
    {}
  const isChart = (ids: readonly string[]) => (name: string, path: string) =>
    ids.includes(chartFile.exec(name)?.[1] ?? '') && isFile(path)
  const lookFolders = namesIn(join(folder, 'charts')).filter((name) => lookFolder.test(name))
  const declared = isChart([...charts, ...figures].map(({ id }) => id))
  const texts = isOfPaper ? ['methods.tex', 'parameters.tex'] : []
  const names = [
    ...(isOfPaper ? [] : ['', 'previous-tables/', 'slurm/'].flatMap((below) => matching(below, hasSignature))),
    ...['charts/', ...lookFolders.map((name) => `charts/${name}/`)].flatMap((below) => matching(below, declared)),
    ...matching('', (name, path) => texts.includes(name) && isFile(path)),
    ...(existsSync(join(folder, 'rare.json')) ? matching('', isChart(['probability', 'mean-time'])) : []),
  ]
  const { hash } = jsonIn<{ hash: string }>(folder, 'origin.json')
  return [
    ...names.sort().map((name) => ({ name, hash: hashOfFile(join(folder, name)) })),
    ...(hash === undefined ? [] : [{ name: 'study.yaml', hash }]),
  ]
}

type Declared = Partial<Record<'charts' | 'figures', readonly { readonly id: string }[]>>

/** Empty if there is no such file, or it is broken. */
function jsonIn<Content>(folder: string, name: string): Partial<Content> {
  try {
    return { ...(JSON.parse(readFileSync(join(folder, name), 'utf8')) as Content) }
  } catch {
    return {}
  }
}
