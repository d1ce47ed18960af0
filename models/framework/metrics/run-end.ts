import type { Simulation } from '../../../engine/index.ts'
import type { Amount } from './open-work.ts'
import type { Account, Remark } from './remarks.ts'

/** @internal A number of requests that are open, or at a server. */
export interface Backlog {
  /** The name of the source of the requests, or of the server. */
  readonly name: string
  /** The integral of that number over the run so far, s. */
  integral(): number
}

/** What a part does at the end of a run. */
export interface RunEnd {
  /**
   * Closes the account of a source of requests, before the responses of a whole run are read. For `hasScript`, see
   * `Laws.scripted`.
   */
  closeAccount?(hasScript?: boolean): Account
  /** @internal The requests that are open at it. Their course shows whether the run has settled. */
  readonly backlog?: Backlog
  /** @internal Its visits in progress. A scenario follows them to their end. */
  readonly visits?: Amount
  /** @internal Likewise, its jobs that no account of requests counts. */
  readonly jobs?: Amount
  /** The part's warnings about a run that has come to its end. It may throw, and the run then fails. */
  remarks?(hasScript?: boolean): readonly Remark[]
  /**
   * Checks its invariants, if the audit is on.
   * @throws when one is broken
   */
  audit?(): void
  /** Releases what the garbage collector would not, however the run has ended. */
  close?(): void
}

const ends = new WeakMap<Simulation, RunEnd[]>()

/** Registers what a part does at the end of this run. The functions below call all that are registered. */
export function onRunEnd(sim: Simulation, end: RunEnd): void {
  if (!ends.has(sim)) ends.set(sim, [])
  ends.get(sim)!.push(end)
}

export const remarksOfParts = (sim: Simulation, hasScript = true): Remark[] =>
  (ends.get(sim) ?? []).flatMap((end) => end.remarks?.(hasScript) ?? [])

export const closeAccounts = (sim: Simulation, hasScript = false): Account[] =>
  (ends.get(sim) ?? []).flatMap((end) => end.closeAccount?.(hasScript) ?? [])

/** Whether the model of a run keeps an account of requests. */
export const hasAccounts = (sim: Simulation): boolean =>
  (ends.get(sim) ?? []).some((end) => end.closeAccount !== undefined)

export const openRequestsIn = (sim: Simulation): Backlog[] => (ends.get(sim) ?? []).flatMap((end) => end.backlog ?? [])

export const amountsIn = (sim: Simulation, kind: 'visits' | 'jobs'): Amount[] =>
  (ends.get(sim) ?? []).flatMap((end) => end[kind] ?? [])

export function auditParts(sim: Simulation): void {
  for (const end of ends.get(sim) ?? []) end.audit?.()
}

/** Whoever builds a model into a simulation must call this afterwards, even if the run has failed. */
export function closeRun(sim: Simulation): void {
  for (const end of ends.get(sim) ?? []) end.close?.()
  ends.delete(sim)
}
