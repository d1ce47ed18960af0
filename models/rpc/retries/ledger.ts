import type { Simulation } from '../../../engine/index.ts'
import type { Call } from './call.ts'
import { makeDiagram } from './diagram.ts'
import type { Settings } from './parameters.ts'

/** What is recorded for each call: the metrics that are means over calls. */
const ofCall = {
  transmissions: (call: Call) => call.requests,
  executions: (call: Call) => call.executions,
  executed: (call: Call) => Number(call.executions > 0),
  repeated: (call: Call) => Number(call.executions > 1),
  success: (call: Call) => Number(call.succeeded),
  errorExecuted: (call: Call) => Number(!call.succeeded && call.executions > 0),
  replies: (call: Call) => call.replies,
  acknowledgements: (call: Call) => call.acknowledgements,
  lateReplies: (call: Call) => call.lateReplies,
  retryWait: (call: Call) => call.backedOff,
  hedges: (call: Call) => call.hedges,
  wasted: (call: Call) => call.wasted,
  refused: (call: Call) => Number(call.requests === 0),
  unacknowledged: (call: Call) => Number(!call.acknowledged),
}

/**
 * The accounts of all calls. A call is booked when nothing can happen to it any more, so that a reply or an execution
 * after the client has given up still counts for its own call.
 * The run ends when as many are booked as `calls` says.
 */
export function openLedger(sim: Simulation, p: Settings) {
  const accounts = Object.entries(ofCall).map(([metric, of]) => ({ metric, of, tally: sim.tally(metric) }))
  /** The metrics of the calls that succeed. */
  const seen = {
    meanLatency: sim.tally('latency'),
    p99Latency: sim.quantiles('latency'),
    goodput: sim.counter('successes'),
  }
  const successesInSlice = makeSlice(sim, p)
  const diagram = makeDiagram(sim, p)
  let booked = 0

  /** The client has the reply or has given up. */
  function over(call: Call): void {
    if (!call.succeeded) return
    const latency = sim.now - call.startedAt
    seen.meanLatency.record(latency)
    seen.p99Latency.record(latency)
    seen.goodput.increment()
    successesInSlice.increment()
  }

  /** Drops one reference to the call: the client is done, a packet has arrived or been lost, or an execution has ended. */
  function release(call: Call): void {
    call.pending--
    if (call.pending > 0) return
    for (const { of, tally } of accounts) tally.record(of(call))
    diagram?.close(call)
    if (++booked === p.calls) sim.stop()
  }

  /** Means over the recorded calls, by metric, and the number of those calls. */
  function means(): { readonly calls: number } & Record<keyof typeof ofCall, number> {
    const entries = accounts.map(({ metric, tally }) => [metric, tally.mean])
    return { calls: accounts[0]!.tally.count, ...Object.fromEntries(entries) }
  }

  return { diagram, seen, successesInSlice, over, release, means }
}

export type Ledger = ReturnType<typeof openLedger>

/** Counts events in the window of `sliceLength` seconds from `sliceStart`; sweeping the start gives a time series. */
export function makeSlice(sim: Simulation, { sliceStart: start, sliceLength }: Settings) {
  const end = start + sliceLength
  let count = 0
  function increment(): void {
    if (sim.now >= start && sim.now < end) count++
  }
  /** Events per second in the elapsed part of the window; undefined before it starts. */
  function rate(): number | undefined {
    const passed = Math.min(sim.now, end) - start
    return passed > 0 ? count / passed : undefined
  }
  return { increment, rate }
}
