import type { ChartSpec } from '../../../../analysis/chart/chart-spec.ts'
import { chartMetrics, yNames } from '../../../../analysis/chart/check-chart.ts'
import { resolveParameters } from '../../../../models/framework/model/resolve.ts'
import type { PlainValue } from '../../../../models/framework/parameters/parameter.ts'
import { policyPathsIn } from '../../../../models/framework/model/policy/policy.ts'
import { mainMetrics, mainParameters } from '../setting/opening.ts'
import { pathOfLevel } from '../setting/policies.ts'
import type { Setting } from '../setting/setting.ts'
import type { Asked, OwnSweep, Varied } from './asked.ts'
import { levelsText, suggestedLevels, withLevel } from './levels.ts'
import type { Swept } from './published.ts'
import { hasKey } from '../../../../analysis/chart/by-key.ts'

/** About how many levels to suggest: for the x axis, and for the parameter that tells curves apart. */
export const many = 7
export const few = 3

/** Whether a model takes a level together with the other values of a setting. */
function canRun({ model, points }: Setting['study'], name: string, level: PlainValue): boolean {
  try {
    resolveParameters(model, { ...points[0], [name]: level })
    return true
  } catch {
    return false
  }
}

/**
 * Suggests values over which to sweep a parameter: those of the study, or else some around its present value.
 * The present value is included, and values that the model rejects are left out.
 */
export function suggested(setting: Setting, published: Swept | undefined, name: string, count: number): Varied {
  const { study, content } = setting
  const parameter = study.model.parameters[name]!
  const value = pathOfLevel(content, study.model, name, study.points[0]![name]!)
  const ofPublished = published?.study.description.factors.find((factor) => factor.name === name)?.levels
  // A sampled design has a level for each of its points.
  const declared = ofPublished ?? (content['design'] === undefined ? setting.levels[name] : undefined)
  const levels = declared ? withLevel(declared, value) : suggestedLevels(parameter, value, count)
  return {
    name,
    levels: levelsText(
      parameter,
      levels.filter((level) => policyPathsIn(level).length > 0 || canRun(study, name, level)),
    ),
  }
}

/** What the fields begin with: the axes of the chart that is shown, or the first factor and metric that there are. */
export function firstSweep(setting: Setting, published: Swept | undefined, chart: ChartSpec | undefined): OwnSweep {
  const { content, study } = setting
  const { parameters } = study.model
  const isParameter = (name: string | undefined): boolean => name !== undefined && Object.hasOwn(parameters, name)
  const names = mainParameters(content, study.model)
  const numeric = names.find((name) => typeof study.points[0]![name] === 'number')
  const x = [chart?.x, numeric, ...names].find(isParameter)
  const metrics = study.description.metrics.map(({ name }) => name)
  const shown = chart === undefined ? [] : [...chartMetrics(chart), ...yNames(chart)]
  const main = mainMetrics(content, study.model)
  // Unless the study asks for it, the success rate gives way to the latency, whose chart shows the failures too.
  const isAsked = (content.lesson ?? content.charts ?? content.measure) !== undefined
  const latency = isAsked ? [] : main.slice(0, 1).map((name) => name.replace(/\.success$/, '.meanLatency'))
  const metric = [...shown, ...latency, ...main, ...metrics].find((name) => metrics.includes(name))!
  return {
    x: chart?.kind === 'timeseries' || x === undefined ? undefined : suggested(setting, published, x, many),
    metric,
  }
}

/**
 * The sweep that draws the present setting over a published chart. One curve is enough if x is a parameter or time; a
 * heat map, a table, a chart over a metric or one of variants needs the whole study.
 */
export function sweepOver(setting: Setting, published: Swept, chart: ChartSpec): Asked {
  const sweep = firstSweep(setting, published, chart)
  const isOneCurve =
    chart.kind === 'timeseries' || (!['heatmap', 'table'].includes(chart.kind) && sweep.x?.name === chart.x)
  if (!isOneCurve || published.variant !== undefined || hasKey(published.findings.description, chart))
    return { sweep: 'study', chart: chart.id }
  return { sweep, ...(chart.xScale === 'log' && { logX: true }), ...(chart.yScale === 'log' && { logY: true }) }
}
