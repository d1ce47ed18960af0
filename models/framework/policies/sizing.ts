import type { Simulation } from '../../../engine/index.ts'
import type { Policy, PolicyContext } from '../model/policy/policy.ts'
import { defineDecision, duration, policy, startPolicy } from '../model/definition.ts'

/** What a pool has done since the last decision. Its members are threads, or the copies of an autoscaler. */
export interface PoolReading {
  /** Its members, including those that are starting. */
  readonly size: number
  /** The members that have started. */
  readonly ready: number
  /** The members in `ready` that report nothing, because they are down. */
  readonly down: number
  /** The time-average number of busy members. */
  readonly busy: number
  /** The metric that an autoscaler `follows`, summed over its copies; for a pool of threads, `busy`. */
  readonly load: number
  /** The jobs that wait now. */
  readonly waiting: number
  /** Jobs that have left, 1/s. */
  readonly throughput: number
  /** The utilisation of the cores, from 0 to 1. */
  readonly cpu: number
}

/** How many members a pool has. */
export interface SizingPolicy {
  /**
   * Asked periodically.
   * @returns the size from now on; it is rounded up, and an autoscaler keeps its `min`, a pool of threads at least one
   */
  choose(observed: PoolReading): number
}

/** The parameters of an autoscaler that its policy reads. A pool of threads has none. */
export interface SizingSettings {
  /** The metric in `load`. */
  readonly follows?: string
  /** Its target for each copy. */
  readonly target?: number
  /** The fraction by which it may exceed the target. */
  readonly scaleUpTolerance?: number
  /** The fraction by which it may fall below the target. */
  readonly scaleDownTolerance?: number
}

/** The largest size that a user's policy may ask for. */
export const largestSize = 10_000

/** Tolerance for rounding errors: a load of 0.1 + 0.2 at a target of 0.3 needs one copy, not two. */
const slack = 1e-9

/** @source Kubernetes, `GetResourceReplicas` and `calcPlainMetricReplicas` in replica_calculator.go */
function trackTarget({ settings }: PolicyContext<SizingSettings, {}, {}>): SizingPolicy {
  const { follows, target = 1, scaleUpTolerance: above = 0, scaleDownTolerance: below = 0 } = settings
  return {
    choose({ load, size, ready, down }) {
      const needed = load / target
      const measured = ready - down
      if (down > 0 && needed < measured) {
        // On the way down a copy without metrics counts as fully used or, for a number of jobs, as on target.
        const assumed = needed + down * (follows === 'queueLength' ? 1 : Math.max(1, 1 / target))
        return assumed >= ready * (1 - below) - slack ? size : Math.ceil(assumed - slack)
      }
      // Copies that are starting count as idle on the way up, and are left out on the way down.
      const isTolerated = needed >= measured * (1 - below) - slack && needed <= size * (1 + above) + slack
      return (above + below > 0 || down > 0) && isTolerated ? size : Math.max(0, Math.ceil(needed - slack))
    },
  }
}

/** The size of a pool: `sizing` of the thread pool, of the pool of a server, and of an autoscaler. */
export const sizing = defineDecision<SizingPolicy, SizingSettings, 'fixed' | 'target'>({
  name: 'sizing',
  form: '(observed) => size',
  example: `({ busy, waiting }) => {
  // Square-root staffing: the load, and a reserve that grows with its square root.
  return busy + 2 * Math.sqrt(busy) + (waiting > 0 ? 1 : 0)
}`,
  hooks: {
    choose: {
      expects: `a size of at most ${largestSize}`,
      accepts: (size) => typeof size === 'number' && size > -Infinity && size <= largestSize,
    },
  },
  builtIn: { fixed: ({ size }) => size, target: { start: trackTarget } },
})

/**
 * The parameters of a pool of threads that a policy may size.
 * @param size the name of the parameter with its size
 */
export const sizingParameters = (size: string) => ({
  sizing: policy(
    sizing,
    `Size of the pool: fixed, or set periodically by a policy of your own, starting from ${size}.`,
    ['fixed'],
  ),
  sizingInterval: duration('1s', 'Time between two decisions of a sizing policy.', { above: 0 }),
})

/** A pool of threads, as its sizing sees it. */
export interface SizedPool {
  size(): number
  waiting(): number
  /** Since the start of the run: the time that threads and cores were busy, s, and the jobs that have left. */
  totals(): { readonly busy: number; readonly cores: number; readonly left: number }
  resize(size: number): void
}

/** Lets a user's policy size a pool of threads. A fixed one is never asked. */
export function sizePool(
  sim: Simulation,
  p: {
    readonly sizing: string | Policy<SizingPolicy, SizingSettings>
    readonly sizingInterval: number
    readonly cores: number
  },
  pool: SizedPool,
): void {
  if (p.sizing === 'fixed') return
  const { choose } = startPolicy(sim, sizing, p.sizing, { name: 'sizing', settings: {} })
  const interval = p.sizingInterval
  let before = pool.totals()
  const decide = (): void => {
    const now = pool.totals()
    const size = pool.size()
    const busy = (now.busy - before.busy) / interval
    const throughput = (now.left - before.left) / interval
    const cpu = (now.cores - before.cores) / interval / p.cores
    before = now
    const wanted = choose({ size, ready: size, down: 0, busy, load: busy, waiting: pool.waiting(), throughput, cpu })
    pool.resize(Math.max(1, Math.ceil(wanted - slack)))
    sim.schedule(interval, decide)
  }
  sim.schedule(interval, decide)
}
