import type { Link, Simulation } from '../../../engine/index.ts'
import type { Call } from './call.ts'
import type { Ledger } from './ledger.ts'

/** Sends a message about a call; `onArrival` is called if and when it arrives. */
export type Channel = (call: Call, onArrival: (call: Call) => void) => void

/**
 * Messages of one kind in one direction. Requests and acknowledgements share a link and its bandwidth but have each
 * their own probability of loss, drawn from a stream of their own, so that more losses of one kind never change which
 * messages of another kind get lost.
 * @param message kind: name of the messages, and of their loss stream; size in bytes; loss a probability.
 */
export function makeChannel(
  sim: Simulation,
  link: Link,
  ledger: Ledger,
  { kind, size, loss }: { kind: string; size: number; loss: number },
): Channel {
  const losses = sim.stream(`${kind}.loss`)
  return (call, onArrival) => {
    call.pending++
    const gone = (): void => ledger.release(call)
    // A lost packet has used the link like any other, so it is lost on arrival and not here.
    const lost = losses.bernoulli(loss)
    const arrived = (): void => {
      onArrival(call)
      ledger.release(call)
    }
    link.send(size, lost ? gone : arrived, gone)
  }
}
