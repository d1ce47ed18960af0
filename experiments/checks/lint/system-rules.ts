import type { Overload } from '../../../models/framework/model/load.ts'
import { resolvedPoint } from '../../../models/framework/model/resolve.ts'
import { flowsOf } from '../../../models/framework/systems/capacity/flow.ts'
import { traffic } from '../../../models/framework/systems/capacity/traffic.ts'
import { pathOf as pathOfParameter } from '../../study/factors/stated-values.ts'
import { describeOverload } from '../../../models/framework/systems/capacity/tell-overload.ts'
import type { PlainValue } from '../../../models/framework/parameters/parameter.ts'
import type { SingleRunStudy } from '../../study/run-settings/single-run.ts'
import { describeLinkLoad, overloadedLinks } from '../../../models/framework/systems/capacity/link-loads.ts'
import { pointId } from '../../study/design/run-id.ts'
import type { Study } from '../../study/study.ts'
import { pointText, type LintRule, type StudyResults } from './rule.ts'
import { percent } from '../../../models/framework/values/numbers.ts'
import { keyOf } from '../../../models/parts/setting-of.ts'

type Found = Overload & { readonly point: Readonly<Record<string, PlainValue>> }

/** An overload that ends belongs to the scenario that a terminating run covers. */
const isUnexpectedIn =
  ({ description }: Pick<Study, 'description'>) =>
  ({ until }: Overload): boolean =>
    description.terminating !== true || until === undefined

/** Relative distance from which a measured arrival rate replaces the predicted rate. */
const notableDistance = 0.05

/** A lasting overload with the arrival rate of the runs: rejections and bottlenecks upstream lower it, and retries raise it. */
function asMeasured(overload: Found, results: StudyResults | undefined): Found {
  const { part, point, comes, does, from, until, lasts, isClosed, isHidden, sheds } = overload
  if ((from ?? until ?? lasts ?? isClosed ?? isHidden ?? sheds) !== undefined) return overload
  const id = pointId(point, results?.description.added)
  const row = results?.summary.find(
    (one) => one.point === id && one.metric === `${part}.calls` && one.method !== 'theory',
  )
  const measured = row?.estimate ?? NaN
  return measured > does && Math.abs(measured / comes - 1) > notableDistance
    ? { ...overload, comes: measured }
    : overload
}

/** Reports overloaded parts of a system: first those that the model predicts, then those seen only in the runs. */
export const overloadedPart: LintRule = {
  code: 'overloaded-part',
  severity: 'warning',
  why: 'An overloaded part rejects requests, or its queue grows and makes the results depend on the length of the run.',
  find({ study, results }, report) {
    const { horizon } = study.description
    if (study.rules.stated.terminating) return
    const predicted = study.points.flatMap((point) =>
      (study.model.overloads?.(resolvedPoint(study.model, point), horizon) ?? []).map((one): Found => ({
        point,
        ...one,
      })),
    )
    // The runs say how much of its load a part sheds.
    const found = predicted.filter(({ sheds }) => !(sheds && results?.overloaded))
    const known = Map.groupBy(found, ({ part }) => part)
    for (const [part, points] of Map.groupBy(found.filter(isUnexpectedIn(study)), (one) => one.part)) {
      // `enough` is the size that the part would need.
      const worst = points.reduce((a, b) => (b.enough > a.enough ? b : a))
      const where = {
        points: ` at ${points.length} of ${study.points.length} design points`,
        worst: ` at ${pointText(study, worst.point)}`,
      }
      report(
        pathOf(study, part),
        describeOverload(asMeasured(worst, results), worst.point, study.points.length === 1 ? undefined : where),
      )
    }
    const links = (study.model.system?.network ? study.points : []).flatMap((point) => {
      const p = resolvedPoint(study.model, point)
      return overloadedLinks(flowsOf(study.model, p), p).map((link) => ({ point, ...link }))
    })
    const knownLinks = Map.groupBy(links, ({ name }) => name)
    for (const points of knownLinks.values()) {
      const worst = points.reduce((a, b) => (b.load > a.load ? b : a))
      const where = ` at ${points.length} of ${study.points.length} design points, most at ${pointText(study, worst.point)}`
      report(['fix'], describeLinkLoad(worst, study.points.length === 1 ? '' : where))
    }
    for (const { part, points, text, causes } of results?.overloaded ?? []) {
      if (causes.every((cause) => known.has(cause) || knownLinks.has(cause))) continue
      report(pathOf(study, part), `${text} (Seen at ${points} of ${study.points.length} design points.)`)
    }
  },
}

/** A CPU limit of so many cores, with a usage below this, was probably meant in millicores. */
const suspectCpu = { cores: 10, usage: 0.005 }

export const cpuUnit: LintRule = {
  code: 'cpu-unit',
  severity: 'warning',
  why: 'A CPU limit without a unit is in cores, a thousand times as much as in millicores.',
  find({ study }, report) {
    const { model, points } = study
    const isLarge = (name: string): boolean =>
      name.endsWith('.cpu') && points.every((point) => Number(point[name]) >= suspectCpu.cores)
    if (model.system === undefined || !Object.keys(model.parameters).some(isLarge)) return
    const usages = points.flatMap((point) => {
      const p = resolvedPoint(study.model, point)
      return traffic(flowsOf(model, p), p)().flatMap(({ part, wanted, copies, limits }) => {
        const cpu = limits.find(({ parameter }) => parameter === 'cpu')
        if (cpu === undefined) return []
        const { inherits = '' } = model.parameters[keyOf(part, 'station.cpu')]!
        return {
          name: point[inherits] === cpu.size ? inherits : keyOf(part, 'station.cpu'),
          size: cpu.size,
          usage: (wanted * cpu.time) / copies / cpu.size,
        }
      })
    })
    for (const [name, all] of Map.groupBy(usages, (one) => one.name)) {
      const { size, usage } = all.reduce((a, b) => (b.usage > a.usage ? b : a))
      if (isLarge(name) && usage > 0 && usage < suspectCpu.usage)
        report(
          pathOfParameter(study, name),
          `${name} is ${size} cores, of which the load uses ${percent(usage, 2)}. For millicores, write ${size}m.`,
        )
    }
  },
}

type Setting = Pick<SingleRunStudy, 'model' | 'values' | 'description' | 'accepted'>

/** Warnings about the parts that are predicted to be overloaded in a single run; none if its study accepts the rule. */
export function overloadsInRun({ model, values, description, accepted = [] }: Setting, withShedding = true): string[] {
  if (model.overloads === undefined || accepted.includes(overloadedPart.code)) return []
  const resolved = resolvedPoint(model, values)
  return model
    .overloads(resolved, description.horizon)
    .filter(isUnexpectedIn({ description }))
    .filter(({ sheds }) => withShedding || !sheds)
    .map((one) => describeOverload(one, values))
}

/** Where a study says something of a part. */
function pathOf({ content }: Study, part: string): string[] {
  return content.system?.[part] === undefined ? [] : ['system', part]
}
