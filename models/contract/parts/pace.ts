import { meanTime } from '../durations.ts'
import { failures, queueing, type SlowTime } from '../slow-times.ts'
import { activeFaults } from './faults-of-system.ts'
import { type FlowNode, flowGraph, withFlows } from './flow.ts'
import type { Flow, Values } from './load.ts'
import { copiesOf, ownValues, type SystemPart } from './system-parts.ts'
import { traffic } from './traffic.ts'

/**
 * What is known whatever happens: nobody waits without end for one that refuses, nothing has to come to those behind it, and clients who wait
 * for their answers may hardly ever ask.
 */
const atLeast = ({ flow: { clients: _, ...flow } }: FlowNode): Flow =>
  flow.isLimited ? { ...flow, places: Infinity, passes: 0 } : flow

/**
 * What is slow in a system: queues before its parts, as far as is known what comes to them, what its parts say of themselves, and parts that
 * fail and are repaired. Jobs are taken to keep a place for exponential times.
 */
export function slowTimes(parts: readonly SystemPart[], p: Values): SlowTime[] {
  const demands = traffic(withFlows(flowGraph(parts, p), atLeast), p)
  const queues = demands().flatMap(({ part, rate, does, held, copies, places }) => {
    if (rate === 0 || does === Infinity) return []
    const service = { mean: held, variance: held * held }
    return queueing(`the queue of ${part}`, { rate: rate / copies, service, servers: places, copies })
  })
  const ofParts = parts.flatMap((part) => part.kind.slow?.(ownValues(part, p)) ?? [])
  const { faults, intensity } = activeFaults(p)
  const ofChurn = faults.flatMap((fault) => {
    if (fault.kind !== 'churn') return []
    const of = fault.parts.reduce((sum, part) => sum + copiesOf(part, p), 0)
    const times = { up: meanTime(fault.up) / intensity, down: meanTime(fault.down), of }
    return failures(`failures of ${fault.parts.join(', ')}`, times)
  })
  return [...queues, ...ofParts, ...ofChurn]
}
