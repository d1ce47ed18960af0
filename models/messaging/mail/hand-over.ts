import type { EventHandle, Simulation } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../contract/faults/up-and-down.ts'

/** A party that goes online and offline, and the listeners for these changes. */
interface Party {
  isHere: boolean
  readonly onChange: (() => void)[]
}

/** A party that starts online and alternates with exponential times of these means, s; `up` Infinity: always online. */
export function partyOf(sim: Simulation, name: string, up: number, down: number): Party {
  const party: Party = { isHere: true, onChange: [] }
  const turn = (isHere: boolean) => (): void => {
    party.isHere = isHere
    for (const listener of party.onChange) listener()
  }
  alternateUpAndDown(sim, name, { up, down }, { begin: turn(false), end: turn(true) })
  return party
}

/**
 * Where messages wait until both parties are online: `yield* handOver.gate`.
 * @param pollInterval time between polls of the receiver, s; undefined: push
 */
export function handOver(sim: Simulation, name: string, from: Party, to: Party, pollInterval?: number) {
  const gate = sim.gate(name, { open: pollInterval === undefined })
  /** 1 while both are online, else 0. */
  const possible = sim.timeWeighted(`${name}.possible`, 1)
  /** Polls by the receiver. */
  const polls = sim.counter(`${name}.polls`)

  function look(): void {
    const isPossible = from.isHere && to.isHere
    possible.set(isPossible ? 1 : 0)
    if (pollInterval !== undefined) return
    if (isPossible) gate.open()
    else gate.close()
  }
  from.onChange.push(look)
  to.onChange.push(look)

  /** The receiver polls when it comes online, and then periodically until it goes offline. */
  function havePolled(interval: number): void {
    let next: EventHandle
    const ask = (): void => {
      polls.increment()
      // Only the messages that are waiting now may pass.
      if (from.isHere) gate.open()
      gate.close()
      next = sim.schedule(interval, ask)
    }
    to.onChange.push(() => (to.isHere ? ask() : sim.cancel(next)))
    ask()
  }
  if (pollInterval !== undefined) havePolled(pollInterval)
  return { gate, possible, polls }
}
