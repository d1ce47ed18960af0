import type { Simulation } from '../../../engine/index.ts'
import type { PartFault } from '../../../models/contract/faults/part-faults.ts'
import { poolOf } from '../../../models/systems/calls/seen.ts'
import type { FaultRecording } from './recording.ts'

/** Faults that are kept: a page looks through all of them for each picture. */
const most = 20_000

function sizeOf(fault: PartFault): number {
  if (fault.kind === 'loss') return fault.probability
  if (fault.kind === 'fail') return fault.share ?? 1
  if (!('by' in fault)) return 1
  return typeof fault.by === 'number' ? fault.by : fault.by.mean
}

/** The faults of a run as they happen, whichever times and copies chance gives them. */
export class FaultLog {
  private readonly faults: (FaultRecording & { copies: number[]; until: number })[] = []
  private latest: PartFault | undefined

  /** See `ModelObserver.fault`. @param horizon until when one lasts that does not end, s */
  begin(sim: Simulation, name: string, fault: PartFault, horizon: number): () => void {
    const part = poolOf(name)
    const copy = name === part ? 1 : Number(name.slice(part.length + 1))
    let one = this.faults.at(-1)
    // Copies that one window strikes recover together; under churn each has its own.
    if (this.latest !== fault || fault.kind === 'churn' || one?.part !== part || one.from !== sim.now) {
      one = { part, copies: [], kind: fault.kind, size: sizeOf(fault), from: sim.now, until: horizon }
      if (this.faults.length < most) this.faults.push(one)
    }
    this.latest = fault
    one.copies.push(copy)
    return () => (one.until = sim.now)
  }

  get recording(): readonly FaultRecording[] {
    return this.faults
  }
}
