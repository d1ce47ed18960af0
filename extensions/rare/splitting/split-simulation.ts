import { type EventListKind, Fingerprint, type RandomStream, Simulation } from '../../../engine/index.ts'
import { getOrInsert } from '../../../models/framework/values/maps.ts'
import { Draws, groupOf, type Phase, type Replacement, type Sampler, samplers, type Site } from './draws.ts'
import { FedStream, PathGenerator } from './generator.ts'

type SitesOfStream = Readonly<Record<Sampler, Site>>

/**
 * The sites of all streams of a model, which its simulations share. A site is one sampler on the streams whose names
 * differ only in their numbers. It says in which phases its variates are redrawn when splitting clones a run.
 */
export class Sites {
  private readonly barred: ReadonlySet<string>
  private readonly byName = new Map<string, SitesOfStream>()
  private count = 0

  /** @param barred the groups that are not redrawn */
  constructor(barred: readonly string[]) {
    this.barred = new Set(barred)
  }

  /** The sites of a stream, by its name: one for each sampler. */
  of(stream: string): SitesOfStream {
    const { byName } = this
    const known = byName.get(stream)
    if (known !== undefined) return known
    const family = stream.replaceAll(/\d+/g, '#')
    const sites = getOrInsert(byName, family, () => this.make(family))
    // A model may name a stream after each customer.
    if (byName.size < 10_000) byName.set(stream, sites)
    return sites
  }

  private make(family: string): SitesOfStream {
    const site = (sampler: Sampler): Site => {
      const name = `${family}: ${sampler}`
      const allows = (phase: Phase): boolean => !this.barred.has(groupOf(name, phase))
      const fresh = allows('fresh')
      const running = allows('running')
      const scaled = allows('scaled')
      // Most uniforms are choices, which take effect at once.
      const waiting = sampler !== 'uniform01' && allows('waiting')
      return { id: this.count++, name, sampler, fresh, waiting, running, scaled }
    }
    return Object.fromEntries(samplers.map((sampler) => [sampler, site(sampler)])) as SitesOfStream
  }
}

/** A simulation whose random numbers can be reseeded at any point, and whose variates are followed and can be replaced. */
export class SplitSimulation extends Simulation {
  /** The one source of random numbers for all its streams, so that a single reseeding changes them all. */
  readonly generator = new PathGenerator()
  /** Hash of the past: `Draws` adds its distributions, `PathRun` its instants and levels. */
  readonly signature = new Fingerprint()
  /** Keeps track of the variates that are drawn, and substitutes the `replacements`. */
  readonly draws: Draws
  private readonly sites: Sites
  private readonly followed = new Map<string, RandomStream>()

  constructor(seed: string, sites: Sites, replacements: readonly Replacement[], eventList: EventListKind) {
    super({ seed, eventList })
    const { events } = this.scheduler
    const draws = new Draws(events, this.signature, replacements)
    this.draws = draws
    this.sites = sites
    // The methods are replaced on this one list, so that ordinary runs pay nothing. The ladder's `insert` calls `insertKept`.
    const { insert, insertKept } = events
    // Every alarm is then inserted as an ordinary event.
    events.linkAlarm = () => false
    if (eventList === 'heap') {
      events.insert = (time, order, action) => {
        draws.scheduled(time)
        return insert.call(events, time, order, action)
      }
    }
    events.insertKept = (time, order, slot) => {
      draws.scheduled(time)
      insertKept.call(events, time, order, slot)
    }
  }

  override get isSplit(): boolean {
    return true
  }

  override stream(name: string): RandomStream {
    return getOrInsert(this.followed, name, () => new FollowedStream(this, name, this.sites.of(name)))
  }
}

/** Tells `Draws` of each variate. */
class FollowedStream extends FedStream {
  private readonly plain: FedStream
  private readonly draws: Draws
  private readonly sites: SitesOfStream

  constructor({ seed, generator, draws }: SplitSimulation, name: string, sites: SitesOfStream) {
    super(seed, name, generator)
    this.plain = new FedStream(seed, name, generator)
    this.draws = draws
    this.sites = sites
  }

  override uniform01(): number {
    return this.draws.note(this.sites.uniform01, 0, 0, this.plain.uniform01())
  }

  override uniform(low: number, high: number): number {
    return this.draws.note(this.sites.uniform, low, high, this.plain.uniform(low, high))
  }

  override exponential(mean: number): number {
    return this.draws.note(this.sites.exponential, mean, 0, this.plain.exponential(mean))
  }

  override normal(mean: number, sd: number): number {
    return this.draws.note(this.sites.normal, mean, sd, this.plain.normal(mean, sd))
  }

  override lognormal(mean: number, cv: number): number {
    return this.draws.note(this.sites.lognormal, mean, cv, this.plain.lognormal(mean, cv))
  }

  override gamma(shape: number, scale: number): number {
    return this.draws.note(this.sites.gamma, shape, scale, this.plain.gamma(shape, scale))
  }

  override erlang(k: number, mean: number): number {
    return this.draws.note(this.sites.erlang, k, mean, this.plain.erlang(k, mean))
  }

  override hyperexponential(mean: number, cv: number): number {
    return this.draws.note(this.sites.hyperexponential, mean, cv, this.plain.hyperexponential(mean, cv))
  }

  override pareto(shape: number, minimum: number): number {
    return this.draws.note(this.sites.pareto, shape, minimum, this.plain.pareto(shape, minimum))
  }

  override weibull(shape: number, scale: number): number {
    return this.draws.note(this.sites.weibull, shape, scale, this.plain.weibull(shape, scale))
  }
}
