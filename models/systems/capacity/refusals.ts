import type { Remark } from '../../contract/metrics/remarks.ts'
import { type Findings, overloadedBy } from './bottleneck.ts'
import { enoughSeen } from './enough-seen.ts'
import { ownValues } from '../parts/system-parts.ts'
import { tellEnough } from './tell-overload.ts'

/** Fraction of rejected jobs, and of failed client requests, above which a warning is given. */
const many = 0.05
/** Utilisation above which a part rejects jobs because it is too small, and not because of bursts. */
const full = 0.9

/** Warnings about full parts that reject enough jobs for clients to notice, if only the run shows it. */
export function partsThatRefuse(findings: Findings): Remark[] {
  const { graph, p, responses, limiting } = findings
  const parts = [...graph.values()]
  const fails = (name: string): boolean =>
    ['success', 'taskSuccess'].some((metric) => (responses[`${name}.${metric}`] ?? 1) < 1 - many)
  if (!parts.some(({ name, kind }) => kind.isCalled === false && fails(name))) return []
  const known = new Set(findings.known.map(({ part }) => part))
  return parts.flatMap((node): Remark[] => {
    const {
      name,
      kind,
      flow: { places, isLimited = false },
    } = node
    const arrivalRate = responses[`${name}.calls`] ?? 0
    const refused = refusedBy(name, findings) / arrivalRate
    const of = (metric: string): number => responses[`${name}.${metric}`] ?? NaN
    const told = refused > many ? kind.tellRejections?.(name, ownValues(node, p), of) : undefined
    if (told !== undefined) return [{ kind: 'overloaded', subject: name, text: told, causes: [name] }]
    if (places === undefined || !isLimited || !(refused > many)) return []
    const causes = limiting(name)
    if (causes.some((part) => known.has(part) || !((responses[`${part}.utilisation`] ?? 0) >= full))) return []
    const enough = causes.flatMap((part) => enoughSeen(part, findings, 1 - refused))
    const text = `${overloadedBy(name, causes)}: it rejects ${Math.round(100 * refused)} % of ${Number(arrivalRate.toPrecision(3))}/s. ${tellEnough(enough, p)}`
    return [{ kind: 'overloaded', subject: name, text, causes }]
  })
}

/** Lower bound on the jobs that a part rejects itself, 1/s: its failures may include those of downstream parts. */
function refusedBy(name: string, { graph, responses }: Findings): number {
  const rateOf = (part: string, metric: 'refused' | 'failed'): number | undefined => {
    const share = responses[`${part}.${metric}`]
    return share == null ? undefined : share * (responses[`${part}.calls`] ?? 0)
  }
  const failedBehind = (part: string): number => graph.get(part)!.calls.reduce((sum, { to }) => sum + failedBy(to), 0)
  const failedBy = (part: string): number => {
    const { isLimited = false, passes = 1 } = graph.get(part)!.flow
    const refused = rateOf(part, 'refused') ?? (isLimited || passes < 1 ? Infinity : 0)
    return rateOf(part, 'failed') ?? refused + failedBehind(part)
  }
  return rateOf(name, 'refused') ?? (rateOf(name, 'failed') ?? 0) - failedBehind(name)
}
