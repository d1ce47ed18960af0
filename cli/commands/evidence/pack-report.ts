import { strToU8 } from 'fflate'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { commandLine } from '../../../analysis/command-line.ts'
import { outdatedFiles } from '../../../analysis/outdated-files.ts'
import { list, many } from '../../../analysis/methods/words.ts'
import { changesSince } from '../../../experiments/run/store/study-of-folder.ts'
import { writeWholeFile } from '../../../analysis/atomic-file.ts'
import { compareEstimates } from '../../../analysis/compare/compare-estimates.ts'
import { readRecords, readSummary } from '../../../analysis/csv/files/read-tables.ts'
import { toJson } from '../../../analysis/json.ts'
import { hasManifest, readManifest } from '../../../analysis/manifest.ts'
import { type Files, unzipFiles } from '../../../analysis/pack/archive.ts'
import { packOfResults, trustPackOf } from '../../../analysis/pack/consent.ts'
import { openPack } from '../../../analysis/pack/open-pack.ts'
import { threadExecutor } from '../../../experiments/run/executor/threads.ts'
import {
  hiddenOfRuns,
  isPublic,
  manifestsOf,
  refuseCredentials,
  variableFiles,
} from '../../../experiments/checks/reproduce/pack-variables.ts'
import { checkRunnable, differencesOf, reproduce } from '../../../experiments/checks/reproduce/reproduce.ts'
import { namesInEnvironment, variableOf } from '../../../runtime/box/hidden-values.ts'
import { makePack, packName } from '../../../analysis/pack/make-pack.ts'
import { minutesText } from '../../../analysis/pack/pack-readme.ts'
import { scratchFolder } from '../../../analysis/scratch-folder.ts'
import { threadsOfMachine } from '../../../experiments/run/executor/machine.ts'
import { findStudy } from '../../../experiments/study/files/bundled.ts'
import { packageVersion } from '../../../models/framework/package-root.ts'
import { costFile, runMinutes } from '../../../experiments/checks/reproduce/run-cost.ts'
import { isBundleOutdated, ownPackage } from '../../../experiments/checks/reproduce/own-package.ts'
import { sourcesOf, type StudySources, surroundingsOf } from '../../../experiments/checks/reproduce/study-sources.ts'
import { buildMissingExplorer } from '../../build-explorer.ts'
import { outputFile } from '../../options/options.ts'
import { runSweep } from '../study/sweep-report.ts'
import { studyFileOf } from '../study/own-folder.ts'
import { exitCodes, note, print, warn } from '../../terminal/terminal.ts'
import { savedStudyIn } from '../../../experiments/study/files/saved-study.ts'

export interface PackOptions {
  out?: string
  study?: string
}

/**
 * `meanwhile pack`: writes a pack, a zip file with results, their study and the program, from which others can
 * reproduce them. Results without runs.csv are first computed again in a temporary folder.
 */
export async function packAndReport(folder: string, options: PackOptions): Promise<void> {
  if (hasManifest(folder) && readManifest(folder).study.real)
    throw new Error(
      `${folder} was measured in real time (--real), and a pack holds results that can be reproduced byte for byte. Name this folder under "measured" in the study, sweep it without --real, and pack those results.`,
    )
  const out = options.out ?? outputFile(`${packName(readManifest(folder).study.name)}.zip`)
  // Reading the study runs its code too.
  if (packOfResults(folder) !== undefined) await checkRunnable(folder, readManifest(folder))
  const study = await studyOf(folder, options.study)
  if (existsSync(join(folder, 'runs.csv'))) return await packFolder(folder, study, out)
  using scratch = scratchFolder('pack')
  if (await makeRows(folder, study, scratch.path)) await packFolder(scratch.path, study, out, true)
}

/**
 * Does all runs of published results again, which have no rows of their own.
 * @returns whether all are there
 * @throws when they do not give the published estimates
 */
async function makeRows(folder: string, { study }: StudySources, out: string): Promise<boolean> {
  note(`${folder} has no runs.csv: repeating its runs.`)
  const result = await runSweep(study, out, { jobs: threadsOfMachine() })
  const { complete, failures, total } = result
  if (failures.length > 0) {
    warn(`${failures.length} of ${total} runs failed, so no pack was written. The first: ${failures[0]!.error}`)
    process.exitCode = exitCodes.incomplete
  }
  if (!complete) process.exitCode = exitCodes.interrupted
  if (!complete || failures.length > 0) return false
  const [before, after] = [folder, out].map((place) => readSummary(join(place, 'summary.csv')))
  const { verdict } = compareEstimates(before!, after!)
  if (verdict === 'identical') return true
  throw new Error(
    `The runs do not reproduce the estimates in ${folder} (${verdict}). Pack with the version that produced them, or run the study again.`,
  )
}

/** @param scratch whether `results` is a temporary folder, which is deleted afterwards */
async function packFolder(results: string, sources: StudySources, out: string, scratch = false): Promise<void> {
  const manifest = readManifest(results)
  const hadCost = existsSync(join(results, costFile))
  await checkRunnable(results, manifest)
  const minutes = await runMinutes(results)
  const around = surroundingsOf(sources.study)
  if (around.program === undefined && isBundleOutdated())
    throw new Error(
      'A model has changed since the last build, so a copy of Meanwhile would hold other code. First run: npm run build',
    )
  // The pack then holds this copy of Meanwhile, whole.
  if (around.program === undefined) buildMissingExplorer()
  const program = around.program ?? (await ownPackage())
  const allocation = allocationOf(results, sources)
  const hidden = [...new Set(manifestsOf(results).flatMap(([, one]) => hiddenOfRuns(one)))]
  const credentials = namesInEnvironment(hidden.filter((one) => !isPublic(one)))
  const added = [...allocation, ...variableFiles(results)]
  const extra = new Map([[program.name, program.bytes], ...around.files, ...sources.files, ...added])
  const contents = [
    ...[...allocation.keys()].map((path) => [path, 'number of replications of each design point'] as const),
    ...sources.contents.filter(([path]) => !around.files.has(path)),
    ...around.contents,
  ]
  const bytes = makePack({ results, study: sources.name, program: program.name, extra, contents, minutes, credentials })
  refuseCredentials(results, unzipFiles(bytes, 'The pack'), sources.credentials)
  await checkPack(bytes, results)
  writeWholeFile(out, bytes)
  print(
    `${out}: ${Math.ceil(bytes.length / 1024)} KiB, ${manifest.design.runs} runs, ${many(manifest.study.charts.length, 'figure')}`,
  )
  print(
    `All runs take ${minutesText(minutes)} min on one core${hadCost || scratch || !existsSync(join(results, costFile)) ? '' : ` (saved in ${join(results, costFile)})`}.`,
  )
  const variables = [...new Set(hidden.filter(isPublic).map(variableOf))]
  const taken = [...sources.taken, ...(variables.length > 0 ? [`under "env", the values of ${list(variables)}`] : [])]
  if (taken.length > 0) print(['Besides the study and its results, it has:', ...taken].join('\n  '))
  if (credentials.length > 0)
    print(`It leaves out the credentials ${list(credentials)}, which reproduce takes from its environment.`)
  const outdated = outdatedFiles(results).filter((path) => path.startsWith('charts/'))
  if (outdated.length > 0)
    warn(
      `the pack leaves out ${list(outdated)}: older than summary.csv. Draw them again with: ${commandLine(['meanwhile', 'chart', results])}`,
    )
  for (const file of sources.unreachable)
    warn(`the study reads ${file}, a path that exists only on this machine: make it relative to the study's folder.`)
  if (manifest.version !== packageVersion())
    warn(`the results were produced by version ${manifest.version}; this is ${packageVersion()}.`)
  if (!extra.has('package-lock.json')) warn('no package-lock.json found, so the pack does not record package versions.')
}

/**
 * Opens a new pack and reproduces it, as its readers will.
 * @throws if it differs, although this code has made the results
 */
async function checkPack(bytes: Uint8Array, results: string): Promise<void> {
  using pack = openPack(results, bytes)
  trustPackOf(pack.results)
  const executor = threadExecutor({ jobs: 1, ownsProcess: true })
  const checked = await reproduce(pack.results, { sample: { runs: 3 }, salt: 'reproduce', executor })
  const [first] = differencesOf(checked!)
  if (first === undefined) return
  if (checked!.sameCode && checked!.manifest.version === packageVersion())
    throw new Error(
      `${results} does not reproduce, so no pack was written: ${first}. Delete any file that you have edited, and sweep the study again.`,
    )
  warn(`other code has made ${results}, and this copy of Meanwhile does not reproduce it: ${first}.`)
}

/**
 * The study of some results with the files that it reads, once it is sure that it is theirs.
 * @throws when there is none, or when it has been changed since
 */
async function studyOf(folder: string, given: string | undefined): Promise<StudySources> {
  const manifest = readManifest(folder)
  const { study, command } = manifest
  const argument = /^meanwhile (?:sweep|extend|merge|best) ([^\s'-]\S*)/.exec(command)?.[1]
  const inCommand = savedStudyIn(folder, study.name) ?? argument ?? studyFileOf(folder, manifest)
  const candidates = given === undefined ? [study.name, ...(inCommand === undefined ? [] : [inCommand])] : [given]
  const name = candidates.find(exists)
  if (name === undefined) {
    throw new Error(`There is no study file for "${candidates.join('" or "')}". Specify it with: --study <file>`)
  }
  const sources = await sourcesOf(name, study.set)
  const { file } = sources.study
  const changed = changesSince(sources.study, folder, true)
  if (changed.length > 0) {
    throw new Error(
      `${file} does not match these results: it differs in ${list(changed)}. Run it again, or specify the right file with --study <file>.`,
    )
  }
  return sources
}

/** How many replications each design point of some results has, where these are more than their study asks for. */
function allocationOf(results: string, { study }: StudySources): Files {
  const manifest = readManifest(results)
  if (manifest.study.replications <= study.description.replications) return new Map()
  const counts: Record<string, number> = {}
  for (const { point } of readRecords(join(results, 'runs.csv'), manifest.study))
    counts[point] = (counts[point] ?? 0) + 1
  return new Map([['results/allocation.json', strToU8(`${toJson(counts)}\n`)]])
}

function exists(name: string): boolean {
  try {
    return existsSync(findStudy(name).file)
  } catch {
    return false
  }
}
