import type { Simulation } from '../../../engine/index.ts'
import { randomId } from './identifiers.ts'
import { admit, failureProblem, failures } from './membership.ts'
import type { Outcome, Outcomes } from './outcomes.ts'
import type { RunningParameters } from './parameters.ts'
import type { RunningNetwork } from './running.ts'
import type { Latency } from './underlay.ts'
import { showRingAtRest, shownHops } from './view.ts'
import { lookUpEverywhere, lookUpInTurn } from './workload.ts'

/** Makes a lookup from a live node, and reports its outcome and the time until the next one, s. */
export type LookUp = (origin: number, key: number, done: (outcome: Outcome, pause: number) => void) => void

/**
 * Fails nodes, then makes lookups one at a time on static tables.
 * @param lookupsOver receives the failed nodes (1 for each) and the delays of hops
 */
export function runAtRest(
  sim: Simulation,
  p: RunningParameters,
  tables: { readonly ids: Float64Array; owner(key: number, dead: Uint8Array): number },
  between: Latency,
  outcomes: Outcomes,
  lookupsOver: (dead: Uint8Array, hops: Latency) => LookUp,
): void {
  const dead = failures(sim, p)
  showRingAtRest(sim, tables.ids, dead)
  const lookUp = lookupsOver(dead, shownHops(sim, between))
  lookUpInTurn(sim, dead, p.lookups, (origin, keys, next) => {
    const key = randomId(keys)
    lookUp(origin, key, (outcome, pause) => {
      outcomes.add(outcome, outcome.end === tables.owner(key, dead))
      next(pause)
    })
  })
}

/** Starts churn and concurrent lookups on tables that the protocol maintains. */
export function runProtocol(
  sim: Simulation,
  p: RunningParameters,
  network: RunningNetwork,
  lookups: { start(origin: number, key: number): void },
): void {
  admit(sim, network.roster, p, network)
  lookUpEverywhere(sim, network.roster, p, (origin, key) => lookups.start(origin, key))
}

/** Reports settings that conflict with the choice of `protocol`. */
export function protocolProblem(p: RunningParameters): string | undefined {
  const hasBoth = p.protocol === 'running' && p.failedFraction > 0
  const both = 'protocol = running has its own departures (lifetime); leave failedFraction at 0.'
  return failureProblem(p) ?? (hasBoth ? both : undefined)
}
