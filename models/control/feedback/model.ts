import { math, Order } from '../../../engine/index.ts'
import { defineModel } from '../../definition.ts'
import { erlangC } from '../../contract/formulas/erlang.ts'
import { controllerOf } from './controllers.ts'
import { parameterProblem, dependsOn, parameters, type Settings } from './parameters.ts'
import { growth, overshoot, settling } from './response.ts'
import { formulas, serversNeeded } from './theory.ts'

export default defineModel({
  name: 'control/feedback',
  title: 'A loop that adds and removes servers',
  source:
    'Hellerstein, Diao, Parekh and Tilbury, Feedback Control of Computing Systems (2004); Kubernetes documentation, Horizontal Pod Autoscaling',
  parameters,
  dependsOn,
  metrics: {
    servers: { unit: 'servers', doc: 'Servers that run at the end.' },
    error: { unit: '1', doc: 'Share of the servers needed that is missing at the end; below 0 there are too many.' },
    settling: { unit: 'samples', doc: 'Samples until servers stay within 2 % of their largest distance from the end.' },
    overshoot: { unit: '1', doc: 'How far it goes beyond what is needed, over the way there.' },
    growth: { unit: '1', doc: 'Factor between changes one sample apart: below 1 it settles, at 1 it swings for ever.' },
    changes: { unit: 'orders', doc: 'Orders that differ from the one before.' },
  },
  theory: formulas,
  run: { horizon: 3000, replications: 3 },
  check: parameterProblem,
  build(sim, p) {
    const decide = controllerOf(p)
    const response: number[] = []
    let ordered = p.start / p.plantGain
    let changes = 0
    // Servers that run, and those that are on their way to, since a time.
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
      // Whoever looks at that instant sees nothing of it yet.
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

/** Servers that the metric asks for: as many times those that run as it is above its target. */
function demand(p: Settings, running: number): number {
  if (p.goal === 'utilisation') return p.load / p.target
  return (Math.max(1, running) * (erlangC(Math.floor(running), p.load) ?? 1)) / p.target
}
