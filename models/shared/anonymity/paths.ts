import { math, type Quantiles, type RandomStream, type Simulation, type Tally } from '../../../engine/index.ts'
import { bandwidth, bytes, count, duration, durations, rate, type Resolved } from '../../definition.ts'
import { Pursuit } from './pursuit.ts'

/** Parameters of systems that send requests over paths of other nodes, alike in name, meaning and default. */
export const pathParameters = {
  rate: rate('10/s', 'Requests per second, a Poisson process, of one sender after another.'),
  members: count(1000, 'members', 'Members who may send, n.', { max: 10_000_000 }),
  linkRtt: duration('100ms', 'Round trip between two neighbours of a path, r.'),
  queueing: durations('deterministic(0)', 'Time that a request and its reply spend inside each node of a path, q.'),
  page: bytes('55kB', 'Size of a reply.'),
  bandwidth: bandwidth('unlimited', 'Bandwidth of each link of a path.'),
  sightings: count(1, 'paths', 'How often a path has to give its sender away for roundsToExpose.'),
}

/** What every such system measures. */
export const pathMetrics = {
  delay: { unit: 's', doc: 'Mean time from a request to the end of its reply, over a path that stands.' },
  medianDelay: { unit: 's', doc: 'Median of the delay of a message.', quantile: 0.5 },
  p90Delay: { unit: 's', doc: '90th percentile of the delay of a message.', quantile: 0.9 },
  entropy: { unit: 'bits', doc: 'What the observer lacks, in the mean, to know who sent a request: its entropy.' },
  effectiveSet: { unit: 'members', doc: 'As many members who are all equally suspect would hide a sender as well.' },
  links: { unit: 'links', doc: 'Mean length of a path, from the sender to the server.' },
  watched: { unit: '1', doc: 'Share of the paths that have a node of the observer.' },
  exposed: { unit: '1', doc: 'Share of the paths that point at their sender.' },
  exposedIfWatched: {
    unit: '1',
    doc: 'Share of the watched paths that point at their sender.',
    ratio: ['exposed', 'watched'],
  },
  found: { unit: '1', doc: 'Share of the senders at whom, in the end, more paths point than at anybody else.' },
  roundsToExpose: { unit: 'paths', doc: 'Mean number of paths until `sightings` of them have pointed at the sender.' },
  roundsToLead: {
    unit: 'paths',
    doc: 'Mean number of paths until more have pointed at the sender than at anybody else.',
  },
} as const

/** Paths over other nodes: what they cost their senders, and what an observer learns who has some of the nodes. */
export class Paths {
  readonly pursuit: Pursuit
  private readonly sim: Simulation
  private readonly p: Resolved<typeof pathParameters>
  private readonly waits: RandomStream
  private readonly delay: Tally
  private readonly delays: Quantiles
  private readonly links: Tally
  private readonly missing: Tally
  private readonly watched: Tally
  private readonly exposed: Tally

  /** @param rounds paths of one sender after which the observer names somebody */
  constructor(sim: Simulation, p: Resolved<typeof pathParameters>, rounds: number) {
    this.sim = sim
    this.p = p
    this.pursuit = new Pursuit(sim, rounds, p.sightings)
    this.waits = sim.stream('queueing')
    this.delay = sim.tally('delay')
    this.delays = sim.quantiles('delay')
    this.links = sim.tally('links')
    this.missing = sim.tally('missing bits')
    this.watched = sim.tally('watched paths')
    this.exposed = sim.tally('exposed paths')
  }

  /**
   * A request goes to the server and its reply comes back.
   * @param links from the sender to the server
   * @param transfer time that the bits of the reply take, s
   */
  ask(links: number, transfer: number): void {
    this.links.record(links)
    // Every link is connected first, and then asked.
    const delay = 2 * links * this.p.linkRtt + this.waitsAt(links - 1) + transfer
    this.sim.schedule(delay, () => {
      this.delay.record(delay)
      this.delays.record(delay)
    })
  }

  /** Time spent inside so many nodes, s. */
  waitsAt(nodes: number): number {
    const { queueing } = this.p
    let time = 0
    if (queueing.mean > 0) for (let i = 0; i < nodes; i++) time += queueing.sample(this.waits)
    return time
  }

  /**
   * What the observer makes of a path.
   * @param isWatched whether one of his nodes is on it
   * @param isExposed whether it points at its sender
   * @param bits minus the binary logarithm of the probability that he gives to the true sender
   */
  observe(isWatched: boolean, isExposed: boolean, bits: number): void {
    this.watched.record(isWatched ? 1 : 0)
    this.exposed.record(isExposed ? 1 : 0)
    this.missing.record(bits)
  }

  /** The responses of `pathMetrics`. */
  get responses(): Record<keyof typeof pathMetrics, number | Quantiles> {
    const { pursuit, watched, exposed, missing } = this
    return {
      delay: this.delay.mean,
      medianDelay: this.delays,
      p90Delay: this.delays,
      entropy: missing.mean,
      effectiveSet: math.pow(2, missing.mean),
      links: this.links.mean,
      watched: watched.sum / watched.count,
      exposed: exposed.sum / exposed.count,
      exposedIfWatched: exposed.sum / watched.sum,
      found: pursuit.found.mean,
      roundsToExpose: pursuit.untilExposed.mean,
      roundsToLead: pursuit.untilAhead.mean,
    }
  }
}
