import { largest } from '../../contract/values/extremes.ts'
import type { Settings } from './parameters.ts'
import { allowedChange } from './step-limit.ts'

/** Tolerance for rounding errors: a load of 0.1 + 0.2 at a target of 0.3 needs one copy, not two. */
const slack = 1e-9
/** Tolerance for times, s: a window of five minutes excludes a decision that is exactly five minutes old. */
const instant = 1e-6

/** One scaling decision. */
interface Decision {
  readonly at: number
  /** Copies that the metric asked for. */
  readonly recommended: number
  /** Copies that were added; negative if removed. */
  readonly change: number
}

/** What an autoscaler sees at a decision. */
export interface Reading {
  /** The metric, summed over the measured copies. */
  readonly load: number
  /** Copies that the metric is averaged over: those that are starting report no utilisation. */
  readonly measured: number
  /** Copies that have started but report no metric, because they are down; default 0. */
  readonly missing?: number
  /** All copies, including those that are starting. */
  readonly copies: number
}

/**
 * Decides on the number of copies: tolerance, then stabilisation windows, then limits on the speed, then minimum and maximum.
 * @source Kubernetes documentation, Horizontal Pod Autoscaling: algorithm details and configurable scaling behavior
 */
export class Policy {
  private readonly p: Settings
  /** How long a decision matters to later ones, s. */
  private readonly memory: number
  private decisions: readonly Decision[]

  /** @param copies at the start; they count as the first recommendation */
  constructor(p: Settings, now: number, copies: number) {
    const periods = [...p.scaleUpLimit.steps, ...p.scaleDownLimit.steps].map(({ period }) => period)
    this.p = p
    this.memory = largest([p.scaleUpWindow, p.scaleDownWindow, ...periods])
    this.decisions = [{ at: now, recommended: copies, change: 0 }]
  }

  /** The number of copies to run from now on. */
  decide(now: number, reading: Reading): number {
    const { p } = this
    const { copies } = reading
    const within = (time: number): Decision[] => this.decisions.filter(({ at }) => now - at < time - instant)
    const copiesAgo = (time: number): number => within(time).reduce((sum, { change }) => sum - change, copies)
    const recommended = this.recommend(reading)
    const lowest = within(p.scaleUpWindow).reduce((least, one) => Math.min(least, one.recommended), recommended)
    const highest = within(p.scaleDownWindow).reduce((most, one) => Math.max(most, one.recommended), recommended)
    let wanted = copies
    if (lowest > copies) wanted = Math.min(lowest, copies + allowedChange(p.scaleUpLimit, 1, copiesAgo))
    if (highest < copies) wanted = Math.max(highest, copies - allowedChange(p.scaleDownLimit, -1, copiesAgo))
    // With polling, one copy stays: the last is removed by the poll that finds it idle, not by a decision.
    wanted = Math.min(p.max, Math.max(p.min, p.pollingInterval > 0 ? 1 : 0, wanted))
    this.decisions = [...within(this.memory), { at: now, recommended, change: wanted - copies }]
    return wanted
  }

  /** @source Kubernetes, `GetResourceReplicas` and `calcPlainMetricReplicas` in replica_calculator.go */
  private recommend({ load, measured, missing = 0, copies }: Reading): number {
    const { follows, target, scaleUpTolerance: above, scaleDownTolerance: below } = this.p
    const needed = load / target
    if (missing > 0 && needed < measured) {
      // On the way down a copy without metrics counts as fully used or, for a number of jobs, as on target.
      const assumed = needed + missing * (follows === 'queueLength' ? 1 : Math.max(1, 1 / target))
      return assumed >= (measured + missing) * (1 - below) - slack ? copies : Math.ceil(assumed - slack)
    }
    // Copies that are starting count as idle on the way up, and are left out on the way down.
    const isTolerated = needed >= measured * (1 - below) - slack && needed <= copies * (1 + above) + slack
    return (above + below > 0 || missing > 0) && isTolerated ? copies : Math.ceil(needed - slack)
  }
}
