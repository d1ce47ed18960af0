import type { EventHandle, RandomStream, Simulation } from '../../../engine/index.ts'
import type { Resolved } from '../../contract/model.ts'
import { Copies } from '../../contract/parts/copies.ts'
import { type PartOptions, readOptions } from '../../contract/parts/options.ts'
import { definePart } from '../../contract/parts/part.ts'
import { observations } from '../../contract/parts/seen.ts'
import { amount, choice, count, duration, durations } from '../../definition.ts'
import { followed, loadMeter, type Scaled } from './load.ts'
import { Starter } from './starter.ts'

const parameters = {
  follows: choice(followed, {
    default: 'utilisation',
    doc: 'Metric of the station that drives scaling, averaged over its copies since the last scaling decision.',
  }),
  target: amount('60%', '1', 'Target value per copy of the metric that drives scaling.', { above: 0 }),
  startUp: durations('1min', 'Start-up time: how long a new copy takes until it accepts calls.'),
  coolDown: duration('1min', 'Time between scaling decisions.', { above: 0 }),
  min: count(1, 'copies', 'Minimum number of copies; 0: scale to zero, and start a copy on the next job.', { min: 0 }),
  max: count('unlimited', 'copies', 'Maximum number of copies that the autoscaler may run.'),
}

const metrics = {
  copies: { unit: 'copies', doc: 'Time-average number of copies, including those that are starting up.' },
  starts: { unit: '1/s', doc: 'Copies launched per second.' },
}

const observe = observations(
  (sim, name) => ({ started: sim.counter(`${name}.starts`), count: sim.timeWeighted(`${name}.copies`) }),
  { copies: ({ count }) => count.mean, starts: ({ started }) => started.rate },
)

type Options = PartOptions<typeof parameters> & { readonly name: string; readonly scales: Copies<Scaled> }

/** Adds and removes copies of a station to hold a target utilisation. */
export class Autoscaler {
  readonly name: string
  readonly seen: ReturnType<typeof observe>
  private readonly sim: Simulation
  private readonly scaled: Copies<Scaled>
  private readonly p: Resolved<typeof parameters>
  private readonly load: ReturnType<typeof loadMeter>
  private readonly starts: RandomStream
  /** Copies that are starting, the youngest last. */
  private starting: readonly EventHandle[] = []
  private readonly starter: Starter | undefined

  constructor(sim: Simulation, options: Options) {
    const { name, scales } = options
    const p = readOptions(name, parameters, options)
    if (p.min > p.max) throw new RangeError(`${name}.min is ${p.min} and ${name}.max is ${p.max}: expected min <= max.`)
    if (!(scales instanceof Copies)) throw new RangeError(`${name}.scales is missing: expected copies of a station.`)
    this.name = name
    this.sim = sim
    this.scaled = scales
    this.p = p
    this.load = loadMeter(sim, p.follows)
    this.starts = sim.stream(`${name}.startUp`)
    this.seen = observe(sim, name)
    this.seen.count.set(scales.members.length)
    this.starter = p.min === 0 ? new Starter(sim, scales, () => this.startOne()) : undefined
    if (this.starter !== undefined) scales.standIn = this.starter
    this.wait()
  }

  private wait(): void {
    this.sim.schedule(this.p.coolDown, () => this.decide())
  }

  private decide(): void {
    const { members } = this.scaled
    const { target, min, max } = this.p
    const load = this.load(members)
    if (load !== undefined) {
      // 0.1 + 0.2 of a target of 0.3 are one copy, and not a bit more.
      const needed = Math.ceil(load / target - 1e-9)
      this.adjust(Math.min(max, Math.max(min, needed)) - members.length - this.starting.length)
    }
    // Without any copies the next job begins it all again.
    if (this.scaled.members.length > 0) this.wait()
  }

  /** Adds copies, or takes as many away: first those that are only starting. */
  private adjust(by: number): void {
    for (let i = 0; i < by; i++) this.add()
    for (let i = 0; i < -by; i++) {
      const youngest = this.starting.at(-1)
      if (youngest === undefined) this.scaled.remove()
      else {
        this.sim.cancel(youngest)
        this.starting = this.starting.slice(0, -1)
      }
      this.seen.count.add(-1)
    }
  }

  private add(): void {
    this.seen.started.increment()
    this.seen.count.add(1)
    const handle = this.sim.schedule(this.p.startUp.sample(this.starts), () => {
      this.starting = this.starting.filter((one) => one !== handle)
      this.scaled.add()
      if (this.scaled.members.length === 1) this.beginAgain()
      this.starter?.copyIsUp()
    })
    this.starting = [...this.starting, handle]
  }

  private beginAgain(): void {
    this.load(this.scaled.members)
    this.wait()
  }

  /** A job has found no copy. */
  private startOne(): void {
    if (this.starting.length === 0) this.add()
  }
}

export default definePart({
  name: 'autoscaler',
  title: 'Adds and removes copies of a station to hold a target utilisation',
  parameters,
  metrics,
  looksAt: () => ({}),
  calls: 'nobody',
  isCalled: false,
  refersTo: {
    scales: {
      doc: 'the station to scale',
      part: 'station',
      hasCopies: true,
      keeps: { least: 'min', most: 'max', mean: 'copies' },
    },
  },
  make: (sim, { others, ...options }) =>
    new Autoscaler(sim, { ...options, scales: others!['scales'] as Copies<Scaled> }),
})
