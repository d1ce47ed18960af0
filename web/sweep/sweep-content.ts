import type { ChartSpec } from '../../analysis/chart/chart-spec.ts'
import type { PlainValue } from '../../models/contract/parameters/parameter.ts'
import type { Content } from '../catalogue.ts'
import { asWritten, oneSetting, overTime } from '../setting/contents.ts'
import type { Setting } from '../setting/setting.ts'
import { parameterLabel } from '../words.ts'
import type { Asked, OwnSweep, Varied } from './asked.ts'
import { readLevels, writtenLevels } from './levels.ts'

/** Design points of a sweep on the page, at most: a link starts it without asking. */
const mostPoints = 500

const without = (fix: Content['fix'], names: readonly string[]): Record<string, PlainValue> =>
  Object.fromEntries(Object.entries(fix ?? {}).filter(([name]) => !names.includes(name)))

/** @throws for a parameter that the model does not have, and for levels that it does not take */
export function levelsOf({ study: { model } }: Setting, { name, levels }: Varied): readonly PlainValue[] {
  if (!Object.hasOwn(model.parameters, name)) throw new Error(`There is no parameter "${name}" to sweep`)
  return readLevels(model.parameters[name]!, parameterLabel(model, name), levels)
}

function ownContent(setting: Setting, { x, by, metric }: OwnSweep): Content {
  const varied = [x, by].filter((one) => one !== undefined)
  const levels = varied.map((one) => levelsOf(setting, one))
  const points = levels.reduce((product, { length }) => product * length, 1)
  if (points > mostPoints)
    throw new Error(
      `These are ${points} points; the page runs at most ${mostPoints}. Use fewer levels, or meanwhile sweep`,
    )
  const hasCategories = levels[0]?.some((level) => !Number.isFinite(level))
  const kind = x === undefined ? 'timeseries' : hasCategories ? 'scatter' : 'line'
  const vary = Object.fromEntries(varied.map((one) => [one.name, writtenLevels(one.levels)]))
  // What the study derives follows the factors, unless it is one of them.
  const chosen = without(setting.content.fix, Object.keys(setting.derived ?? {}))
  const derive = without(setting.content['derive'] as Content['fix'], Object.keys(vary))
  const { fix, run, ...subject } = oneSetting({ ...setting.content, fix: chosen, derive })
  return {
    ...subject,
    fix: without(fix, Object.keys(vary)),
    ...(varied.length > 0 && { vary }),
    run: { ...run, ...(x === undefined && { series: overTime }) },
    measure: [metric],
    charts: [{ id: 'chart', kind, x: x?.name ?? 'time', y: metric, ...(by && { by: by.name }) }],
  }
}

/**
 * The study that sweeps a setting. In that of the study file, what is varied or derived stays so.
 * @throws for levels that cannot be read, or too many
 */
export function sweepContent(setting: Setting, sweep: NonNullable<Asked['sweep']>): Content {
  return sweep === 'study' ? asWritten(setting.content) : ownContent(setting, sweep)
}

/** The keys of a chart that give it the scales that are asked for. */
export function scalesOf({ logX, logY }: Asked): Pick<ChartSpec, 'xScale' | 'yScale'> {
  return {
    ...(logX !== undefined && { xScale: logX ? 'log' : 'linear' }),
    ...(logY !== undefined && { yScale: logY ? 'log' : 'linear' }),
  }
}
