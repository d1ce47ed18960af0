import { getOrInsert } from '../../../../models/contract/values/maps.ts'
import { groupOf } from './draws.ts'
import type { Redraw } from './redraw.ts'
import type { Splitter } from './splitter.ts'

/** A group is barred when it has changed the past this often, and in this share of its proposals. */
const LEAST_FAULTS = 3
const MOST_FAULTY = 0.1

/** Ends a pilot that has found groups of variates which seem hidden and are not. */
export class Barred extends Error {
  readonly groups: readonly string[]

  constructor(groups: readonly string[]) {
    super(`Redrawing changes the past: ${groups.join('; ')}`)
    this.groups = groups
  }
}

/**
 * Watches the proposals of a pilot. Where one has changed the past, which wastes a replay, it tries each group of variates alone.
 * @returns a listener that throws `Barred`
 */
export function barring(splitter: Splitter): Splitter['onProposal'] {
  const counts = new Map<string, { proposals: number; faults: number }>()
  return (state, isAccepted) => {
    if (!isAccepted) splitter.revive(state)
    const groups = new Map<string, Redraw[]>()
    for (const redraw of splitter.redrawsOf(state))
      getOrInsert(groups, groupOf(redraw.hidden.draw.site.name, redraw.hidden.phase), () => []).push(redraw)
    const found: string[] = []
    for (const [name, redraws] of groups) {
      const count = getOrInsert(counts, name, () => ({ proposals: 0, faults: 0 }))
      count.proposals++
      if (isAccepted || splitter.tolerates(state, redraws)) continue
      if (++count.faults >= LEAST_FAULTS && count.faults > MOST_FAULTY * count.proposals) found.push(name)
    }
    if (found.length > 0) throw new Barred(found)
  }
}
