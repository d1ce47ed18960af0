/** Writes the study that a `sweep` with `--vary` or `--metric` stands for. It is then swept like any other. */
import { existsSync } from 'node:fs'
import { basename, isAbsolute, join, relative } from 'node:path'
import { commandLine, type Settings, settingWords } from '../../../analysis/command-line.ts'
import type { ChartSpec, StudyDescription } from '../../../analysis/record.ts'
import { isBundled } from '../../../models/framework/catalogue/registry.ts'
import type { FilesRead } from '../../inputs/user-model/compile.ts'
import { NotAModel, projectModels, registerModel } from '../../inputs/user-model/register-model.ts'
import { completedChart } from '../charts/automatic.ts'
import { writtenLevels } from '../factors/written-levels.ts'
import { hasScenario } from '../run-settings/default-windows.ts'
import { changedSource, choices, isMap, Place } from '../text/place.ts'
import { StudyError } from '../text/study-error.ts'
import { withoutEnv } from '../text/shared-text.ts'
import { studyText } from '../text/study-text.ts'
import { type StudySource, StudyText } from '../text/text.ts'
import { withFactors } from '../text/with-settings.ts'
import { chosenVariant, hasVariants, variantNames } from '../variants/overlay.ts'
import { onDisk } from './library.ts'
import { openModel, openStudy } from './load-study.ts'
import { isModule } from './module.ts'
import { folderOfStudy, savedStudyName, type StudyToSave } from './saved-study.ts'
import { omit } from '../../../models/framework/values/maps.ts'
import { type OpenedStudy, resolveStudy } from '../resolve.ts'
import { asResolved, plainStudyOf, type ResolvedStudy } from '../resolved.ts'
import { mainMetricsOf } from '../main-metrics.ts'
import { checkShown, type Study } from '../study.ts'
import { checkShape } from '../schema/check-shape.ts'
import { inputReader } from '../input-reader.ts'
import { withFiles } from '../../../models/framework/parameters/data/input-texts.ts'

type Content = Readonly<Record<string, unknown>>

/** What the options of a sweep change. */
export interface Variation {
  /** The levels of each factor, as they were typed. */
  readonly vary: Settings
  readonly set: Settings
  readonly metrics: readonly string[] | undefined
}

export interface VariedStudy extends StudyToSave {
  /** Present if its charts are automatic: the text of the study with only the charts of these ids. */
  readonly withCharts?: (ids: readonly string[]) => string
  /** The study as it is once it is saved in a results folder, under a name. Messages then point at the saved file. */
  resolveIn(results: string, name: string): Promise<ResolvedStudy>
}

/** Keys that hold only for the original design points. */
const ofOriginal = ['claims', 'lesson', 'opening']
/** Keys that go with the charts of a study. */
const ofCharts = ['charts', 'figures', 'measured', 'names', 'styles']

/**
 * The study of a model or a study with other factors or metrics. A study keeps its charts if they still fit.
 * @param given a model, which starts from its defaults, or a study
 * @throws {StudyError} that points at the option, or at the original study
 */
export async function variedStudy(given: string, variation: Variation, read?: FilesRead): Promise<VariedStudy> {
  const { vary, metrics } = variation
  const base = await baseOf(given, Object.keys(vary).length > 0, read)
  const words = Object.keys(vary).length > 0 ? ['by', ...Object.keys(vary)] : (metrics ?? [])
  const suffix = words.join('-').replaceAll(/[^\w-]+/g, '-')
  const name = `${base.name}-${suffix.slice(0, 80)}`
  const source = changed(base, variation)
  const resolveContent = (content: Content): Promise<ResolvedStudy> =>
    resolveStudy({ ...base, name, source: changedSource(source, { content }) })
  const withOwnCharts = omit(source.content as Content, ofOriginal)
  const withoutCharts = { ...omit(withOwnCharts, ofCharts), charts: [] }
  const header = headerOf(given, variation, base.folder, studyText(withoutCharts))
  const textOf = (content: Content): string => header + withoutEnv(studyText(content))

  /** @param checked the study without its charts, if they cannot change its runs */
  const toSave = (content: Content, checked?: Study): VariedStudy => {
    const text = textOf(content)
    const resolveIn = async (results: string, savedName: string): Promise<ResolvedStudy> => {
      const saved = new StudyText(join(results, savedStudyName), text)
      if (checked?.name === savedName) return asResolved(withChartsOf(saved, checked))
      return await resolveStudy({ name: savedName, source: saved, library: onDisk(base.folder, read) })
    }
    return { name, text, folder: base.folder, resolveIn }
  }

  const mayKeepCharts = metrics === undefined && Array.isArray(withOwnCharts['charts'])
  if (mayKeepCharts && (await resolveContent(withOwnCharts).then(Boolean, () => false))) return toSave(withOwnCharts)
  const resolved = await resolveContent(withoutCharts)
  const { description } = resolved
  const plain = plainStudyOf(resolved)
  const main = mainMetricsOf(description)
  const overTime = plain && hasScenario(plain) ? chartsOverTime(description, metrics, main) : []
  const charts = [...chartsOf(description, metrics ?? drawnIn(withOwnCharts, description) ?? main), ...overTime]
  // A chart over time adds runs, and a chart of a system may add metrics by class.
  const isFinal = base.isModel && overTime.length === 0 && plain?.model.system === undefined
  return {
    ...toSave({ ...withoutCharts, charts }, isFinal ? plain : undefined),
    withCharts: (ids) => textOf({ ...withoutCharts, charts: charts.filter(({ id }) => ids.includes(id)) }),
  }
}

/** The comment at the top of a saved study: the command that made it, and how to change it. */
function headerOf(given: string, { vary, set, metrics }: Variation, folder: string, text: string): string {
  const options = [
    ...Object.entries(vary).flatMap(([factor, levels]) => ['--vary', `${factor}=${levels}`]),
    ...settingWords(set),
    ...(metrics === undefined ? [] : ['--metric', ...metrics]),
  ]
  const command = commandLine(['meanwhile', 'sweep', given, ...options]).replaceAll(/[\r\n]+/g, ' ')
  const place = folder === '.' ? 'the folder where that ran' : `the folder of ${basename(given)}`
  const ofEnv = withoutEnv(text) === text ? '' : ', and put back the values under "env"'
  return `# The study of: ${command}\n# To change it, copy it into ${place}${ofEnv}.\n`
}

/** A checked study with a new source, which differs from its own only in the charts. */
function withChartsOf(source: StudySource, study: Study): Study {
  const root = new Place(source)
  const content = checkShape(root)
  const description = { ...study.description, charts: content.charts as ChartSpec[] }
  const charted = { ...study, file: source.file, source, content, description }
  withFiles(inputReader(study.readText, content.logs), () => checkShown(root, charted, [charted]))
  return charted
}

/** The latency and the throughput among the main metrics against time; or else the metrics that the user has named. */
function chartsOverTime(
  study: StudyDescription,
  named: readonly string[] | undefined,
  main: readonly string[],
): { id: string }[] {
  const isSingle = (name: string): boolean => study.metrics.some((one) => one.name === name && one.by === undefined)
  const ofRequests = main
    .filter((name) => /(?:^|\.)meanLatency$/.test(name))
    .flatMap((name) => [name, name.replace(/meanLatency$/, 'throughput')].filter(isSingle))
  const metrics = named?.filter(isSingle) ?? (ofRequests.length > 0 ? ofRequests : main.slice(0, 2))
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
  readonly isModel?: boolean
}

/** @param prefersModel what is meant by a name that both a bundled model and its study have */
async function baseOf(given: string, prefersModel: boolean, read: FilesRead): Promise<Base> {
  if (prefersModel && (await isModel(given))) {
    const { model } = await registerModel(given, '.', read)
    return { ...openModel(given, model.title, read), name: model.name, folder: '.', isModel: true }
  }
  const opened = await openStudy(given, read)
  // A bundled study names no files, so paths among the options are the only ones.
  if (opened.isBundled === true) return { ...opened, library: onDisk('.', read), folder: '.' }
  return { ...opened, folder: relative('.', folderOfStudy(opened.source.file)) || '.' }
}

/** Whether a name or a path stands for a model, and not for a study. */
export async function isModel(given: string): Promise<boolean> {
  if (isBundled(given) || projectModels().has(given)) return true
  if (!isModule(given) || !existsSync(given)) return false
  // A file that cannot be loaded is reported by whoever loads it next.
  return await registerModel(given).then(Boolean, (error) => !(error instanceof NotAModel))
}

/** The study with the options in place of its own values. */
function changed({ source: written, folder }: Base, { vary, set, metrics }: Variation): StudySource {
  const [chosen, fixed] = chosenVariant(written, set)
  const { variant: wanted, ...factors } = vary
  const isOfVariants = wanted !== undefined && hasVariants(chosen)
  const fromBase = (path: string): string => pathFrom(folder, path)
  const fromFolder = (values: Settings): Settings =>
    Object.fromEntries(Object.entries(values).map(([name, text]) => [name, text.replaceAll(codeFile, fromBase)]))
  const source = withFactors(
    changedSource(isOfVariants ? withVariants(chosen, wanted) : chosen, { variant: undefined }),
    {
      vary: fromFolder(isOfVariants ? factors : vary),
      set: fromFolder(fixed),
      metrics,
    },
  )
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
