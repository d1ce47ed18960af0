import { later, type ProcessBody, type RandomStream, type Simulation } from '../../../engine/index.ts'
import { type OpenWork, openWorkOf } from '../../framework/metrics/open-work.ts'
import { classMix } from '../../framework/parameters/class-mix.ts'
import type { Resolved } from '../../framework/model/declaration.ts'
import { orWord } from '../../framework/parameters/parameter.ts'
import { type CallContext, TimedCall } from '../../framework/systems/calls/attempt.ts'
import { Copies } from '../../framework/systems/calls/copies.ts'
import { FaultGate } from '../../framework/systems/calls/fault-gate.ts'
import { hosts } from '../../framework/systems/calls/host.ts'
import { Job } from '../../framework/systems/calls/job.ts'
import { type PartOptions, readOptions } from '../../framework/systems/parts/options.ts'
import { definePart } from '../../framework/systems/parts/part.ts'
import { withPresets } from '../../framework/systems/parts/presets.ts'
import { observations } from '../../framework/systems/calls/seen.ts'
import { failure, type Outcome, type Service } from '../../framework/systems/calls/service.ts'
import { failureKinds, isAmong } from '../../algorithms/retry/failures.ts'
import { boolean, count, duration } from '../../framework/model/definition.ts'
import { presets } from './presets.ts'

const timeout = duration('1s', 'Time-out of a health check; cannot exceed the interval between checks.', { above: 0 })

const checkKeys = {
  every: duration('10s', 'Interval between the starts of two health checks of a service.', { above: 0 }),
  timeout: { ...orWord('interval', timeout), default: timeout.default },
  misses: count(3, 'checks', 'Consecutive failed checks that take a service out of rotation.', { unlimited: true }),
  passes: count(1, 'checks', 'Consecutive successful checks that put a service back into rotation.'),
  failsOpen: boolean({
    default: true,
    doc: 'Whether the balancer may still use unhealthy services when too few are healthy; if false, it never does.',
  }),
  failOn: failureKinds('The failures that fail a check.'),
  class: classMix('Class of the checks, by which stations can give them a service time of their own.'),
}

const parameters = withPresets(checkKeys, presets)

const check = ({ class: mix }: Resolved<typeof checkKeys>): string | undefined =>
  mix.length > 1 ? `class has ${mix.length} names: expected one, as all checks are alike.` : undefined

const metrics = {
  avoided: {
    unit: 'services',
    best: 'none',
    doc: 'Time-average number of services taken out of rotation as unhealthy.',
  },
  failed: { unit: '1', kind: 'share', best: 'smallest', doc: 'Fraction of health checks that fail.' },
} as const

const observe = observations(
  (sim, name) => ({
    checks: sim.counter(`${name}.checks`),
    failures: sim.counter(`${name}.failures`),
    out: sim.timeWeighted(`${name}.avoided`),
  }),
  { avoided: ({ out }) => out.mean, failed: ({ failures, checks }) => failures.count / checks.count },
)

type Options = PartOptions<typeof parameters> & {
  readonly name: string
  readonly watches: Service | Copies
  readonly tells: { avoid(service: Service, avoids: boolean, failsOpen: boolean): void }
}

/** How the checks of one service went. */
interface Record {
  isAvoided: boolean
  /** Consecutive checks that contradict `isAvoided`. */
  against: number
}

/** Probes services periodically, and takes those that fail out of a balancer. */
export class HealthCheck {
  readonly name: string
  readonly seen: ReturnType<typeof observe>
  private readonly sim: Simulation
  private readonly watched: Service | Copies
  private readonly balancer: Options['tells']
  private readonly p: Resolved<typeof parameters>
  private readonly phases: RandomStream
  private readonly calling: CallContext
  private asked = 0
  private readonly work: OpenWork | undefined

  constructor(sim: Simulation, options: Options) {
    const { name, watches, tells } = options
    const p = readOptions(name, parameters, options, check)
    if (p.timeout !== undefined && p.timeout > p.every)
      throw new RangeError(
        `${name}.timeout is ${p.timeout} s and ${name}.every ${p.every} s: expected timeout <= every.`,
      )
    for (const word of ['watches', 'tells'] as const)
      if (options[word] === undefined) throw new RangeError(`${name}.${word} is missing: expected a part.`)
    this.name = name
    this.sim = sim
    this.watched = watches
    this.balancer = tells
    this.p = p
    this.phases = sim.stream(`${name}.phases`)
    this.calling = { sim, late: failure(name, 'timed-out'), cancels: 'all', onLate: () => {} }
    this.seen = observe(sim, name)
    this.work = openWorkOf(sim)
    const begin = (service: Service): void => void sim.spawn(this.watch(service), { daemon: true })
    if (watches instanceof Copies) watches.forEach(begin)
    else begin(watches)
  }

  private *watch(service: Service): ProcessBody {
    const { sim, p } = this
    const record: Record = { isAvoided: false, against: 0 }
    yield* sim.delay(this.phases.uniform01() * p.every)
    while (this.isThere(service)) {
      const next = later(sim.now, p.every)
      if (this.isRunning && !this.work?.isEnding) {
        const outcome = yield* this.ask(service)
        if (this.isRunning) this.judge(service, record, outcome)
      }
      yield* sim.until(next)
    }
    // The copy has been removed, so it no longer counts as avoided.
    if (record.isAvoided) this.avoid(service, record)
  }

  /** It stands still while the host of its balancer is down. */
  private get isRunning(): boolean {
    return hosts.get(this)?.isUp !== false
  }

  private isThere(service: Service): boolean {
    return !(this.watched instanceof Copies) || this.watched.members.includes(service)
  }

  private ask(service: Service): ProcessBody<Outcome> {
    const { sim, p } = this
    const job = new Job(this.asked++, sim.now)
    job.kind = p.class[0]?.name ?? 'check'
    job.isProbe = true
    const host = hosts.get(this)
    if (host !== undefined) job.host = host
    return new TimedCall(this.calling, service, job, sim.deadline(p.timeout ?? p.every)).wait
  }

  private judge(service: Service, record: Record, outcome: Outcome): void {
    const { misses, passes, failOn } = this.p
    // A check that only connects passes at a slow server, but not at one that cannot be reached.
    const isCutOff = failOn.includes('down') && FaultGate.isUnreachable(service, hosts.get(this))
    const isWell = outcome === undefined || !(isCutOff || isAmong(outcome, failOn))
    this.seen.checks.increment()
    if (!isWell) this.seen.failures.increment()
    if (isWell !== record.isAvoided) record.against = 0
    else if (++record.against >= (isWell ? passes : misses)) this.avoid(service, record)
  }

  /** Takes a service out of rotation, or puts it back. */
  private avoid(service: Service, record: Record): void {
    record.isAvoided = !record.isAvoided
    record.against = 0
    this.seen.out.add(record.isAvoided ? 1 : -1)
    this.balancer.avoid(service, record.isAvoided, this.p.failsOpen)
  }
}

export default definePart({
  name: 'health-check',
  title: 'Probes services, and removes failing ones from a load balancer',
  parameters,
  metrics,
  looksAt: () => ({}),
  affects: ({ failsOpen }) => ({ failsClosed: !failsOpen }),
  formulas: 'it sends probes and takes copies out of rotation',
  calls: 'nobody',
  isCalled: false,
  refersTo: {
    watches: { doc: 'the part to check, with all its copies', isProbed: true },
    tells: { doc: 'the balancer that should avoid unhealthy services', part: 'balancer' },
  },
  check,
  make: (sim, { others, ...options }) =>
    new HealthCheck(sim, { ...options, ...(others as unknown as Pick<Options, 'watches' | 'tells'>) }),
})
