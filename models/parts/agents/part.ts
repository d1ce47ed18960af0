import type { RandomStream, Simulation } from '../../../engine/index.ts'
import { calledBy, type Calls } from '../../systems/calls/calls.ts'
import { clientSigns, type ClientsSeen } from '../../systems/calls/clients-seen.ts'
import { type PartOptions, readOptions } from '../../systems/parts/options.ts'
import { type Connections, definePart } from '../../systems/parts/part.ts'
import { poolOf, sharedBy } from '../../systems/calls/seen.ts'
import { Arrivals } from '../../shared/clients/arriving.ts'
import { byClassOfClients, describer } from '../../shared/clients/asking.ts'
import { Crew } from './crew.ts'
import { flow, stops } from './flow.ts'
import { check, parameters } from './parameters.ts'
import { AgentsSeen, metrics } from './seen.ts'
import { Task, type Workplace } from './task.ts'

/** LLM agents: each works on a task in turns, with tool calls between them and a context that grows. */
export class Agents {
  readonly name: string
  readonly seen: AgentsSeen
  /** Called when the last agent has stopped. */
  onDone: (() => void) | undefined = undefined
  private readonly source: Arrivals | Crew

  /** @param options.calls the model; or a list of the model and the parts that each tool call calls */
  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    const { name, calls, together, classes, byClass } = options
    const p = readOptions(name, parameters, options, check)
    const list = Array.isArray(calls) ? (calls as Extract<Calls, readonly unknown[]>) : undefined
    const stream = (of: string): RandomStream => sim.stream(`${name}.${of}`)
    // Negative, because other clients use their keys as ids.
    const ids = sharedBy(sim, 'segment ids', () => ({ last: 0 }))
    this.name = name
    this.seen = sharedBy(sim, name, (pool) => new AgentsSeen(sim, pool, classes))
    const at: Workplace = {
      sim,
      p,
      seen: this.seen,
      model: calledBy(sim, { name, calls: list ? list[0] && [list[0]] : calls }),
      tools:
        list && list.length > 1 ? calledBy(sim, { name: `${name}.tools`, calls: list.slice(1), together }) : undefined,
      streams: {
        turns: stream('turns'),
        prompts: stream('first prompts'),
        outputs: stream('outputs'),
        calls: stream('parallel calls'),
        tools: stream('tool times'),
        keys: stream('tool keys'),
        results: stream('tool results'),
      },
      systemPrompt: sharedBy(sim, `${poolOf(name)} system prompt`, () => --ids.last),
      describe: describer(sim, { name, class: p.class, priority: p.priority, classes, byClass }),
      newId: () => --ids.last,
      sent: 0,
    }
    const { rate, pace } = p
    this.source =
      rate === undefined
        ? new Crew(name, at, () => this.onDone?.())
        : new Arrivals(sim, name, { rate, pace }, () => void sim.spawn(new Task(at).run()))
  }

  /** The metrics of the calls of one class; undefined if the agents have no such class. */
  seenOf(name: string): ClientsSeen | undefined {
    return this.seen.byClass?.get(name)
  }

  /** Factor by which `rate` is multiplied or, without one, the number of agents. */
  get pace(): number {
    return this.source.pace
  }

  set pace(pace: number) {
    this.source.pace = pace
  }
}

const fixed = { rate: 'none' } as const

export default definePart({
  name: 'agents',
  title: 'LLM agents: tasks of many turns, with tool calls between them and a growing context',
  parameters,
  metrics,
  byClass: { parameters: ['priority'], metrics: byClassOfClients.metrics },
  dependsOn: {
    agents: fixed,
    tasks: fixed,
    rampUp: fixed,
    think: { ...fixed, tasks: { not: 1 } },
    pace: { rate: { not: 'none' } },
    summaryTokens: { compactAt: { not: 'unlimited' } },
  },
  looksAt: () => ({}),
  signs: { ...clientSigns, taskSuccess: { below: 0.95, says: 'tasks fail' } },
  flow,
  stops,
  check,
  calls: 'required',
  isCalled: false,
  suffers: ['load'],
  make: (sim, options) => new Agents(sim, options),
})
