import type { OpenPack } from '../../../analysis/pack/open-pack.ts'
import type { Reproduction } from '../../../experiments/checks/reproduce/reproduce.ts'
import { table } from '../../terminal/table.ts'

/** What a complete pack holds, and what it is for. */
const parts: readonly (readonly [path: string, what: string])[] = [
  ['README.md', 'README'],
  ['results/manifest.json', 'manifest'],
  ['results/runs.csv', 'runs'],
  ['results/summary.csv', 'summary'],
  ['package-lock.json', 'lock file'],
]

function missingParts({ paths }: OpenPack): string[] {
  const study = paths.some((path) => /(?:^|\/)study\.\w+$/.test(path)) ? [] : ['study']
  return [...study, ...parts.filter(([path]) => !paths.includes(path)).map(([, what]) => what)]
}

/**
 * What can be said of the badges of artifact evaluation, as a table.
 * @param broken Results folders that could not be judged.
 * @source ACM, Artifact Review and Badging version 1.1 (2020): Available; Evaluated - Functional (documented, consistent,
 *   complete, exercisable); Results Reproduced.
 */
export function badgeTable(done: readonly Reproduction[], broken: number, pack: OpenPack | undefined): string {
  const sum = (count: (one: Reproduction) => number): number => done.reduce((total, one) => total + count(one), 0)
  const rerun = sum((one) => one.rerun)
  const ran = rerun - sum((one) => one.different.filter((text) => /stop was \w+, is error/.test(text)).length)
  const charts = sum((one) => one.charts.length)
  const redrawn = sum((one) => one.charts.filter(({ different }) => different.length === 0).length)
  const equal = sum((one) => one.equal)
  const rows = sum((one) => (one.rows ? one.rerun : 0))
  const equalRows = sum((one) => (one.rows ? one.equal : 0))
  const estimates = sum((one) => one.summary.equal)
  const wrong = sum((one) => one.summary.different.length)
  const all = broken === 0 && done.every(({ reproduced }) => reproduced)
  const missing = pack === undefined ? [] : missingParts(pack)
  const complete =
    pack === undefined
      ? 'results folder, not a pack: README, study and lock file are not checked'
      : missing.length === 0
        ? `README, study, lock file, data and charts are present; ${pack.checked} checksums match`
        : `missing: ${missing.join(', ')}; ${pack.checked} checksums match`
  const unread = broken === 0 ? '' : `; ${broken} folders could not be rerun`
  const functional = ran < rerun || broken > 0 ? 'no' : pack === undefined || missing.length > 0 ? 'partly' : 'yes'
  const ofRows = rows === 0 ? '' : `${equalRows} of ${rows} rows, `
  const agreement = `${ofRows}${estimates} of ${estimates + wrong} estimates, ${redrawn} of ${charts} figures equal`
  const badges = [
    ['Available', 'check manually', 'needs a permanent archive with a DOI, which cannot be checked automatically'],
    ['Functional', functional, `${complete}; ${ran} of ${rerun} runs completed${unread}`],
    ['Results Reproduced', all ? 'yes' : equal + redrawn === 0 ? 'no' : 'partly', agreement],
  ]
  return table(['Badge', 'Verdict', 'Evidence'], badges)
}
