import { math } from '../../../engine/index.ts'
import type { Settings } from './parameters.ts'

/** The closed forms of the metrics, each undefined where it does not apply. */
export const formulas = { served, mainUtilisation }

/**
 * Fraction of sessions that find all machines they need up.
 * @source Independence.
 */
function served({ policy, availability: a, replicas, failsAt }: Settings): number | undefined {
  if (failsAt < Infinity) return undefined
  const anyReplica = 1 - math.pow(1 - a, replicas)
  if (policy === 'http-redirect') return a * anyReplica
  return policy === 'central' || policy === 'dns-alias' ? a : anyReplica
}

function mainUtilisation(p: Settings): number | undefined {
  if (p.failsAt < Infinity || p.availability < 1) return undefined
  if (p.policy === 'central') return Math.min(1, p.arrivalRate * p.service.mean)
  return p.policy === 'http-redirect' ? Math.min(1, (p.arrivalRate / p.sessionLength) * p.redirectTime) : 0
}
