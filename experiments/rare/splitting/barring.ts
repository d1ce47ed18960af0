import { getOrInsert } from '../../../models/contract/maps.ts'
import { groupOf } from './draws.ts'
import type { Splitter, State } from './splitter.ts'

/** A group is barred when it has changed the past this often, and in this share of its proposals. */
const LEAST_FAULTS = 3
const MOST_FAULTY = 0.1

/** Finds the groups of variates that seem hidden and are not: redrawing them changes the past, which wastes a replay. */
export class Barring {
  /** The groups that were found. */
  readonly found = new Set<string>()
  private readonly counts = new Map<string, { proposals: number; faults: number }>()

  constructor(splitter: Splitter) {
    splitter.onProposal = (state, isAccepted) => this.note(splitter, state, isAccepted)
  }

  private note(splitter: Splitter, state: State, isAccepted: boolean): void {
    const { redraws = [] } = state
    if (!isAccepted) splitter.check(state)
    for (const name of new Set(redraws.map(({ hidden }) => groupOf(hidden.draw.site.name, hidden.phase)))) {
      const count = getOrInsert(this.counts, name, () => ({ proposals: 0, faults: 0 }))
      count.proposals++
      if (isAccepted || this.found.has(name)) continue
      const alone = redraws.filter(({ hidden }) => groupOf(hidden.draw.site.name, hidden.phase) === name)
      if (splitter.tolerates(state, alone)) continue
      if (++count.faults >= LEAST_FAULTS && count.faults > MOST_FAULTY * count.proposals) this.found.add(name)
    }
  }
}
