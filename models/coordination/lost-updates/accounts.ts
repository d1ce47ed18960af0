import type { Simulation } from '../../../engine/index.ts'

/** What an account holds. */
export interface Version {
  /** Sequence number of the write that created it, from 1. */
  readonly written: number
  /** How many updates it contains. */
  readonly updates: number
  readonly balance: number
}

/** The accounts. A write is based on the version that was read, and overwrites any later one. */
export function openAccounts(sim: Simulation, count: number) {
  /** Change in the number of updates that an account contains, per write. */
  const gained = sim.tally('gained')
  /** Updates overwritten by a transaction that had not seen them. */
  const overwritten = sim.counter('overwritten')
  const versions: Version[] = Array.from({ length: count }, () => ({ written: 0, updates: 0, balance: 0 }))
  /** Per account: the writes that have not been overwritten unseen. */
  const respected = versions.map((): number[] => [])
  let writes = 0
  return {
    gained,
    overwritten,
    read: (account: number): Version => versions[account]!,
    total: (): number => versions.reduce((sum, { balance }) => sum + balance, 0),
    /** Changes the version that was read, and writes it. */
    write(account: number, seen: Version, change: number): void {
      const unseen = respected[account]!
      while (unseen.length > 0 && unseen.at(-1)! > seen.written) {
        unseen.pop()
        overwritten.increment()
      }
      unseen.push(++writes)
      gained.record(seen.updates + 1 - versions[account]!.updates)
      versions[account] = { written: writes, updates: seen.updates + 1, balance: seen.balance + change }
    },
  }
}
