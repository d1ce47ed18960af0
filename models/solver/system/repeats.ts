import { admittedOf, behind, type Network, total, type Visit } from './network.ts'

/** For each visit, the calls that lead to it, with their place among those of the caller. */
export type Callers = ReadonlyMap<Visit, readonly (readonly [caller: Visit, place: number])[]>

/** Sets the `repeats` of all visits from their rates. A number of calls that is geometric with mean n has 2 (n - 1) others beside each. */
export function setRepeats({ visits, hasCycles }: Network, callers: Callers): void {
  const reached = new Map(hasCycles ? visits.map((visit) => [visit, behind(visit)]) : [])
  const rateFrom = ([caller, place]: readonly [Visit, number]): number =>
    admittedOf(caller) * caller.calls[place]!.count
  for (const visit of visits) {
    const cycle = new Set(
      [...(reached.get(visit) ?? [])].filter((other) => other.calls.some(({ to }) => reached.get(to)!.has(visit))),
    )
    if (visit.role.source !== undefined) visit.repeats = repeatsOfSession(visit)
    else if (!(visit.rate > 0)) visit.repeats = 0
    else if (cycle.size > 0) {
      const entering = total(
        [...cycle].flatMap((one) => callers.get(one)!),
        (call) => (cycle.has(call[0]) ? 0 : rateFrom(call)),
      )
      visit.repeats = 2 * Math.max(0, visit.rate / entering - 1)
    } else
      visit.repeats =
        total(callers.get(visit)!, (call) => {
          const { times, count, copies } = call[0].calls[call[1]]!
          return rateFrom(call) * (times - 1 + (call[0].repeats * count) / copies)
        }) / visit.rate
  }
}

/** The requests of a session count as far as they follow each other faster than a queue forgets. */
function repeatsOfSession({ role, served }: Visit): number {
  const { requests = 1, think = 0 } = role.source!
  return requests === 1 || served.mean === 0 ? 0 : (2 * (requests - 1) * served.mean) / (served.mean + think / 2)
}
