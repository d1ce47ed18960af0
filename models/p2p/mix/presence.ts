import { arrivals, type Simulation } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** Intersection attack: rules out every member that is offline when a message of one sender appears. */
export function watchPresence(sim: Simulation, p: Settings) {
  // Members that are always online are never ruled out.
  if (p.online === 1) return { suspects: p.members, messagesToAlone: undefined }
  const seen = { suspects: sim.tally('suspects'), messagesToAlone: sim.tally('messages until alone') }
  const presence = sim.stream('presence')
  let messages = 0
  /** Members other than the sender that were online every time. */
  let others = p.members - 1
  arrivals(sim, { rate: p.rate, stream: sim.stream('watched messages') }, () => {
    let left = 0
    for (let i = 0; i < others; i++) if (presence.uniform01() < p.online) left++
    messages++
    if (left === 0 && (others > 0 || messages === 1)) seen.messagesToAlone.record(messages)
    others = left
    if (messages === p.rounds) seen.suspects.record(1 + left)
    if (messages < p.rounds || left > 0) return
    // The next sender.
    messages = 0
    others = p.members - 1
  })
  return seen
}
