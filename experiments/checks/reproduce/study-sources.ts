import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, extname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path'
import { strFromU8, strToU8 } from 'fflate'
import type { Settings } from '../../../analysis/command-line.ts'
import { textOfFile } from '../../../analysis/text-of-file.ts'
import { noteInput } from '../../../analysis/write-guard.ts'
import { compileModule } from '../../inputs/user-model/compile.ts'
import { sourceRootOf } from '../../inputs/user-model/register-model.ts'
import { packageRoot, studiesRoot } from '../../../models/framework/package-root.ts'
import { studiesFolder } from '../../../analysis/pack/layout.ts'
import { type Extracts, extractsFile } from '../../study/files/extracts.ts'
import { openStudy } from '../../study/files/load-study.ts'
import { isUserData } from '../../inputs/user-model/compiled-data.ts'
import { fileItem, type PrivateItem, privateItemsOf, type Sharing } from '../../run/store/sharing.ts'
import { packedDesign, packedManifest, packedStudy } from './packed-text.ts'
import { describeExtracts, type UsedData, usedData } from './used-data.ts'
import { isModule } from '../../study/files/module.ts'
import type { Study } from '../../study/study.ts'
import type { ResolvedStudy } from '../../study/resolved.ts'
import { folderOfStudy, originOf } from '../../study/files/saved-study.ts'
import { isOlderOrigin } from '../../../analysis/upgrade/study.ts'
import { studyText } from '../../study/text/study-text.ts'

/**
 * A study and the files that it reads, by their paths in a pack (an archive for reproducing the study). The files keep
 * their positions relative to each other.
 */
export interface StudySources {
  readonly study: ResolvedStudy
  /** The folder on this machine that the top of the pack stands for. */
  readonly root: string
  /** Path of the study file in the pack. */
  readonly name: string
  /** The study and its code, what it uses of its data, and the files that the user has named. */
  readonly files: ReadonlyMap<string, Uint8Array>
  /** Paths in the pack, with what they are. */
  readonly contents: readonly (readonly [path: string, what: string])[]
  /** What it has of the user's files besides the study, a phrase for each. */
  readonly taken: readonly string[]
  /** Files that the study names by a path which is there on this machine alone. */
  readonly unreachable: readonly string[]
}

/** A study that has been read for a pack, before the user has said what else may go into it. */
export interface StudyToShare {
  readonly study: ResolvedStudy
  readonly items: readonly PrivateItem[]
  sources(sharing: Sharing): StudySources
}

/** What reading a study has found. Paths are absolute. */
interface Gathered extends UsedData {
  /** The text of the study file, and the same with the names of this release. */
  readonly stored: string
  readonly written: string
  /** The other files that it reads, apart from those that it has extracts of. */
  readonly others: readonly string[]
  readonly designs: readonly string[]
  readonly set: Settings
}

/**
 * Loads a study and gathers the files that it takes to run it elsewhere: data, designs, models and parts of the user, and
 * what these import.
 * @param set what `sweep --set` gave to parameters
 */
export async function studyToShare(given: string, set: Settings = {}): Promise<StudyToShare> {
  const read = new Set<string>()
  const opened = await openStudy(given, read)
  const data = await usedData(opened, set)
  const { study } = data
  const studyFile = resolve(study.file)
  // Only compiling a JavaScript study reveals its imports.
  const ofModule = new Set<string>()
  if (isModule(studyFile)) await compileModule(studyFile, { inPlace: true, read: ofModule })
  const stored = textOf(studyFile)
  // A pack has no `origin.json` to state a format.
  const written = isOlderOrigin(originOf(studyFile))
    ? studyText(opened.source.content as Record<string, unknown>)
    : stored
  const all = new Set([...read, ...ofModule, ...data.whole])
  const others = [...all].sort().filter((file) => file !== studyFile && existsSync(file))
  const designs = study.variants.flatMap(designFileOf)
  const modules = [...ofModule].filter((file) => !isUserData(file))
  const items = [
    ...privateItemsOf(study).map((item) => heldInModules(item, modules)),
    ...others.filter((file) => isUserData(file) && !designs.includes(file)).map(fileItem),
  ]
  return { study, items, sources: (sharing) => sourcesOf({ ...data, stored, written, others, designs, set }, sharing) }
}

function designFileOf({ study: { content, design, file } }: { readonly study: Study }): string[] {
  if (design.kind !== 'file') return []
  const path = typeof content.design === 'string' ? content.design.trim() : (content.design as { file: string }).file
  return [resolve(folderOfStudy(file), path)]
}

/** Characters. */
const shortestCompared = 6

/** A study in TypeScript is shared as it is written, so a value that it spells out cannot stay behind. */
function heldInModules(item: PrivateItem, modules: readonly string[]): PrivateItem {
  // A short value that the study takes from the environment may be in its text by chance.
  if (!item.text || (item.text.length < shortestCompared && process.env[item.name] === item.text)) return item
  const literal = new RegExp(`(?<![\\w.])${RegExp.escape(item.text)}(?![\\w.])`)
  const module = modules.find((file) => literal.test(textOf(file)))
  return module === undefined ? item : { ...item, heldIn: `written in ${relative('.', module)}` }
}

function sourcesOf(gathered: Gathered, sharing: Sharing): StudySources {
  const { study, extracts, stored, written, others, designs, set } = gathered
  const studyFile = resolve(study.file)
  const folder = folderOfStudy(studyFile)
  const text = [written, ...Object.values(set)].join('\n')
  const unreachable = others.filter((file) => isAbsolute(file) && text.includes(file))
  const reached = others.filter((file) => !unreachable.includes(file))
  const project = sourceRootOf(folder)
  const models = join(project, 'models') + sep
  const named = reached.some((file) => file.startsWith(models)) ? [project] : []
  const root = commonFolder([...named, folder, ...reached.map((file) => dirname(file))])
  const inPack = (file: string): string => relative(root, file).split(sep).join('/')
  const name = inPack(join(folder, `study${extname(studyFile)}`))
  const shared = reached.filter((file) => sharing.withheld.every((item) => item.file !== file))
  const isDesign = (file: string): boolean => designs.includes(file)
  const packed = isModule(studyFile) ? stored : packedStudy(written, study, sharing)
  const files = new Map([[name, packed === stored ? bytesOf(studyFile) : strToU8(packed)]])
  for (const file of shared)
    files.set(inPack(file), isDesign(file) ? strToU8(packedDesign(textOf(file))) : bytesOf(file))
  const contents = shared.map((file): readonly [string, string] => [inPack(file), 'read by the study'])
  for (const file of reached.filter((one) => !shared.includes(one)))
    contents.push([inPack(file), 'left out by the author; put it here before you sweep the study'])
  const extracted = extracts === undefined ? [] : describeExtracts(extracts)
  const taken = [...shared.map((file) => `${inPack(file)}, ${isDesign(file) ? 'its table' : 'whole'}`), ...extracted]
  if (extracts !== undefined) {
    const path = inPack(join(folder, extractsFile))
    files.set(path, strToU8(`${JSON.stringify(extracts)}\n`))
    contents.push([path, `in place of the data files: ${extracted.join('; ')}`])
  }
  return { study, root, name, files, contents, taken, unreachable }
}

/**
 * The sources of a paper's studies in one pack. Each file is named after its study. Those of the user keep their
 * positions relative to each other, so that they share their models and data.
 * @param all by the names of the studies
 */
export function sourcesTogether(all: readonly (readonly [name: string, sources: StudySources])[]): StudySources[] {
  const isBundled = ({ study }: StudySources): boolean => resolve(study.file).startsWith(studiesRoot)
  const top = commonFolder(all.flatMap(([, one]) => (isBundled(one) ? [] : one.root)))
  const moved = all.map(([name, one]): StudySources => {
    const folder = isBundled(one) ? `${studiesFolder}/${name}` : relative(top, one.root).split(sep).join('/')
    const file = posix.join(folder, posix.dirname(one.name), name + extname(one.name))
    const inPack = (path: string): string => (path === one.name ? file : posix.join(folder, path))
    const files = new Map([...one.files].map(([path, bytes]) => [inPack(path), bytes]))
    return { ...one, name: file, files, contents: one.contents.map(([path, what]) => [inPack(path), what]) }
  })
  // Studies in one folder have one file of extracts.
  const joined = (path: string): Uint8Array => {
    const each = moved.flatMap(({ files }) =>
      files.has(path) ? (JSON.parse(strFromU8(files.get(path)!)) as Extracts) : [],
    )
    const sites = Object.fromEntries(each.flatMap((one) => Object.entries(one.sites)))
    const columns = new Map(each.flatMap((one) => one.columns).map((one) => [one.path + one.request, one]))
    return strToU8(`${JSON.stringify({ ...each[0], columns: [...columns.values()], sites })}\n`)
  }
  return moved.map((one) => ({
    ...one,
    files: new Map(
      [...one.files].map(([path, bytes]) => [path, posix.basename(path) === extractsFile ? joined(path) : bytes]),
    ),
  }))
}

/** The project files that go into a pack beside the study, by their paths in the pack. */
export interface Surroundings extends Pick<StudySources, 'files' | 'contents'> {
  /** The package of Meanwhile that the project was installed from, where it is a file of the project and is now running. */
  readonly program: { readonly name: string; readonly bytes: Uint8Array } | undefined
}

/** The source of a model and the versions of packages, as far as they are here. */
export function surroundingsOf(...packed: readonly ResolvedStudy[]): Surroundings {
  const studies = packed.flatMap((study) => study.variants).map((variant) => variant.study)
  // The user's project comes last, so that its package.json counts.
  const all = studies.sort((a, b) => Number('program' in a.model) - Number('program' in b.model)).map(aroundModel)
  const contents = [...new Map(all.flatMap((one) => one.contents))]
  return { files: new Map(all.flatMap(({ files }) => [...files])), contents, program: all.at(-1)!.program }
}

function aroundModel({ model, file }: Study): Surroundings {
  // An installed package has no lock file of its own, and a model of the user is in their project.
  const isOwn = model.program !== undefined || !existsSync(join(packageRoot, 'package-lock.json'))
  const root = isOwn ? sourceRootOf(folderOfStudy(file)) : packageRoot
  const files = new Map<string, Uint8Array>()
  const contents: (readonly [string, string])[] = []
  const add = (path: string, what?: string): void => {
    if (!existsSync(join(root, path))) return
    noteInput(join(root, path))
    const whole = bytesOf(join(root, path))
    const bytes = isOwn && path === 'package.json' ? strToU8(packedManifest(textOf(join(root, path)))) : whole
    // The address of a private package may have a login.
    const withoutLogins = (): Uint8Array => strToU8(strFromU8(bytes).replaceAll(/(?<=https?:\/\/)[^\s"/@]+@/g, ''))
    files.set(path.split(sep).join('/'), path.startsWith('package') ? withoutLogins() : bytes)
    if (what !== undefined) contents.push([path, what])
  }
  add('package.json', isOwn ? "the model's project" : 'the package that produced the results')
  add('package-lock.json', 'exact versions of all dependencies')
  const folder = join('models', ...model.name.split('/'))
  const program = isOwn && isRunningIn(root) ? installedFrom(root) : undefined
  // Of a model of the user, the study has read the sources. Its folder may hold anything else.
  if (isOwn || !existsSync(join(root, folder))) return { files, contents, program }
  for (const entry of readdirSync(join(root, folder), { recursive: true, withFileTypes: true }))
    if (entry.isFile()) add(relative(root, join(entry.parentPath, entry.name)))
  return { files, contents: [...contents, [`${folder.split(sep).join('/')}/`, 'the source of the model']], program }
}

/** Whether this is the copy of Meanwhile that the project has installed. Another one on the path may have other code. */
function isRunningIn(root: string): boolean {
  const installed = join(root, 'node_modules', 'meanwhile')
  return existsSync(installed) && realpathSync(installed) === realpathSync(packageRoot)
}

/** The tarball inside the project that its package.json names as the `meanwhile` dependency, if any. */
function installedFrom(root: string): Surroundings['program'] {
  const file = join(root, 'package.json')
  if (!existsSync(file)) return undefined
  const { dependencies, devDependencies } = JSON.parse(readFileSync(file, 'utf8')) as Record<
    string,
    Record<string, string>
  >
  const [, name] =
    /^file:(?:\.\/)?(.+\.t(?:ar\.)?gz)$/.exec({ ...devDependencies, ...dependencies }['meanwhile'] ?? '') ?? []
  if (name === undefined || name.split('/').includes('..') || isAbsolute(name)) return undefined
  return existsSync(join(root, name)) ? { name, bytes: bytesOf(join(root, name)) } : undefined
}

function commonFolder([first = '.', ...others]: readonly string[]): string {
  let folder = first
  const holds = (path: string): boolean =>
    path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep)
  while (!others.every((path) => holds(path)) && folder !== dirname(folder)) folder = dirname(folder)
  return folder
}

const bytesOf = (file: string): Uint8Array => new Uint8Array(readFileSync(file))

const textOf = (file: string): string => textOfFile(readFileSync(file), (_, problem) => new Error(problem))
