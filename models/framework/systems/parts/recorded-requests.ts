import type { ProcessBody, Simulation } from '../../../../engine/index.ts'
import type { System } from '../../model/description.ts'
import type { MessageRecord, RecordedOperation } from '../../network/record/record.ts'
import { withOwnFrame } from '../calls/hops.ts'
import type { Job } from '../calls/job.ts'
import { poolOf } from '../calls/seen.ts'
import type { Outcome, Service } from '../calls/service.ts'
import { attemptOf } from '../calls/crossing.ts'
import { clientsOf, type Site, Span, traceRequests } from './span.ts'

interface Request {
  readonly sim: Simulation
  readonly record: MessageRecord
  readonly operation: RecordedOperation
}

/** Keeps the step of its call, which the event that ends a wait in a queue does not have. */
class RecordedSpan extends Span {
  private readonly request: Request
  private readonly parent: RecordedSpan | undefined
  private readonly attempt: object | undefined
  private isAbandoned = false

  constructor(request: Request, job: Job, parent?: RecordedSpan, called = '') {
    super()
    const { sim, record } = request
    const attempt = attemptOf(job)
    const since = sim.now
    this.request = request
    this.parent = parent
    this.attempt = attempt
    record.keep(this)
    if (parent === undefined || attempt === parent.attempt) return
    attempt?.watch((_, isLate) => {
      this.isAbandoned = true
      if (!isLate) return
      record.resume(parent)
      record.timedOut(this, `request to ${called}`, job.host?.id ?? request.operation.host, since)
      record.keep(parent)
    })
  }

  child(job: Job, site?: Site): Span {
    // A job gets its host on the way to its first call.
    if (this.parent === undefined && job.host !== undefined) this.request.operation.host = job.host.id
    this.goOn()
    return new RecordedSpan(this.request, job, this, site && poolOf(site.name))
  }

  branch<T>(job: Job, call: (job: Job) => ProcessBody<T>): ProcessBody<T> {
    return this.child(job).trace(withOwnFrame(job), call)
  }

  protected end(outcome: Outcome | null): void {
    const { sim, record, operation } = this.request
    if (outcome === null && this.parent !== undefined) return
    const message = record.step?.message
    // The members of a batch end with the reply to another.
    if (message?.ended === sim.now && message.operation !== operation) record.join(this)
    else this.goOn()
    if (this.parent === undefined) record.end(outcome !== undefined, operation)
    else if (!this.isAbandoned) record.keep(this.parent)
    else if (outcome === undefined) record.answered(this)
  }

  /** Goes on from a message of its request that has just arrived, or else from where it was. */
  private goOn(): void {
    const { sim, record, operation } = this.request
    const message = record.step?.message
    if (message?.ended === sim.now && message.operation === operation) record.keep(this)
    else record.resume(this)
  }
}

/** Makes each request of a system's clients an operation of a record. Call it before the system is built. */
export function recordRequests(sim: Simulation, record: MessageRecord, system: System): void {
  function* request(job: Job, clients: string, next: Service): ProcessBody<Outcome> {
    const operation = record.begin(clients, 0)
    return yield* new RecordedSpan({ sim, record, operation }, job).trace(job, (same) => next.call(same))
  }
  traceRequests(sim, clientsOf(system), request)
}
