/**
 * The time scales of an overlay. Its tables are correct at the start, and under churn they age until every entry has
 * been checked once, or its node replaced. A fixed number of lookups may run out long before that.
 */
import type { SlowTime } from '../../framework/run-length/slow-times.ts'
import type { Laws } from '../../framework/model/definition.ts'
import { shareUp } from './membership.ts'
import { lookupParameters, type RunningParameters } from './parameters.ts'

/** An overlay whose protocol runs. */
export interface Maintained {
  /** Lookups in the whole overlay, 1/s. */
  readonly arrivalRate: number
  /** The mean lifetime of a node, s; Infinity without churn. */
  readonly lifetime: number
  /** The time in which a node checks all its routing entries, s. */
  readonly repairTime: number
  /** The departures of nodes, if they are a Poisson process, 1/s. */
  readonly departureRate?: number
}

/** An overlay with `protocol = running`; undefined at rest. */
export function withSessions(p: RunningParameters, repairTime: number): Maintained | undefined {
  if (p.protocol !== 'running') return undefined
  const lifetime = p.churn ? p.lifetime.mean : Infinity
  const living = p.nodes * shareUp(p)
  const isPoisson = p.joinPhase === 0 && Math.abs(p.lifetime.variance / (lifetime * lifetime) - 1) < 1e-9
  return {
    arrivalRate: living / p.lookupInterval,
    lifetime,
    repairTime,
    ...(isPoisson && { departureRate: living / lifetime }),
  }
}

function ageing({ lifetime, repairTime }: Maintained): SlowTime[] {
  if (lifetime === Infinity) return []
  // Three lifetimes leave 5 % of the first nodes.
  const settle = Math.min(repairTime, 3 * lifetime)
  return [{ what: 'the ageing of the routing tables', lasts: settle / 3, settle, measure: settle }]
}

/**
 * The laws of an overlay.
 * @param maintained gives undefined for static tables
 * @param defaultLookups the model's default of `lookups`
 */
export function overlayPace<P extends RunningParameters>(
  maintained: (p: P) => Maintained | undefined,
  defaultLookups = lookupParameters.lookups.default,
) {
  const steadyRate = (p: P): number | undefined => maintained(p)?.arrivalRate
  const endsAt = (p: P): number => p.lookups / (steadyRate(p) ?? 0)
  const trials = 'lookups.ended'
  return {
    steadyRate,
    endsAt,
    script: (p) => ({ warmsUp: true, defaultEnd: p.lookups === defaultLookups ? endsAt(p) : Infinity }),
    jobTimes(p) {
      const overlay = maintained(p)
      return overlay === undefined ? [] : ageing(overlay)
    },
    scripted: (p, warmUp) => p.protocol === 'running' && p.joinPhase > warmUp,
    overrides(p, { warmUp, horizon, coversScript }) {
      if (coversScript && p.lookups === defaultLookups && endsAt(p) < Infinity)
        return { parameters: { lookups: Infinity } }
      // Lookups that would run out within the warm-up go on: until the horizon, or else for as many again.
      // The end of a Poisson process may come four standard deviations early.
      const earliest = endsAt(p) / (1 + 4 / Math.sqrt(p.lookups))
      if (earliest > warmUp) return {}
      const lookups = horizon < Infinity ? Infinity : p.lookups + Math.ceil(steadyRate(p)! * warmUp)
      return { parameters: { lookups } }
    },
    // A departure spoils the lookups of about one node's keys until it is repaired, which takes less than a lifetime.
    causeRate(p, share) {
      const { departureRate = 0, lifetime = 0, repairTime = 0 } = maintained(p) ?? {}
      const isOfLookups = ['failedShare', 'wrongShare', 'unansweredShare', 'success'].includes(share)
      return isOfLookups && repairTime < lifetime ? departureRate : 0
    },
    trials: { failedShare: trials, wrongShare: trials, unansweredShare: trials, lostShare: trials },
  } satisfies Laws<P, string>
}
