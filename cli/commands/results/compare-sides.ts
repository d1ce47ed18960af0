import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { parseDocument } from 'yaml'
import { hasManifest, type Results } from '../../../analysis/manifest.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { savedTables } from '../../../experiments/run/store/tables-of-study.ts'
import { findStudy } from '../../../experiments/study/files/bundled.ts'
import { packageRoot } from '../../../models/catalogue/package-root.ts'
import { checkOut, resolveRevision } from '../../../experiments/checks/revision/checkout.ts'
import { runStudyIn } from '../../../experiments/checks/revision/run-study.ts'
import { copyWorkingTree } from '../../../experiments/checks/revision/working-copy.ts'
import { isCheckout } from '../../rebuild.ts'
import { note } from '../../terminal/terminal.ts'

/** Where the results of a side are, and what it is called. */
export interface FoundSide {
  readonly name: string
  readonly results: string | Results
}

export interface SidesOptions {
  readonly study?: string
  readonly replications?: number
  readonly out?: string
  readonly jobs: number
}

/**
 * The results of two sides. One that is no folder of results is a revision ("." is the working tree): it is built in a
 * folder of its own and runs the study, whose results are kept for the next time.
 * @throws when a side is neither, or cannot be built or run
 */
export async function findSides(a: string, b: string, options: SidesOptions): Promise<[FoundSide, FoundSide]> {
  const given = [a, b]
  const saved = [await savedSide(a), await savedSide(b)]
  const isResults = (side: string): boolean => saved[given.indexOf(side)] !== undefined
  if (given.every(isResults)) {
    if (options.study !== undefined) throw new Error('--study is for revisions; both sides are results folders.')
    return [saved[0]!, saved[1]!]
  }
  const { study } = options
  const other = given.find((side) => !isResults(side))!
  if (study === undefined) {
    throw new Error(
      `${other} is not a results folder (there is no ${join(other, 'manifest.json')}). To compare revisions, name a study to run: --study queueing/mmc`,
    )
  }
  if (!isCheckout())
    throw new Error('Comparing revisions requires a git checkout of Meanwhile; this is an installed package.')
  for (const side of given) if (!isResults(side) && side !== '.') resolveRevision(packageRoot, side)
  using scratch = scratchFolder('compare')
  const { name, file } = findStudy(study)
  const studyFile = adjusted(file, options.replications, scratch.path)
  const out = options.out ?? join('results', 'compare', ...name.split('/'))
  const run = (side: string, place: string): Promise<FoundSide> =>
    runSide(side, join(scratch.path, place), studyFile, out, options.jobs)
  return [saved[0] ?? (await run(a, 'a')), saved[1] ?? (await run(b, 'b'))]
}

/** @returns undefined unless the path is a folder of results */
async function savedSide(path: string): Promise<FoundSide | undefined> {
  const results = hasManifest(path) ? path : await savedTables(path)
  return results === undefined ? undefined : { name: path, results }
}

async function runSide(side: string, scratch: string, study: string, out: string, jobs: number): Promise<FoundSide> {
  const run = async (folder: string, name: string, place: string): Promise<FoundSide> => {
    const results = resolve(out, place)
    await runStudyIn(folder, study, results, jobs)
    return { name, results }
  }
  if (side === '.') {
    note('Compiling the working tree ...')
    tellTypeError('The working tree', copyWorkingTree(packageRoot, scratch))
    return await run(scratch, 'the working tree', 'working-tree')
  }
  note(`Checking out and compiling ${side} ...`)
  using checkout = checkOut(packageRoot, side, scratch)
  const { folder, revision, typeError } = checkout
  tellTypeError(side, typeError)
  const short = revision.slice(0, 12)
  return await run(folder, side === short || side === revision ? short : `${side} (${short})`, short)
}

function tellTypeError(what: string, typeError: string | undefined): void {
  if (typeError !== undefined) note(`${what} has type errors; the first is: ${typeError}`)
}

/** The study file, or a copy with another number of replications. */
function adjusted(file: string, replications: number | undefined, scratch: string): string {
  if (replications === undefined) return resolve(file)
  if (!/\.ya?ml$/i.test(file))
    throw new Error(`--replications ${replications}: works only with YAML study files, not with ${file}.`)
  const document = parseDocument(readFileSync(file, 'utf8'))
  document.setIn(['run', 'replications'], replications)
  const copy = join(scratch, basename(file))
  writeFileSync(copy, document.toString())
  return copy
}
