import { math, Order } from '../../../engine/index.ts'
import { defineModel } from '../../framework/model/definition.ts'
import { erlangC } from '../../framework/formulas/erlang.ts'
import { largest } from '../../framework/values/extremes.ts'
import { dependsOn, parameterProblem, parameters, type Settings } from './parameters.ts'
import { formulas, serversNeeded } from './theory.ts'

export default defineModel({
  name: 'control/feedback',
  title: 'A feedback loop that adds and removes servers',
  source:
    'Hellerstein, Diao, Parekh and Tilbury, Feedback Control of Computing Systems (2004); Kubernetes documentation, Horizontal Pod Autoscaling',
  labels: `startUp: Start-up time; min: Minimum servers; max: Maximum servers; start: Initial servers
    sample: Sampling interval; growth: Growth of the oscillation; settling: Settling time`,
  parameters,
  dependsOn,
  metrics: {
    servers: { unit: 'servers', best: 'none', doc: 'Number of servers running at the end of the run.' },
    error: {
      unit: '1',
      min: -Infinity,
      kind: 'number',
      best: 'none',
      doc: 'Final shortfall of servers, as a fraction of those required; negative for a surplus.',
    },
    settling: {
      unit: 'samples',
      best: 'smallest',
      doc: 'Settling time: number of samples until the server count stays in a 2 % band.',
    },
    overshoot: {
      unit: '1',
      kind: 'number',
      best: 'smallest',
      doc: 'Peak overshoot of the server count, as a fraction of the step from the initial to the required count.',
    },
    growth: {
      unit: '1',
      kind: 'number',
      best: 'none',
      doc: 'Ratio of each change in server count to the one before; below 1 the loop settles.',
    },
    changes: {
      unit: 'orders',
      best: 'smallest',
      doc: 'Number of times that the controller changes the requested server count.',
    },
  },
  theory: formulas,
  run: { horizon: 3000, replications: 3 },
  check: parameterProblem,
  build(sim, p) {
    const decide = controllerOf(p)
    const response: number[] = []
    let ordered = p.start / p.plantGain
    let changes = 0
    // The number of servers moves from `from` towards `to`, starting at time `since`.
    let from = p.start
    let to = p.start
    let since = 0
    const running = (): number => to + (from === to ? 0 : (from - to) * math.exp((since - sim.now) / p.lag))
    function applyOrder(order: number): void {
      from = running()
      to = p.plantGain * order
      since = sim.now
    }

    /** One turn of the loop: samples the servers and orders a new number. Traces show its events under this name. */
    function look(): void {
      sim.schedule(p.sample, look)
      const servers = running()
      response.push(servers)
      const order = decide(servers, demand(p, servers))
      if (Math.abs(order - ordered) > 1e-9 * order) changes++
      ordered = order
      // A sample taken at that same instant does not see the change yet.
      sim.schedule(p.startUp, () => applyOrder(order), Order.late)
    }
    look()

    const needed = serversNeeded(p)
    return () => ({
      servers: response.at(-1)!,
      error: 1 - response.at(-1)! / needed,
      settling: settling(response),
      overshoot: overshoot(response, needed),
      growth: growth(response),
      changes,
    })
  },
})

/** Servers that the metric calls for: the number running times the ratio of the metric to its target. */
function demand(p: Settings, running: number): number {
  if (p.goal === 'utilisation') return p.load / p.target
  return (Math.max(1, running) * (erlangC(Math.floor(running), p.load) ?? 1)) / p.target
}

/** Returns the number of servers to request, given the number running and the number that the metric calls for. */
type Controller = (running: number, needed: number) => number

/** A new controller for each run, because most keep their last output as state. */
function controllerOf(p: Settings): Controller {
  let ordered = p.start / p.plantGain
  const within = (order: number): number => Math.min(p.max, Math.max(p.min, order))
  switch (p.controller) {
    case 'proportional':
      return (running, needed) => within(p.gain * (needed - running))
    case 'integral':
      return (running, needed) => (ordered = within(ordered + p.integralGain * (needed - running)))
    case 'pi':
      return (running, needed) => {
        const missing = needed - running
        ordered = within(ordered + p.integralGain * missing)
        return within(ordered + p.gain * missing)
      }
    case 'hpa':
      return (running, needed) => {
        const isNear = Math.abs(needed - running) <= (p.tolerance + 1e-9) * running
        // Subtracting 1e-9 keeps (0.1 + 0.2) / 0.3 from being rounded up to two servers.
        return (ordered = isNear ? ordered : within(Math.ceil(needed - 1e-9)))
      }
    case 'threshold':
      return (running, needed) => {
        const change = needed > running ? 1 : needed < (1 - p.tolerance) * running ? -1 : 0
        return (ordered = within(ordered + change))
      }
  }
}

/** A loop has settled once it stays within this fraction of its largest deviation. */
const SETTLED = 0.02
/** Steps this small relative to the largest are rounding errors. */
const NEGLIGIBLE = 1e-6
/** A last step above this fraction of the largest means that the loop stopped abruptly instead of decaying. */
const ABRUPT = 0.01

/**
 * How far a loop overshoots the required value, as a fraction of the step.
 * @param values the servers that ran at each sample, here and below
 */
function overshoot(values: readonly number[], needed: number): number {
  const stepSize = needed - values[0]!
  return stepSize === 0 ? 0 : values.reduce((most, value) => Math.max(most, (value - needed) / stepSize), 0)
}

/**
 * Long-run growth factor of the steps per sample: below 1 the loop settles, at 1 it oscillates forever. Compares the
 * steps of the second half with those of the first.
 */
export function growth(values: readonly number[]): number {
  const steps = values.slice(1).map((value, i) => Math.abs(value - values[i]!))
  const longest = largest(steps)
  const count = steps.findLastIndex((step) => step > NEGLIGIBLE * longest) + 1
  const half = Math.floor(count / 2)
  // A loop that does nothing more after a large step has settled at once.
  const stopsDead = count < 0.9 * steps.length && steps[count - 1]! > ABRUPT * longest
  if (half === 0 || stopsDead) return 0
  const before = steps.slice(count - 2 * half, count - half)
  const after = steps.slice(count - half, count)
  return math.pow(largest(after) / largest(before), 1 / half)
}

/**
 * Number of samples until the response stays within 2 % of its largest distance from its final value, interpolated
 * exponentially between samples. Undefined if it never does.
 */
export function settling(values: readonly number[]): number | undefined {
  const deviations = values.map((value) => Math.abs(value - values.at(-1)!))
  const limit = SETTLED * largest(deviations)
  if (limit === 0) return 0
  const outside = deviations.findLastIndex((deviation) => deviation > limit)
  if (outside > 0.9 * values.length) return undefined
  const from = deviations[outside]!
  const to = deviations[outside + 1]!
  return outside + (to === 0 ? 1 : math.ln(limit / from) / math.ln(to / from))
}
