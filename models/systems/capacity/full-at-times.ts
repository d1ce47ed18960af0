import { roundedQuantity } from '../../contract/values/quantity.ts'
import type { Remark } from '../../contract/metrics/remarks.ts'
import type { Findings } from './bottleneck.ts'
import { enoughSeen } from './enough-seen.ts'
import { tellEnough } from './tell-overload.ts'
import { waves } from './waves.ts'

/** Warnings about parts whose capacity is enough on average but not during bursts, if only the run shows it. */
export function partsFullAtTimes(findings: Findings): Remark[] {
  return [...findings.graph.keys()].flatMap((part): Remark[] => {
    const seen = waves(part, findings)
    if (seen === undefined || findings.known.some((one) => one.part === part)) return []
    const [waited, kept] = [seen.wait, seen.held].map((time) => roundedQuantity(time, 's'))
    const enough = tellEnough(enoughSeen(part, findings, 1), findings.p)
    const text = `${part} is saturated during bursts: jobs wait ${waited} on average, for ${kept} of service. ${enough}`
    return [{ kind: 'overloaded', subject: part, text, causes: [part] }]
  })
}
