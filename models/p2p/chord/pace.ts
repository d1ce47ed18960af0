/** The time scales of a ring, which set the length of a default run. */
import { math } from '../../../engine/index.ts'
import { isInert, type SiteFault } from '../../framework/network/site-fault.ts'
import type { SlowTime } from '../../framework/run-length/slow-times.ts'
import type { Laws } from '../../framework/model/definition.ts'
import { type Maintained, overlayPace, withSessions } from '../../algorithms/overlay/pace.ts'
import { varying } from '../../framework/parameters/widened.ts'
import { type Chord, parameters } from './parameters.ts'

/** The time until a node has had its first round, and has then refreshed each of its about log2 N distinct fingers, s. */
function repairTime(p: Chord): number {
  const fingers = Math.ceil(math.ln(p.nodes) / Math.LN2) + 1
  const refreshes = Math.max(1, Math.ceil(fingers / p.fingersPerRound))
  const rounds = p.refresh === 'one entry' ? fingers + p.successors : p.fingerRounds * refreshes
  return (1 + rounds) * p.stabilisePeriod.mean
}

type WithFaults = Chord & { readonly 'network.faults'?: readonly SiteFault[] }

const keepsCrashing = (fault: SiteFault): boolean =>
  !isInert(fault) && (fault.kind === 'churn' || (fault.kind === 'crash' && fault.every !== undefined))

function maintained(p: WithFaults): Maintained | undefined {
  const ring =
    p.churnRate === 0
      ? withSessions(p, repairTime(p))
      : {
          arrivalRate: p.arrivalRate,
          lifetime: p.nodes / p.churnRate,
          repairTime: repairTime(p),
          departureRate: p.churnRate,
        }
  if (ring === undefined || !p['network.faults']?.some(keepsCrashing)) return ring
  // Crashes age the tables too. However rare they are, that takes no longer than one repair of all entries.
  return { ...ring, lifetime: Math.min(ring.lifetime, ring.repairTime) }
}

/** Even without churn, the cost of maintenance shows only once the rounds have begun, half a period late on average. */
function firstRounds({ stabilisePeriod: { mean } }: Chord): SlowTime {
  return { what: 'the rounds of stabilisation', lasts: mean, settle: mean / 2, measure: 4 * mean }
}

const ofOverlay = overlayPace(maintained, parameters.lookups.default)
const hasDefaultLookups = (p: Chord): boolean => p.lookups === parameters.lookups.default

export const pace: Laws<Chord, never> = {
  ...ofOverlay,
  jobTimes: (p) => (maintained(p) === undefined ? [] : [...ofOverlay.jobTimes(p), firstRounds(p)]),
  script: (p) => ({
    warmsUp: true,
    defaultEnd: hasDefaultLookups(p) ? p.lookups / (maintained(p) ?? p).arrivalRate : Infinity,
  }),
  overrides(p: WithFaults, run) {
    if (p.lookups === Infinity && run.horizon === Infinity && !run.coversScript)
      throw new RangeError('lookups is unlimited, so the run would never end: give a horizon.')
    const lastsToEnd = run.coversScript || (run.horizon < Infinity && varying(p, 'arrivalRate') !== undefined)
    if (lastsToEnd && hasDefaultLookups(p)) return { parameters: { lookups: Infinity } }
    if (maintained(p) !== undefined) return ofOverlay.overrides(p, run)
    // A static ring has nothing to warm up. If its lookups come to an end, a warm-up would only drop the fast ones.
    const isTimed = run.intervals !== undefined || (p['network.faults']?.length ?? 0) > 0
    return !isTimed && p.lookups / p.arrivalRate < run.horizon ? { warmUp: 0 } : {}
  },
}
