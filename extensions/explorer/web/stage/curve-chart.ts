import { withoutUnused } from '../../../../experiments/study/factors/read-free-factors.ts'
import { explore } from '../runs/explore.ts'
import { studyOf } from '../runs/library.ts'
import { timeOf } from '../setting/contents.ts'
import { pathOfLevel, withoutOtherPolicies } from '../setting/policies.ts'
import type { Setting } from '../setting/setting.ts'

/**
 * The curve of a stage as SVG, as `meanwhile sweep` draws it: the mean of the runs over time.
 * @param metric the one to draw
 * @param baseline is drawn too, where it differs in one parameter
 * @throws when the runs fail, or the signal stopped them
 */
export async function curveChart(
  setting: Setting,
  metric: string,
  baseline?: Setting,
  signal: AbortSignal = new AbortController().signal,
): Promise<string> {
  const now = setting.study.points[0]!
  const before = baseline?.study.points[0] ?? now
  const differing = Object.keys(now).filter(
    (name) =>
      name in before &&
      now[name] !== before[name] &&
      !setting.study.model.parameters[name]!.isDerived &&
      !setting.free?.some((one) => one.name === name),
  )
  const factor = differing.length === 1 ? differing[0] : undefined
  const levelIn = ({ content, study }: Setting) =>
    pathOfLevel(content, study.model, factor!, study.points[0]![factor!]!)
  const curves = factor === undefined ? undefined : { factor, levels: [baseline!, setting].map(levelIn) }
  const content = withoutUnused(timeOf(setting.content, metric, curves), setting.free)
  const study = await studyOf(await withoutOtherPolicies(content, setting.study.model))
  const results = await explore(study, signal, ignore, ignore)
  return (await results.chart()).svg
}

const ignore = (): void => {}
