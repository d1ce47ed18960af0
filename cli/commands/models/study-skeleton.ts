import { readFileSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { stringify } from 'yaml'
import { registerModel } from '../../../experiments/inputs/user-model/register-model.ts'
import { bundledStudies, findStudy } from '../../../experiments/study/files/bundled.ts'
import { openModel } from '../../../experiments/study/files/load-study.ts'
import { chartsOf, isModel, pathFrom } from '../../../experiments/study/files/varied-study.ts'
import { changedSource } from '../../../experiments/study/text/place.ts'
import type { Model, Parameter, PlainValue } from '../../../models/framework/model/definition.ts'
import { idleSettings } from '../../../models/framework/model/idle.ts'
import { resolveParameters } from '../../../models/framework/model/resolve.ts'
import { caught } from '../../../models/framework/values/value-problem.ts'
import type { SkeletonFile } from './skeleton.ts'
import type { ParameterValues } from '../../../models/framework/parameters/parameter.ts'
import { toDigits } from '../../../models/framework/values/numbers.ts'
import { resolveStudy } from '../../../experiments/study/resolve.ts'

type Factors = Readonly<Record<string, readonly PlainValue[]>>

/** A first question about each main model. */
const firstFactors: Readonly<Record<string, Factors>> = {
  'threads/thread-pool': { threads: [1, 2, 4, 8, 16], cores: [1, 2] },
  'servers/organisation': { arrivalRate: ['10/s', '20/s', '30/s', '40/s'], organisation: ['iterative', 'pool'] },
  'rpc/retries': { timeout: ['20ms', '50ms', '100ms', '200ms'], attempts: [1, 2, 3] },
  'p2p/chord': { nodes: [64, 256, 1024, 4096] },
  'p2p/bittorrent': { leechers: [10, 20, 40], pieceSelection: ['rarest', 'random'] },
}

/** The number of charts of a new study. */
const chartCount = 3

/** Fewer give intervals so wide that `lint` objects. */
const fewestReplications = 5

/**
 * A study to edit: a short one for a model, or a copy of a bundled study.
 * @param name of the file; without `from`, also what it starts from, and then a bundled study goes before its model
 */
export async function studySkeleton(name: string, from: string | undefined): Promise<SkeletonFile> {
  const stem = (from === undefined ? basename(name) : name).replace(/\.(ya?ml|m?[jt]s)$/, '')
  const path = `${stem}.yaml`
  const source = from ?? name
  const isBundledStudy = bundledStudies().some((study) => study.name === source)
  if ((from !== undefined || !isBundledStudy) && (await isModel(source)))
    return { path, text: await studyOfModel(source, dirname(path)) }
  if (from === undefined && !source.includes('/'))
    throw new Error(`Say what "${name}" starts from: a model or a bundled study, such as --from threads/thread-pool.`)
  const { file } = findStudy(source)
  if (!isBundledStudy) throw new Error(`${source} is a study of your own: copy the file.`)
  // The first line tells editors of a schema that is beside the bundled studies.
  return { path, text: readFileSync(file, 'utf8').replace(/^# yaml-language-server.*\n/, '') }
}

/** @param folder of the study, from which it names the file of a model */
async function studyOfModel(given: string, folder: string): Promise<string> {
  const { model } = await registerModel(given)
  const vary = firstFactors[model.name] ?? firstFactor(model)
  const opened = openModel(given)
  const content = { model: given, title: model.title, vary }
  const { description, mainMetrics } = await resolveStudy({
    ...opened,
    source: changedSource(opened.source, { content }),
  })
  const charts = chartsOf(description, mainMetrics.slice(0, chartCount))
  const factors = Object.entries(vary).map(([factor, levels]) => `\n  ${factor}: ${inOneLine(levels)}`)
  return `${stringify({ model: pathFrom(folder, given), title: model.title })}
# Parameters that differ from their defaults in all runs. "meanwhile describe" lists them with their units.
fix: {}

# Every combination of these levels is run. Ranges work too: 1..8, 10ms..50ms step 10ms, log 1..64 factor 2.
vary:${factors.join('') || ' {}'}

# The model chooses the length of the runs, unless you add warmUp and horizon.
run: { replications: ${Math.max(description.replications, fewestReplications)} }

# All metrics are saved, so "meanwhile chart" can draw others later.
charts:${charts.map((chart) => `\n  - ${inOneLine(chart)}`).join('') || ' []'}
`
}

const inOneLine = (value: object): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0 })
    .trim()
    .replaceAll(/(?<=\[) | (?=])/g, '')

/** The first parameter that has an effect at the defaults, with levels that the model accepts; nothing if there is none. */
function firstFactor(model: Model): Factors {
  for (const [name, parameter] of Object.entries(model.parameters)) {
    const points = nearbyLevels(parameter)
      .map((level) => caught(Error, () => resolveParameters(model, { [name]: level }).values))
      .filter((point): point is ParameterValues => !(point instanceof Error))
    const isIdle = idleSettings(model, points).some((idle) => idle.name === name)
    if (points.length > 1 && !isIdle) return { [name]: points.map((point) => written(parameter, point[name]!)) }
  }
  return {}
}

/** The default and its neighbours: more of a count, and less of a rate or a time, which seldom overloads a model. */
function nearbyLevels({ kind, choices, default: usual }: Parameter): readonly PlainValue[] {
  if (kind === 'choice') return choices
  if (typeof usual !== 'number' || !(usual > 0 && usual < Infinity)) return []
  if (kind === 'integer') return [usual, 2 * usual, 3 * usual]
  return [0.25, 0.5, 0.75, 1].map((share) => toDigits(share * usual, 12))
}

function written(parameter: Parameter, level: PlainValue): PlainValue {
  const text = parameter.format(level)
  return text === String(level) ? level : text
}
