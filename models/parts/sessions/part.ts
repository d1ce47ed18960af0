import type { Simulation, Tally, TimeWeighted } from '../../../engine/index.ts'
import type { Responses } from '../../framework/model/declaration.ts'
import { calledBy } from '../../framework/systems/calls/calls.ts'
import { requestMetrics } from '../../framework/metrics/account.ts'
import { onRunEnd } from '../../framework/metrics/run-end.ts'
import { accountOf, ClientAccount } from '../../framework/systems/calls/client-account.ts'
import { type PartOptions, readOptions } from '../../framework/systems/parts/options.ts'
import { definePart, type Connections } from '../../framework/systems/parts/part.ts'
import { arrivalPattern, law } from '../../framework/model/definition.ts'
import { Arrivals, arrivingParameters } from '../../algorithms/clients/arriving.ts'
import { byClassOfClients, describer } from '../../algorithms/clients/asking.ts'
import { keyOfPrefix, needPrompt, tokensSent } from '../../algorithms/clients/prompting.ts'
import { ThinkingClients, thinkingParameters } from '../../algorithms/clients/thinking.ts'
import { changingLoad, coveredByRequests } from '../../framework/systems/parts/formulas.ts'
import { valuesOf } from '../../framework/values/durations.ts'
import type { Law } from '../../../engine/index.ts'

const parameters = {
  rate: arrivalPattern({ default: 1, doc: 'Arrival rate of new sessions.' }),
  ...arrivingParameters,
  requests: law({
    default: 'geometric(0.1)',
    unit: 'requests',
    doc: 'Distribution of the number of requests per session, rounded to a whole number >= 1.',
  }),
  ...thinkingParameters,
}

const metrics = {
  ...requestMetrics,
  sessions: { unit: 'sessions', best: 'none', doc: 'Time-average number of active sessions.' },
  meanSession: {
    unit: 's',
    best: 'none',
    doc: 'Mean duration of a session, from its first request to its last response.',
  },
} as const

/** User sessions: clients arrive, send a series of requests with think times between them, and leave. */
export class Sessions {
  readonly name: string
  readonly seen: SessionsSeen
  private readonly source: Arrivals

  constructor(sim: Simulation, options: PartOptions<typeof parameters> & Connections) {
    const { name } = options
    const { rate, pace, requests, think } = readOptions(name, parameters, options)
    const seen = accountOf(sim, options, SessionsSeen)
    const clients = new ThinkingClients(sim, name, calledBy(sim, options), seen, think, describer(sim, options))
    const lengths = sim.stream(`${name}.lengths`)
    this.name = name
    this.seen = seen
    const onLeave = (enteredAt: number): void => seen.leave(sim.now - enteredAt)
    this.source = new Arrivals(sim, name, { rate, pace }, () => {
      seen.enter()
      clients.enter(Math.max(1, Math.round(requests.sample(lengths))), false, onLeave)
    })
  }

  /** The metrics of the requests of one class; undefined if the clients have no such class. */
  seenOf(name: string): ClientAccount | undefined {
    return this.seen.byClass?.get(name)
  }

  /** Factor by which `rate` is multiplied. */
  get pace(): number {
    return this.source.pace
  }

  set pace(pace: number) {
    this.source.pace = pace
  }
}

class SessionsSeen extends ClientAccount implements Responses<typeof metrics> {
  private readonly underWay: TimeWeighted
  private readonly times: Tally

  constructor(sim: Simulation, name: string, classes?: readonly string[]) {
    super(sim, name, classes)
    this.underWay = sim.timeWeighted(`${name}.sessions`)
    this.times = sim.tally(`${name}.session`)
    onRunEnd(sim, { visits: { name, open: () => this.underWay.level } })
  }

  enter(): void {
    this.underWay.add(1)
  }

  /**
   * A session has ended.
   * @param after its duration, s
   */
  leave(after: number): void {
    this.underWay.add(-1)
    this.times.record(after)
  }

  get sessions(): number {
    return this.underWay.mean
  }

  get meanSession(): number {
    return this.times.mean
  }
}

/** The exact mean number of requests of a session, which rounds what it draws; undefined if it is not known. */
function meanRequests(requests: Law): number | undefined {
  const { name, mean, variance } = requests
  const values = variance === 0 ? [[mean, 1] as const] : name === 'empirical' ? valuesOf(requests) : undefined
  if (values === undefined) return name === 'geometric' || name === 'zipf' ? mean : undefined
  const weighted = (of: (value: number) => number): number =>
    values.reduce((total, [value, weight]) => total + weight * of(value), 0)
  return weighted((value) => Math.max(1, Math.round(value))) / weighted(() => 1)
}

export default definePart({
  name: 'sessions',
  title: 'User sessions: clients arrive, send a series of requests, and leave',
  parameters,
  dependsOn: needPrompt,
  metrics,
  byClass: byClassOfClients,
  looksAt: (p) => keyOfPrefix(p),
  flow: (p) => ({
    begins: p.pace * p.rate.rate * Math.max(1, p.requests.mean),
    session: { requests: Math.max(1, p.requests.mean), think: p.think.mean },
    pattern: p.rate.times(p.pace),
    ...tokensSent(p),
  }),
  formulas: {
    covers: ['rate', 'pace', 'requests', 'think', ...coveredByRequests],
    role({ requests, think }, { flow: { pattern } }) {
      if (pattern?.isPoisson !== true) return changingLoad
      const each = meanRequests(requests)
      return each === undefined
        ? 'the formulas hold only with requests that are constant, geometric, Zipf or empirical with listed values'
        : { source: { rate: pattern.rate * each, think, requests: each } }
    },
    metrics: {
      meanLatency: 'meanLatency',
      success: 'success',
      throughput: 'throughput',
      meanSession: 'meanSession',
      sessions: 'sessions',
    },
  },
  calls: 'required',
  isCalled: false,
  suffers: ['load'],
  make: (sim, options) => new Sessions(sim, options),
})
