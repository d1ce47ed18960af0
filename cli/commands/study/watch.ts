import { type ChildProcess, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, statSync, watch, type FSWatcher } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { matchingPaths } from '../../../experiments/inputs/measurements/files/matching-paths.ts'
import { sourceRootOf } from '../../../experiments/inputs/user-model/register-model.ts'
import { findStudy } from '../../../experiments/study/files/bundled.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import { withWatchdog } from '../../terminal/interrupt-watchdog.ts'
import { exitCodes, note } from '../../terminal/terminal.ts'
import { folderOfStudy } from '../../../experiments/study/files/saved-study.ts'

/** Milliseconds in which an editor has written all that it writes when it saves. */
const settling = 100

type Watched = readonly [folder: string, matters: (name: string) => boolean]

interface WatchOptions {
  /** Measurements that the command line names. */
  readonly files?: readonly string[] | undefined
  /** Whether the command calls `standBy`. Its next process then starts before the change. */
  readonly startsAhead?: boolean
}

/** Set in the environment of a process that is started ahead. */
const aheadVariable = 'MEANWHILE_STARTED_AHEAD'

/**
 * Reruns a command whenever the study, its code, its measured or published points or a project model change, until ^C. Each
 * time a new process reloads everything; saved runs are reused.
 * @param words the command line without `--watch`
 */
export async function repeatOnChange(
  study: string,
  words: readonly string[],
  { files = [], startsAhead = false }: WatchOptions = {},
): Promise<void> {
  const file = resolve(findStudy(study).file)
  const models = join(sourceRootOf(folderOfStudy(file)), 'models')
  let left = false
  process.once('SIGINT', () => {
    left = true
    process.exitCode = exitCodes.interrupted
  })
  // At first, the policies that options name.
  const policies = words.flatMap((word) => /=(.*\.m?[jt]s)$/.exec(word)?.[1] ?? [])
  const read = new Set(policies.map((path) => resolve(path)))
  let ahead: ChildProcess | undefined
  for (;;) {
    const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
    // A box of code, or a module that is no model, such as a policy.
    const hasCode = policies.length > 0 || /\bcode["']?\s*:|^(?!\s*(?:model\b|#)).*\.m?[jt]s\b/m.test(text)
    const hasPoints = /\b(?:measured|published)["']?\s*:/.test(text)
    const hasStudies = /\bstudies["']?\s*:/.test(text)
    const ofStudy =
      hasStudies || hasCode || hasPoints || read.size > 0
        ? await withWatchdog(() => placesOfFiles(file, text, read))
        : []
    const change = nextChange([
      ...ofStudy,
      ...files.flatMap((path) => placesOfMeasured(resolve(path))),
      [dirname(file), (name) => name === basename(file)],
      ...(existsSync(models) ? [[models, (name: string) => /\.[cm]?[jt]s$/.test(name)] as const] : []),
    ])
    if (ahead?.connected === true) ahead.send('go', () => {})
    else ahead = spawn(process.execPath, [process.argv[1]!, ...words], { stdio: 'inherit' })
    await once(ahead, 'exit')
    if (left) return change.forget()
    const ofOne = hasCode ? 'its code' : hasPoints || files.length > 0 ? 'its data' : 'a model'
    const others = hasStudies ? 'its studies' : ofOne
    note(`Waiting for a change to ${study} or ${others}; ^C to quit.`)
    if (startsAhead) ahead = fork(process.argv[1]!, words, { env: { ...process.env, [aheadVariable]: '1' } })
    process.once('SIGINT', change.forget)
    await change.came
    process.off('SIGINT', change.forget)
    if (left) return void ahead.kill()
    await setTimeout(settling)
  }
}

/** In a process that was started ahead, loads code and then waits for the change. It must not have read the user's files yet. */
export async function standBy(load: () => Promise<void>): Promise<void> {
  if (process.env[aheadVariable] === undefined) return
  const leave = (): never => process.exit()
  process.once('disconnect', leave)
  await Promise.all([once(process, 'message'), load()])
  process.off('disconnect', leave)
  process.disconnect?.()
}

/**
 * The folders to watch for the code and the data that a study names, each with a test for the files that matter.
 * @param read collects the files read in all rounds so far, because code that does not compile reports none
 */
async function placesOfFiles(file: string, text: string, read: Set<string>): Promise<Watched[]> {
  const { isPaperFile, readPaperFile } = await import('../../../experiments/study/files/paper-file.ts')
  const paper = isPaperFile(file) ? caught(Error, () => readPaperFile(file)) : undefined
  if (paper !== undefined && !(paper instanceof Error))
    return (await Promise.all(paper.studies.map(({ given }) => placesOfFiles(given, text, read)))).flat()
  const { loadWholeStudy } = await import('../../../experiments/study/files/load-study.ts')
  const study = await loadWholeStudy(file, {}, read).catch(() => undefined)
  // The command itself reports a mistake, which may be in any source file nearby, or be a file that is missing.
  const mayMend = (path: string): boolean => /\.[cm]?[jt]sx?$/.test(path) || text.includes(basename(path))
  const matters = (path: string): boolean => read.has(path) || (study === undefined && mayMend(path))
  const folders = new Set([...read].map((path) => dirname(path)))
  const entries = study?.variants.flatMap((variant) => variant.study.content.measured ?? []) ?? []
  return [
    ...[...folders].filter(existsSync).map((folder): Watched => [folder, (name) => matters(join(folder, name))]),
    ...entries
      .flatMap((entry) => (typeof entry === 'string' ? entry : entry.file))
      .flatMap((path) => placesOfMeasured(resolve(folderOfStudy(file), path))),
  ]
}

/** The same for an absolute path of measurements: a file, a pattern with `*`, or a results folder. */
function placesOfMeasured(path: string): Watched[] {
  const matching = (): string[] => matchingPaths(path, '.')
  const before = matching()
  const folders = before.filter((one) => statSync(one, { throwIfNoEntry: false })?.isDirectory())
  const matters = (name: string): boolean => [...before, ...matching()].some((one) => basename(one) === name)
  return [
    ...(existsSync(dirname(path)) ? [[dirname(path), matters] as const] : []),
    ...folders.map((folder): Watched => [folder, (name) => name === 'summary.csv']),
  ]
}

/** The next change of a file in some folders, from now on. */
function nextChange(places: readonly Watched[]): {
  readonly came: Promise<void>
  readonly forget: () => void
} {
  const { promise: came, resolve: tell } = Promise.withResolvers<void>()
  const watchers: FSWatcher[] = places.map(([folder, matters]) =>
    watch(folder, { recursive: basename(folder) === 'models' }, (_, name) => {
      if (name !== null && matters(name)) end()
    }),
  )
  const end = (): void => {
    for (const watcher of watchers) watcher.close()
    tell()
  }
  return { came, forget: end }
}
