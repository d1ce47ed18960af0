import type { Censored } from '../../../engine/index.ts'
import { smallest } from '../../contract/values/extremes.ts'
import { censoredFraction, type Remark, stillWaits, waitsMatter } from '../../contract/metrics/remarks.ts'
import { type Findings, overloadedBy } from './bottleneck.ts'
import { type EnoughOf, enoughSeen } from './enough-seen.ts'
import { activeFaults } from '../parts/faults-of-system.ts'
import { tellEnough } from './tell-overload.ts'

const together = (a: Censored, b: Censored): Censored => ({
  statistic: a.statistic,
  waiting: a.waiting + b.waiting,
  observed: a.observed + b.observed,
  longest: Math.max(a.longest, b.longest),
})

/** The part whose name, with a dot, begins that of a statistic; empty if there is none. */
function partOf({ statistic }: Censored, graph: Findings['graph']): string {
  let dot = statistic.indexOf('.')
  while (dot >= 0 && !graph.has(statistic.slice(0, dot))) dot = statistic.indexOf('.', dot + 1)
  return statistic.slice(0, Math.max(0, dot))
}

/** Warnings about jobs still waiting at the end of a run: one per part, with its bottleneck and a sufficient size. */
export function partsWithWaits(findings: Findings): Remark[] {
  const { graph, p, censored, known, limiting } = findings
  const names = [...graph.keys()]
  const byPart = new Map(names.map((name): [string, Censored[]] => [name, []]))
  const others: Censored[] = []
  for (const one of censored) (byPart.get(partOf(one, graph)) ?? others).push(one)
  const none = { waiting: 0, observed: 0, longest: 0 }
  // In a closed loop the queue length is steady, so the means are not biased.
  const isClosed = (part: string): boolean => known.some((one) => one.part === part && one.isClosed === true)
  const waits = names.flatMap((name) => {
    // Copies wait as one.
    const all = byPart.get(name)!.reduce(together, { statistic: name, ...none })
    if (!waitsMatter(all)) return []
    const full = limiting(name)
    return all.waiting < all.observed && full.every(isClosed) ? [] : [{ name, all, full }]
  })
  const enoughOf = (part: string): readonly EnoughOf[] => {
    const before = known.find((one) => one.part === part)
    if (before !== undefined) return [before]
    const forIt = waits.filter(({ full }) => full.includes(part))
    // Scale up by the unserved jobs, at the part where their fraction is largest.
    const served = smallest(forIt.map(({ all }) => all.observed / (all.observed + all.waiting)))
    return enoughSeen(part, findings, served)
  }
  const ofParts = waits.map(({ name, all, full }): Remark => {
    const hidden = known.filter(({ part, isHidden = false }) => isHidden && !full.includes(part))
    const enough = [...full.flatMap(enoughOf), ...hidden]
    const advice = enough.length === 0 ? '' : ` ${tellEnough(enough, p)}`
    const text = `${overloadedBy(name, full)}: ${all.waiting} jobs are still waiting at the end of the run, the oldest for ${Number(all.longest.toPrecision(3))} s.${advice} Mean times leave these jobs out and are too low.`
    return { kind: 'censored', subject: name, text, causes: full }
  })
  const remarks = [...ofParts, ...others.filter(waitsMatter).map(stillWaits)]
  return remarks.length > 0 ? remarks : unanswered(findings)
}

/** Requests that a fault has swallowed wait in no queue. Without a time-out they do not fail either, so only their number shows them. */
function unanswered({ graph, p, responses, measured = Infinity }: Findings): Remark[] {
  if (activeFaults(p).faults.length === 0) return []
  return [...graph.keys()].flatMap((name): Remark[] => {
    const seen = (metric: string): number => responses[`${name}.${metric}`] || 0
    const [open, rate] = [seen('unfinished'), seen('throughput')]
    const seldomFails = !((responses[`${name}.success`] ?? 1) < 0.99)
    // By Little's law.
    const usual = rate * seen('meanLatency')
    if (!seldomFails || open <= 10 * (1 + usual) || open <= censoredFraction * (rate * measured || 0)) return []
    const text = `${open} requests of ${name} have no answer at the end of the run. Success and latency leave them out: a time-out would count them as failed.`
    return [{ kind: 'censored', subject: name, text }]
  })
}
