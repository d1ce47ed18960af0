import { roundedQuantity } from '../quantity.ts'
import type { Remark } from '../remarks.ts'
import type { Findings } from './bottleneck.ts'
import { enoughSeen } from './enough-seen.ts'
import { tellEnough } from './tell-overload.ts'
import { waves } from './waves.ts'

/** Remarks on parts that have enough places in the mean but not when many jobs come at once, where that is not known before the run. */
export function partsFullAtTimes(findings: Findings): Remark[] {
  return [...findings.graph.keys()].flatMap((part): Remark[] => {
    const seen = waves(part, findings)
    if (seen === undefined || findings.known.some((one) => one.part === part)) return []
    const [waited, kept] = [seen.wait, seen.held].map((time) => roundedQuantity(time, 's'))
    const enough = tellEnough(enoughSeen(part, findings, 1), findings.p)
    const text = `${part} is full at times: jobs wait there for ${waited} in the mean, and keep a place for ${kept}. ${enough}`
    return [{ kind: 'overloaded', subject: part, text, causes: [part] }]
  })
}
