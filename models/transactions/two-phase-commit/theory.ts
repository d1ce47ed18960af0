import type { Settings } from './parameters.ts'

/** Fraction of transactions that need a commit record: those that commit a write. */
const committed = ({ participants, aborts }: Settings): number => (participants > 0 ? 1 - aborts : 0)

/** Fraction of transactions whose outcome is not the presumed one, so participants force and acknowledge it. */
const confirmed = ({ presumed, aborts }: Settings): number => (presumed === 'abort' ? 1 - aborts : aborts)

/**
 * Records and messages of a transaction.
 * @source Lampson and Lomet, A new presumed commit optimization for two phase commit, VLDB 1993.
 */
export const formulas = {
  messages: (p: Settings) => 2 * p.readers + p.participants * (3 + confirmed(p)),
  forces: (p: Settings) => committed(p) + (p.presumed === 'commit' ? 1 : 0),
  writes: (p: Settings) => (p.presumed === 'commit' ? 1 - committed(p) : committed(p)),
  cohortForces: (p: Settings) => p.participants * (1 + confirmed(p)),
  cohortWrites: (p: Settings) => p.participants * (1 - confirmed(p)),
  /** Commit latency of a single client without rotational delay. */
  time(p: Settings): number | undefined {
    const { clients, latency, work, revolution, write, presumed, aborts, participants } = p
    if (clients > 1 || revolution > 0 || aborts > 0 || latency.variance > 0) return undefined
    const asked = 2 * latency.mean + work + (presumed === 'commit' ? write : 0)
    // If outcomes are acknowledged, participants are still logging the previous one when the next prepare arrives.
    return participants === 0 ? asked : asked + (presumed === 'abort' ? 3 : 2) * write
  },
}
