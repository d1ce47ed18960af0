import type { Simulation } from '../../../engine/index.ts'
import type { Call } from './call.ts'

/**
 * What the server remembers of calls, to tell a duplicate from a new call: a record per call, in progress from the
 * arrival of the request and done (with the reply) from its execution. A record is freed by the acknowledgement of the
 * reply, by the next call of the same caller, or at the end of retention, whichever comes first.
 * @param retention s after the execution; 0: no limit.
 * @source Birrell and Nelson, "Implementing remote procedure calls", ACM TOCS 2(1), 1984, section 3: the next call of
 *   the same activity acknowledges the reply to the last one.
 */
export function makeTable(sim: Simulation, retention: number) {
  /** Records in the table. */
  const size = sim.timeWeighted('duplicate table')

  /** Begins the record of a call that is not in the table. */
  function begin(call: Call): void {
    call.record = 'in progress'
    size.add(1)
    const { caller } = call
    if (caller === undefined) return
    const previous = caller.recorded
    if (previous !== undefined && previous !== call) supersede(previous)
    caller.recorded = call
  }

  /** The call has been executed: its reply is kept for retransmission. */
  function complete(call: Call): void {
    if (call.superseded) return free(call)
    call.record = 'done'
    if (retention > 0) call.expiry = sim.schedule(retention, () => free(call))
  }

  /** The client has confirmed that it has the reply. */
  function acknowledge(call: Call): void {
    if (call.record !== 'done') return
    call.acknowledged = true
    freeEarly(call)
  }

  function supersede(call: Call): void {
    call.superseded = true
    if (call.record === 'done') freeEarly(call)
  }

  function freeEarly(call: Call): void {
    if (retention > 0) sim.cancel(call.expiry)
    free(call)
  }

  function free(call: Call): void {
    call.record = 'none'
    size.add(-1)
  }

  return { size, begin, complete, acknowledge }
}

export type DuplicateTable = ReturnType<typeof makeTable>
