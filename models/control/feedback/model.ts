import { math, Order } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { erlangC } from '../../contract/formulas/erlang.ts'
import { controllerOf } from './controllers.ts'
import { parameterProblem, dependsOn, parameters, type Settings } from './parameters.ts'
import { growth, overshoot, settling } from './response.ts'
import { formulas, serversNeeded } from './theory.ts'

export default defineModel({
  name: 'control/feedback',
  title: 'A feedback loop that adds and removes servers',
  source:
    'Hellerstein, Diao, Parekh and Tilbury, Feedback Control of Computing Systems (2004); Kubernetes documentation, Horizontal Pod Autoscaling',
  parameters,
  dependsOn,
  metrics: {
    servers: { unit: 'servers', doc: 'Number of servers running at the end of the run.' },
    error: { unit: '1', doc: 'Final shortfall of servers, as a fraction of those required; negative for a surplus.' },
    settling: { unit: 'samples', doc: 'Settling time: number of samples until the server count stays in a 2 % band.' },
    overshoot: {
      unit: '1',
      doc: 'Peak overshoot of the server count, as a fraction of the step from the initial to the required count.',
    },
    growth: { unit: '1', doc: 'Ratio of each change in server count to the one before; below 1 the loop settles.' },
    changes: { unit: 'orders', doc: 'Number of times that the controller changes the requested server count.' },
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
    let [from, to, since] = [p.start, p.start, 0]
    const running = (): number => to + (from === to ? 0 : (from - to) * math.exp((since - sim.now) / p.lag))
    function take(order: number): void {
      from = running()
      to = p.plantGain * order
      since = sim.now
    }

    function look(): void {
      sim.schedule(p.sample, look)
      const servers = running()
      response.push(servers)
      const order = decide(servers, demand(p, servers))
      if (Math.abs(order - ordered) > 1e-9 * order) changes++
      ordered = order
      // A sample taken at that same instant does not see the change yet.
      sim.schedule(p.startUp, () => take(order), Order.late)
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
