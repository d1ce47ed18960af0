/**
 * Finds the two sides of `meanwhile compare`: results folders, the previous tables of one, or git revisions. Revisions
 * are those of the repository that holds the study ("." is its working tree). Each runs its own version of the study,
 * and its results are saved for the next time.
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  realpathSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { parseDocument } from 'yaml'
import { runOptions, type Settings, settingWords } from '../../../analysis/command-line.ts'
import { hasManifest, previousFolder, readManifest, type Results } from '../../../analysis/manifest.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import {
  checkOut,
  copyWorkingTree,
  resolveRevision,
  runStudyIn,
} from '../../../experiments/checks/revision/checkout.ts'
import { copyRevision, pathInRepository, repositoryOf } from '../../../experiments/checks/revision/user-project.ts'
import { identityOf, otherResults } from '../../../experiments/run/store/journal.ts'
import { savedTables } from '../../../experiments/run/store/tables-of-study.ts'
import { findStudy } from '../../../experiments/study/files/bundled.ts'
import { loadWholeStudy } from '../../../experiments/study/files/load-study.ts'
import { packageRoot, studiesRoot } from '../../../models/framework/package-root.ts'
import { overridesOf, type SettingOptions } from '../../options/options.ts'
import { isCheckout } from '../../rebuild.ts'
import { note, warn } from '../../terminal/terminal.ts'
import { resultsFolder } from './open-results.ts'

/** Where the results of a side are, and what it is called. */
export interface FoundSide {
  readonly name: string
  readonly results: string | Results
}

export interface SidesOptions extends Omit<SettingOptions, 'vary'> {
  readonly study?: string
  readonly out?: string
  readonly jobs: number
}

/** A study to run at a revision. */
interface RevisionRun {
  /** As the user gave it. */
  readonly side: string
  /** Top folder of the repository. */
  readonly root: string
  /** Absolute path of the study in the working tree. */
  readonly file: string
  readonly overrides: Settings
  /** A folder that does not exist yet, for the files of the revision. */
  readonly scratch: string
  readonly results: string
  readonly jobs: number
}

/** @throws when a side is neither results nor a revision, or cannot be built or run */
export async function findSides(
  a: string,
  b: string | undefined,
  options: SidesOptions,
): Promise<[FoundSide, FoundSide]> {
  const { study, jobs } = options
  // With --study, a side that has no results is a revision, whatever it looks like.
  const given = study === undefined ? await foldersOf(a, b) : [a, b ?? '.']
  const saved = await Promise.all(given.map(savedSide))
  const revisions = given.filter((_, i) => saved[i] === undefined)
  const overrides = overridesOf(options)
  const [first] = revisions
  if (first === undefined) {
    const [flag] = settingWords(overrides).filter((word) => word.startsWith('--'))
    if (flag !== undefined) throw new Error(`${flag} is for revisions; both sides are results folders.`)
    if (study !== undefined) throw new Error('--study is for revisions; both sides are results folders.')
    return [saved[0]!, saved[1]!]
  }
  if (study === undefined) {
    throw new Error(
      `${first} is not a results folder (there is no ${join(first, 'manifest.json')}). To compare revisions, name a study to run: --study queueing/mmc`,
    )
  }
  const { name, file: shown } = findStudy(study)
  const file = join(realpathSync(dirname(shown)), basename(shown))
  const root = repositoryFor(file, study)
  const commits = new Map(revisions.filter((side) => side !== '.').map((side) => [side, resolveRevision(root, side)]))
  const run = root === realpathSync(packageRoot) ? runOurRevision : runUserRevision
  const out = options.out ?? join('results', 'compare', ...name.split('/'))
  using scratch = scratchFolder('compare')
  const sideAt = async (i: number): Promise<FoundSide> => {
    const side = given[i]!
    const short = commits.get(side)?.slice(0, 12)
    const results = resolve(out, short ?? 'working-tree')
    await run({ side, root, file, overrides, scratch: join(scratch.path, String(i)), results, jobs })
    if (short === undefined) return { name: 'the working tree', results }
    return { name: side.startsWith(short) ? short : `${side} (${short})`, results }
  }
  return [saved[0] ?? (await sideAt(0)), saved[1] ?? (await sideAt(1))]
}

/** Two results folders, each given as such or as its study; of one alone, its previous tables and itself. */
async function foldersOf(a: string, b: string | undefined): Promise<string[]> {
  const folder = await resultsFolder(a)
  if (b !== undefined) return [folder, await resultsFolder(b)]
  if (!hasManifest(folder)) return [folder, folder]
  const previous = join(folder, previousFolder)
  if (!hasManifest(previous)) {
    throw new Error(
      `${folder} has no previous tables: a sweep keeps them when it changes the results. Sweep after a change, or name a second results folder.`,
    )
  }
  note(`The previous tables were written at ${readManifest(previous).created}.`)
  return [previous, folder]
}

/** @returns undefined unless the path is a folder of results */
async function savedSide(path: string): Promise<FoundSide | undefined> {
  const results = hasManifest(path) ? path : await savedTables(path)
  return results === undefined ? undefined : { name: path, results }
}

const isBundled = (file: string): boolean => file.startsWith(realpathSync(studiesRoot))

/** The repository whose revisions are meant. @param given the study as the user named it */
function repositoryFor(file: string, given: string): string {
  const root = isBundled(file) ? undefined : repositoryOf(file)
  if (root !== undefined) return root
  const problem = isBundled(file)
    ? `${given} is a bundled study, whose revisions need a git checkout of Meanwhile; this is an installed package.`
    : `${given} is not in a git repository, so it has no revisions.`
  if (!isCheckout())
    throw new Error(`${problem} Give --study a file in your own repository, or compare results folders.`)
  if (!isBundled(file)) note(`${given} is not in a git repository: the revisions refer to the repository of Meanwhile.`)
  return realpathSync(packageRoot)
}

/** Runs a revision of the user's project, with this version of Meanwhile. */
async function runUserRevision({ side, root, file, overrides, scratch, results, jobs }: RevisionRun): Promise<void> {
  const isCommit = side !== '.'
  const otherLocks = isCommit ? copyRevision(root, resolveRevision(root, side), scratch) : []
  const path = relative(root, file)
  const sideFile = isCommit ? join(scratch, path) : file
  if (!existsSync(sideFile))
    throw new Error(`${side} has no ${path}. Commit the study, or name a revision that has it.`)
  const read = new Set<string>()
  const { description } = await loadWholeStudy(sideFile, overrides, read).catch((cause: Error) => {
    if (!isCommit) throw cause
    const message = cause.message.replaceAll(join(scratch, '/'), '')
    throw new Error(`The study cannot be read at ${side}, which has only committed files:\n${message}`, { cause })
  })
  if (isCommit) {
    const present = [...read].map((one) => pathInRepository(root, one)).find(Boolean)
    if (present !== undefined && pathInRepository(root, scratch) === undefined) {
      throw new Error(
        `At ${side}, the study would read ${present} of the working tree, by an absolute path or a link. Name it by a relative path, or sweep each version and compare the results folders.`,
      )
    }
    if (otherLocks.length > 0 && [...read].some((one) => /\.[cm]?[jt]sx?$/.test(one)))
      warn(`${side} has another ${otherLocks[0]}, but runs with the packages that are installed now.`)
  }
  // The folder may hold the runs of other settings or of another model.
  const isOther = otherResults(results, identityOf(description)) !== undefined
  note(`Running ${path} ${isCommit ? `at ${side}` : 'in the working tree'} ...`)
  // The study was loaded above, so its code has the consent that it needs.
  const options = [...settingWords(overrides), '--trust', ...(isOther ? ['--fresh'] : [])]
  await runStudyIn(packageRoot, sideFile, results, jobs, options)
}

/** Compiles and runs a revision of Meanwhile. One that lacks the study runs the present file. */
async function runOurRevision({ side, root, file, overrides, scratch, results, jobs }: RevisionRun): Promise<void> {
  note(side === '.' ? 'Compiling the working tree ...' : `Checking out and compiling ${side} ...`)
  using checkout = side === '.' ? undefined : checkOut(root, side, scratch)
  const typeError = checkout === undefined ? copyWorkingTree(root, scratch) : checkout.typeError
  if (typeError !== undefined)
    note(`${side === '.' ? 'The working tree' : side} has type errors; the first is: ${typeError}`)
  const path = checkout && pathInRepository(root, file)
  const sideFile = path !== undefined && existsSync(join(scratch, path)) ? join(scratch, path) : file
  if (checkout !== undefined && sideFile === file) note(`${side} has no ${basename(file)}: it runs the present one.`)
  // A copy of a bundled study has the same name in every revision.
  const isCopied = isBundled(file) || Object.keys(overrides).length > 0
  await runStudyIn(scratch, isCopied ? adjusted(sideFile, overrides, `${scratch}-study`) : sideFile, results, jobs)
}

/** A copy of a study file in a new folder, with the overrides in it: an old revision may not have the options. */
function adjusted(file: string, overrides: Settings, folder: string): string {
  if (!/\.ya?ml$/i.test(file))
    throw new Error(`${settingWords(overrides).join(' ')}: works only with YAML study files, not with ${file}.`)
  const document = parseDocument(readFileSync(file, 'utf8'))
  for (const [name, text] of Object.entries(overrides)) {
    const key = Object.entries(runOptions).find(([, flag]) => flag === name)?.[0]
    document.setIn(key === undefined ? ['fix', name] : ['run', key], key === 'replications' ? Number(text) : text)
  }
  // The study names its code and data by paths from its own folder.
  const from = dirname(file)
  mkdirSync(folder)
  for (const name of readdirSync(from)) if (name !== basename(file)) link(join(from, name), join(folder, name))
  const copy = join(folder, basename(file))
  writeFileSync(copy, document.toString())
  return copy
}

/** Windows lets only privileged users link to a file, so there a file is copied. A junction to a folder needs no privilege. */
function link(target: string, path: string): void {
  if (process.platform === 'win32' && statSync(target, { throwIfNoEntry: false })?.isFile()) copyFileSync(target, path)
  else symlinkSync(target, path, 'junction')
}
