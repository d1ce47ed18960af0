/**
 * Gives a pause without a network the meaning that it has on one: the paused part sends no call and gets no reply, and the
 * time-outs of its calls wait. On a network its host does that. Here each job notes the paused part whose call it is.
 */
import type { ProcessBody } from '../../../../engine/index.ts'
import type { Values } from '../../model/load.ts'
import { Copies } from '../calls/copies.ts'
import { FaultGate } from '../calls/fault-gate.ts'
import { intercept } from '../calls/interceptors.ts'
import type { Job } from '../calls/job.ts'
import { poolOf } from '../calls/seen.ts'
import type { Outcome, Service } from '../calls/service.ts'
import { Amended } from '../calls/steps.ts'
import { activeFaults } from './faults-of-system.ts'
import type { SystemPart } from './system-parts.ts'

/** Call it once the faults are installed. */
export function holdCallsInPauses(parts: readonly SystemPart[], made: ReadonlyMap<string, object>, p: Values): void {
  const names = activeFaults(p).faults.flatMap((fault) => (fault.kind === 'pause' ? fault.parts.map(poolOf) : []))
  const paused = parts.filter(({ name, calls }) => names.includes(name) && calls.length > 0)
  // The libraries between a paused part and the next machines run in its process. The loop also visits what it adds.
  const reached = new Set(paused)
  for (const part of reached)
    if (paused.includes(part) || !part.isMachine)
      for (const { to } of part.calls) reached.add(parts.find(({ name }) => name === to)!)
  for (const part of reached) {
    const isPaused = paused.includes(part)
    if (!isPaused && !part.isMachine) continue
    const enclose = (copy: Service): void => {
      const own = isPaused ? FaultGate.of(copy) : undefined
      intercept(copy, 'network', (serve) => (job) => enter(job, serve, own))
    }
    const all = made.get(part.name)
    if (all instanceof Copies) all.forEach(enclose)
    else enclose(all as Service)
  }
}

/** Serves a call from another process, whose pauses hold the request and the reply. */
function* enter(job: Job, serve: Service['call'], own: FaultGate | undefined): ProcessBody<Outcome> {
  const caller = job.callerGate
  const arrived = caller === own ? job : new Amended(job, { callerGate: own })
  yield* whileHeld(caller)
  const outcome = yield* serve(arrived)
  yield* whileHeld(caller)
  return outcome
}

function* whileHeld(gate: Job['callerGate']): ProcessBody {
  if (gate === undefined) return
  while (gate.isPaused) yield* gate.running
}
