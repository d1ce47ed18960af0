import type { EventHandle, Simulation } from '../../../engine/index.ts'
import { alternateUpAndDown } from '../../contract/faults/up-and-down.ts'

/** Somebody who comes and goes, and who is told of that. */
interface Party {
  isHere: boolean
  readonly onChange: (() => void)[]
}

/** A party that is there at first, and stays and is away for exponential times of these means, s; `up` Infinity: it never goes. */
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
 * Where messages wait until both who have to be there for it are there: `yield* handOver.gate`.
 * @param pollInterval time between two questions of the receiver, s; undefined: he need not ask
 */
export function handOver(sim: Simulation, name: string, from: Party, to: Party, pollInterval?: number) {
  const gate = sim.gate(name, { open: pollInterval === undefined })
  /** 1 while both are there, else 0. */
  const possible = sim.timeWeighted(`${name}.possible`, 1)
  /** Questions of a receiver who asks. */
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

  /** The receiver asks when he comes, and then again and again until he goes. */
  function havePolled(interval: number): void {
    let next: EventHandle
    const ask = (): void => {
      polls.increment()
      // Who waits now may pass, and nobody who comes later.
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
