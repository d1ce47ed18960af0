/** Remarks on the keys of a network that have had no effect in a run. */
import type { Remark } from '../metrics/remarks.ts'
import type { LevelContext } from './levels.ts'

/** What they need of a `ModelNetwork`. */
interface Observed extends Pick<LevelContext, 'sim' | 'settings'> {
  readonly processors: { readonly isUsed: boolean } | undefined
}

export function ineffectiveKeys({ sim, processors, settings: s }: Observed): Remark[] {
  const remarks: Remark[] = []
  for (const [i, { at = 0 }] of s.faults.entries()) {
    const text = `faults[${i}] has no effect: it begins at ${at} s, after the run has ended.`
    if (at > sim.now) remarks.push({ kind: 'ineffective', subject: `faults[${i}]`, text })
  }
  if (processors?.isUsed !== true && s.roles.some(({ cores }) => cores > 1)) {
    const text =
      'network.cores has no effect: no processor has work. Use this.work in a node, or give network.messageCost.'
    remarks.push({ kind: 'ineffective', subject: 'network.cores', text })
  }
  return remarks
}
