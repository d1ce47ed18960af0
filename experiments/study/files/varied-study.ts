/** Makes the study that a `sweep` with `--vary` or `--metric` stands for. It is then swept like any other. */
import { existsSync } from 'node:fs'
import { basename, dirname, isAbsolute, join, relative } from 'node:path'
import { commandLine, type Settings, settingWords } from '../../../analysis/command-line.ts'
import type { StudyDescription } from '../../../analysis/record.ts'
import { isBundled } from '../../../models/framework/catalogue/registry.ts'
import { omit } from '../../../models/framework/values/maps.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { NotAModel, projectModels, registerModel } from '../../inputs/user-model/register-model.ts'
import { completedChart } from '../charts/automatic.ts'
import { writtenLevels } from '../factors/written-levels.ts'
import { chartsShapeModel } from '../fields.ts'
import { type OpenedStudy, resolveStudy, withSource } from '../resolve.ts'
import { plainStudyOf, type ResolvedStudy } from '../resolved.ts'
import { hasScenario } from '../run-settings/default-windows.ts'
import { changedSource, choices, isMap, Place } from '../text/place.ts'
import { withoutEnv } from '../text/shared-text.ts'
import { StudyError } from '../text/study-error.ts'
import { studyText } from '../text/study-text.ts'
import { type StudySource, StudyText } from '../text/text.ts'
import { withFactors } from '../text/with-settings.ts'
import { chosenVariant, hasVariants, variantNames } from '../variants/overlay.ts'
import { onDisk } from './library.ts'
import { openModel, openStudy } from './load-study.ts'
import { isModule } from './module.ts'
import { type FolderChoice, folderToSave, isSavedIn, nameInPlace, siblingsOf } from './own-folder.ts'
import { folderOfStudy, savedStudyName, type StudyToSave } from './saved-study.ts'

type Content = Readonly<Record<string, unknown>>

/** The options of a command that change a study or its results folder. */
export interface SweepRequest extends FolderChoice {
  readonly set: Settings
  /** The levels of each factor, as they were typed. Absent for a command that never saves a study. */
  readonly vary?: Settings
  readonly metrics?: readonly string[] | undefined
}

export interface VariedStudy extends ResolvedStudy {
  /** The results folder, where `toSave` belongs. */
  readonly out: string
  readonly toSave: StudyToSave
  /** The folders of earlier sweeps that may have some of its runs. */
  readonly reuse: readonly string[]
  /** Present if its charts are automatic: the text of the study with only the charts of these ids. */
  readonly textWithCharts?: (ids: readonly string[]) => string
}

/** Keys that hold only for the original design points. */
const originalKeys = ['claims', 'lesson', 'opening']
/** Keys that go with the charts of a study. */
const chartKeys = ['charts', 'figures', 'measured', 'names', 'styles']

/**
 * The study of a model or a study with other factors or metrics. Its messages point at the file that it will be saved in.
 * @param target a model, which starts from its defaults, or a study
 * @returns undefined if the options only set values, and these make another study of a saved one
 * @throws {StudyError} that points at the option, or at the original study
 */
export async function variedStudy(
  target: string,
  request: SweepRequest,
  read?: FilesRead,
): Promise<VariedStudy | undefined> {
  const { vary = {}, metrics } = request
  const factors = Object.keys(vary)
  const base = await baseOf(target, factors.length > 0, read)
  const { folder } = base
  const source = withRequest(base, request)
  const chartless = { ...omit(source.content as Content, [...originalKeys, ...chartKeys]), charts: [] }
  const header = headerOf(target, request, folder, studyText(chartless))
  const textOf = (content: Content): string => header + withoutEnv(studyText(content))

  // With the options that made it, or with more levels or replications, a saved study goes on in its own folder.
  const savedName = nameInPlace(target, request.out)
  const goesOn = savedName !== undefined && isSavedIn(dirname(target), textOf(chartless), 'extent')
  if (!goesOn && factors.length === 0 && metrics === undefined) return undefined
  const suffix = (factors.length > 0 ? ['by', ...factors] : (metrics ?? [])).join('-').replaceAll(/[^\w-]+/g, '-')
  const name = goesOn ? savedName : `${base.name}-${suffix.slice(0, 80)}`

  const { resolved, content, automatic } = await withCharts({ ...base, name, source }, chartless, metrics)
  const toSave = { name, folder, text: textOf(content) }
  const out = goesOn ? dirname(target) : folderToSave(toSave, request)
  const study = await withSource(resolved, new StudyText(join(out, savedStudyName), toSave.text))
  const reuse = request.fresh === true ? [] : siblingsOf(toSave, out)
  if (automatic === undefined) return { ...study, out, reuse, toSave }
  const textWithCharts = (ids: readonly string[]): string =>
    textOf({ ...chartless, charts: automatic.filter(({ id }) => ids.includes(id)) })
  return { ...study, out, reuse, toSave, textWithCharts }
}

interface ChartedStudy {
  /** Has the design points of `content`, and perhaps not yet its charts. */
  readonly resolved: ResolvedStudy
  readonly content: Content
  /** The charts of `content`, unless they are those of the original study. */
  readonly automatic?: readonly { readonly id: string }[]
}

/**
 * Reads a study, and decides on its charts: it keeps its own if they still fit, and else gets one for each metric.
 * @param metrics those that the user has named
 */
async function withCharts(
  opened: OpenedStudy,
  chartless: Content,
  metrics: SweepRequest['metrics'],
): Promise<ChartedStudy> {
  const { source } = opened
  const original = omit(source.content as Content, originalKeys)
  const originalSource = changedSource(source, { content: original })
  const mayKeepCharts = metrics === undefined && Array.isArray(original['charts'])
  const isShapedByCharts = chartsShapeModel(new Place(originalSource))
  if (mayKeepCharts && isShapedByCharts) {
    const shaped = await resolveStudy({ ...opened, source: originalSource }).catch(() => undefined)
    if (shaped !== undefined) return { resolved: shaped, content: original }
  }
  const resolved = await resolveStudy({ ...opened, source: changedSource(source, { content: chartless }) })
  if (mayKeepCharts && !isShapedByCharts && (await withSource(resolved, originalSource).then(Boolean, () => false)))
    return { resolved, content: original }
  const { description, mainMetrics } = resolved
  const plain = plainStudyOf(resolved)
  const overTime = plain && hasScenario(plain) ? chartsOverTime(description, metrics, mainMetrics) : []
  const charts = [...chartsOf(description, metrics ?? drawnIn(original, description) ?? mainMetrics), ...overTime]
  return { resolved, content: { ...chartless, charts }, automatic: charts }
}

/** The comment at the top of a saved study: the command that made it, and how to change it. */
function headerOf(target: string, { vary = {}, set, metrics }: SweepRequest, folder: string, text: string): string {
  const options = [
    ...Object.entries(vary).flatMap(([factor, levels]) => ['--vary', `${factor}=${levels}`]),
    ...settingWords(set),
    ...(metrics === undefined ? [] : ['--metric', ...metrics]),
  ]
  const command = commandLine(['meanwhile', 'sweep', target, ...options]).replaceAll(/[\r\n]+/g, ' ')
  const place = folder === '.' ? 'the folder where that ran' : `the folder of ${basename(target)}`
  const envAdvice = withoutEnv(text) === text ? '' : ', and put back the values under "env"'
  return `# The study of: ${command}\n# To change it, copy it into ${place}${envAdvice}.\n`
}

/** The latency and the throughput among the main metrics against time; or else the metrics that the user has named. */
function chartsOverTime(
  study: StudyDescription,
  named: readonly string[] | undefined,
  main: readonly string[],
): { id: string }[] {
  const isSingle = (name: string): boolean =>
    study.metrics.some((metric) => metric.name === name && metric.by === undefined)
  const requestMetrics = main
    .filter((name) => /(?:^|\.)meanLatency$/.test(name))
    .flatMap((name) => [name, name.replace(/meanLatency$/, 'throughput')].filter(isSingle))
  const metrics = named?.filter(isSingle) ?? (requestMetrics.length > 0 ? requestMetrics : main.slice(0, 2))
  return metrics.map((y) => ({ id: `${idOf(y)}-over-time`, ...completedChart(study, { kind: 'timeseries', y: [y] }) }))
}

const idOf = (metric: string): string => metric.replaceAll(/[^\w.-]+/g, '-')

/** The metrics of a study that its original charts have on their y axes; undefined if there are none. */
function drawnIn({ charts }: Content, { metrics }: StudyDescription): string[] | undefined {
  const drawn = [charts].flat().flatMap((chart) => (isMap(chart) ? chart['y'] : []))
  const names = metrics.map(({ name }) => name).filter((name) => drawn.includes(name))
  return names.length > 0 ? names : undefined
}

/** One chart for each metric; none if nothing varies. */
export function chartsOf(study: StudyDescription, metrics: readonly string[]): { id: string }[] {
  const charts = metrics.map((y) => ({ id: idOf(y), ...completedChart(study, { y: [y] }) }))
  return charts.filter(({ x }) => x !== '')
}

interface Base extends OpenedStudy {
  /** Where its paths start. */
  readonly folder: string
}

/** @param prefersModel what is meant by a name that both a bundled model and its study have */
async function baseOf(target: string, prefersModel: boolean, read: FilesRead): Promise<Base> {
  if (prefersModel && (await isModel(target))) {
    const { model } = await registerModel(target, '.', read)
    return { ...openModel(target, model.title, read), name: model.name, folder: '.' }
  }
  const opened = await openStudy(target, read)
  // A bundled study names no files, so paths among the options are the only ones.
  if (opened.isBundled === true) return { ...opened, library: onDisk('.', read), folder: '.' }
  return { ...opened, folder: relative('.', folderOfStudy(opened.source.file)) || '.' }
}

/** Whether a name or a path stands for a model, and not for a study. */
export async function isModel(target: string): Promise<boolean> {
  if (isBundled(target) || projectModels().has(target)) return true
  if (!isModule(target) || !existsSync(target)) return false
  // A file that cannot be loaded is reported by whoever loads it next.
  return await registerModel(target).then(Boolean, (error) => !(error instanceof NotAModel))
}

/** The study with the options in place of its values. */
function withRequest({ source: written, folder }: Base, { vary = {}, set, metrics }: SweepRequest): StudySource {
  const [chosen, fixed] = chosenVariant(written, set)
  const { variant: variantLevels, ...factors } = vary
  const variesVariants = variantLevels !== undefined && hasVariants(chosen)
  const withMovedPaths = (text: string): string => text.replaceAll(codeFile, (path) => pathFrom(folder, path))
  const fromFolder = (values: Settings): Settings =>
    Object.fromEntries(Object.entries(values).map(([name, text]) => [name, withMovedPaths(text)]))
  const narrowed = changedSource(variesVariants ? withVariants(chosen, variantLevels) : chosen, { variant: undefined })
  const levels = fromFolder(variesVariants ? factors : vary)
  const source = withFactors(narrowed, { vary: levels, set: fromFolder(fixed), metrics })
  const { derive, where } = source.content as Content
  if ([where, ...Object.values(isMap(derive) ? derive : {})].some((value) => typeof value === 'function'))
    throw new StudyError(
      `${source.file} has a function under "derive" or "where", which a saved study.yaml cannot hold. Write it as an expression, or change the levels in that file.`,
      source.file,
    )
  return source
}

/** A study with some of its variants. */
function withVariants(source: StudySource, levels: string): StudySource {
  const names = variantNames(source)
  const content = source.content as Record<string, Content>
  const variants = [names.includes(levels) ? levels : writtenLevels(levels)].flat().map((level) => {
    const name = String(level)
    if (names.includes(name)) return [name, content['variants']![name]]
    throw new StudyError(
      `--vary variant=${levels}: ${source.file} has no variant "${name}".${choices(name, names)}`,
      source.file,
    )
  })
  return changedSource(source, { content: { ...content, variants: Object.fromEntries(variants) } })
}

/** The path of a policy or other code. Like the paths of data under `--set`, all others start at the study. */
const codeFile = /[^\s,()[\]{}"']*\.[cm]?[jt]s\b/g

/** The path of a file of the current folder from another folder. Any other text stays as it is. */
export function pathFrom(folder: string, path: string): string {
  if (folder === '.' || isAbsolute(path) || !existsSync(path)) return path
  const moved = relative(folder, path).replaceAll('\\', '/')
  return moved.startsWith('.') || isAbsolute(moved) ? moved : `./${moved}`
}
