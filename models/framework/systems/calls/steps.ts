import type { Law, Simulation } from '../../../../engine/index.ts'
import { type StepOf, targetOf } from '../../model/description.ts'
import { countLaw, sizeLaw } from '../../model/flat-calls.ts'
import { parseQuantity } from '../../values/quantity.ts'
import { type AbandonableCall, type CallContext, isWatchable, TimedCall } from './attempt.ts'
import { type Branch, calledBy, type Calls } from './calls.ts'
import { hop } from './hops.ts'
import { Job } from './job.ts'
import { Residents } from './residents.ts'
import { answer, failure, type Relay, type Service } from './service.ts'

/**
 * Turns the `calls` of a description into services. A group or a parallel stage becomes one service.
 * @param caller names the random streams and the time-outs
 * @param find gives the service for the name of a part
 */
export function wireSteps(
  sim: Simulation,
  caller: string,
  calls: StepOf | readonly StepOf[],
  find: (part: string) => Service,
): Calls {
  function target(name: string): Service {
    const [part, endpoint] = targetOf(name)
    const service = find(part)
    return endpoint === undefined ? service : new Path(service, (job) => service.call(addressed(job, endpoint)))
  }

  function group(steps: Calls, together: boolean): Service {
    return calledBy(sim, { name: `${caller}.groups`, calls: steps, together })
  }

  /** One draw decides among the steps, or for none of them. */
  function choice(steps: readonly StepOf[]): Service {
    const stream = sim.stream(`${caller}.choices`)
    const branches = steps.map((step) => {
      const { share = 1, ...always } = typeof step === 'string' ? { to: step } : step
      return { share, to: group([wire(always as StepOf)], false) }
    })
    return {
      name: `${caller}.groups`,
      get inside() {
        return branches.reduce((sum, { to }) => sum + to.inside, 0)
      },
      call(job) {
        let left = stream.uniform01()
        return branches.find(({ share }) => (left -= share) < 0)?.to.call(job) ?? answer(undefined)
      },
    }
  }

  function limited(service: Service, seconds: number): Service {
    const context: CallContext = {
      sim,
      late: failure(`${caller}.timeout`, 'timed-out'),
      cancels: 'nothing',
      onLate() {},
    }
    return new Path(service, (job) => new TimedCall(context, service, job, sim.deadline(seconds)).wait)
  }

  function sized(service: Service, size: Law): Service {
    const stream = sim.stream(`${caller}.call sizes`)
    return new Path(service, (job) => service.call(new Amended(job, { size: size.sample(stream) })))
  }

  /** The job is a new one, so that neither the deadline nor the end of its caller stops it. */
  function detached(service: Service): Service {
    return new Path(service, (job) => {
      const newJob = new Job(job.number, sim.now)
      newJob.describeAs(job)
      newJob.deadline = newJob.tried = newJob.served = undefined
      newJob.frame = job.frame?.detached?.()
      Residents.endWithHost(newJob, sim.enter(service.call(newJob), undefined))
      return answer(undefined)
    })
  }

  function wire(step: StepOf): Service | Branch {
    if (typeof step === 'string') return target(step)
    const { times, timeout, async, size, ...others } = step
    const called =
      'to' in step
        ? target(step.to)
        : 'calls' in step
          ? step.exclusive === true
            ? choice(step.calls)
            : group(step.calls.map(wire), false)
          : group(step.together.map(wire), true)
    const to = size === undefined ? called : sized(called, sizeLaw(size))
    const branch = {
      ...others,
      to: timeout === undefined ? to : hop(sim, 'timeout', limited(to, parseQuantity(String(timeout), 's'))),
      ...(times !== undefined && (typeof times === 'string' ? { count: countLaw(times) } : { times })),
    }
    if (async === true) return detached(group([branch], step.parallel === true))
    return step.parallel === true ? group([branch], true) : branch
  }

  return typeof calls === 'string' ? target(calls) : [calls].flat().map(wire)
}

/** A way to call a service, which looks like that service to a balancer. */
export class Path implements Service {
  readonly name: string
  readonly farEnd: Service
  readonly call: Service['call']
  readonly messageLink: Relay['messageLink']

  /** @param network on the way, if there is one */
  constructor(farEnd: Service, call: Service['call'], network?: Relay) {
    this.messageLink = network?.messageLink
    this.name = farEnd.name
    this.farEnd = farEnd
    this.call = call
  }

  get inside(): number {
    return this.farEnd.inside
  }
}

/** The job with an endpoint. One that has another is copied, because a retry or a parallel call may still read that. */
function addressed(job: Job, endpoint: string): Job {
  const own = job.endpoint === '' || job.endpoint === endpoint ? job : new Readdressed(job)
  own.endpoint = endpoint
  return own
}

/** A copy of a job that shares its state, so that a time-out upstream reaches it. */
export class Readdressed extends Job {
  /** Undefined while the constructor of `Job` sets the shared fields. */
  readonly original: Job | undefined

  static {
    for (const field of ['waits', 'dropped', 'isOver'] as const)
      Object.defineProperty(this.prototype, field, {
        get(this: Readdressed) {
          return this.original![field]
        },
        set(this: Readdressed, value: boolean) {
          if (this.original !== undefined) this.original[field] = value
        },
      })
  }

  constructor(job: Job) {
    super(job.number, job.enteredAt)
    this.describeAs(job)
    this.attempt = job.attempt
    this.original = job instanceof Readdressed ? job.original : job
  }
}

/** A job in a call that has a value of its own, such as its size. The other calls of its caller keep theirs. */
export class Amended extends Readdressed {
  private readonly whole: Job

  constructor(whole: Job, own: Partial<Pick<Job, 'size' | 'callerGate'>>) {
    super(whole)
    this.whole = whole
    Object.assign(this, own)
  }

  /** See `AbandonableCall`. */
  watch(watcher: Parameters<AbandonableCall['watch']>[0]): void {
    if (isWatchable(this.whole)) this.whole.watch(watcher)
  }
}
