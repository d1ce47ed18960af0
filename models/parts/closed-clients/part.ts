import type { Simulation } from '../../../engine/index.ts'
import { calledBy } from '../../framework/systems/calls/calls.ts'
import { requestMetrics } from '../../framework/metrics/account.ts'
import { accountOf, clientSigns, ClientAccount } from '../../framework/systems/calls/client-account.ts'
import { type PartOptions, readOptions } from '../../framework/systems/parts/options.ts'
import { definePart, type Connections } from '../../framework/systems/parts/part.ts'
import { mostClients, population } from '../../framework/parameters/arrivals/population.ts'
import { choice } from '../../framework/model/definition.ts'
import { byClassOfClients, describer } from '../../algorithms/clients/asking.ts'
import { keyOfPrefix, needPrompt, tokensSent } from '../../algorithms/clients/prompting.ts'
import { ThinkingClients, thinkingParameters } from '../../algorithms/clients/thinking.ts'
import { followWave } from './wave.ts'
import { changingLoad, coveredByRequests } from '../../framework/systems/parts/formulas.ts'

const parameters = {
  number: population({ default: 10, doc: 'Number of clients, N: constant, or changing in steps or ramps.' }),
  ...thinkingParameters,
  starts: choice(['thinking', 'calling'], 'How clients start: with a think time, or all sending a request at once.'),
}

/** Closed-loop clients with think time: a slow system receives fewer requests. */
export class ClosedClients {
  readonly name: string
  readonly seen: ClientAccount
  private readonly clients: ThinkingClients

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    const { name } = options
    const { number, starts, think } = readOptions(name, parameters, options)
    this.name = name
    this.seen = accountOf(sim, options, ClientAccount)
    const clients = new ThinkingClients(sim, name, calledBy(sim, options), this.seen, think, describer(sim, options))
    const thinks = starts === 'thinking'
    if (typeof number === 'number') for (let i = 0; i < number; i++) clients.enter(Infinity, thinks)
    else clients.follow(number.clients, thinks)
    this.clients = clients
    if (!thinks) followWave(sim, name, clients, typeof number === 'number' ? number : number.clients.at(sim.now), think)
  }

  /** The metrics of the requests of one class; undefined if the clients have no such class. */
  seenOf(name: string): ClientAccount | undefined {
    return this.seen.byClass?.get(name)
  }

  /** Divides the think time, from the next response on. */
  get pace(): number {
    return this.clients.pace
  }

  set pace(pace: number) {
    this.clients.pace = pace
  }
}

export default definePart({
  name: 'closed-clients',
  title: 'Closed-loop clients with think time',
  parameters,
  dependsOn: needPrompt,
  metrics: requestMetrics,
  byClass: byClassOfClients,
  looksAt: (p) => keyOfPrefix(p),
  signs: clientSigns,
  failsAlone: () => true,
  // Clients without think time are meant to saturate the system.
  flow(p) {
    const { number, think } = p
    const changing = typeof number === 'number' ? {} : { numbers: number.clients }
    const startsAtOnce = p.starts === 'calling'
    return { clients: { number: mostClients(number), think: think.mean, startsAtOnce, ...changing }, ...tokensSent(p) }
  },
  formulas: {
    covers: ['number', 'think', 'starts', ...coveredByRequests],
    role: ({ number, think }) =>
      typeof number === 'number' ? { source: { population: number, think } } : changingLoad,
    metrics: { meanLatency: 'meanLatency', success: 'success', throughput: 'throughput' },
  },
  calls: 'required',
  isCalled: false,
  suffers: ['load'],
  make: (sim, options) => new ClosedClients(sim, options),
})
