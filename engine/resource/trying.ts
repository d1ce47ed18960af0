import type { Baulked, Preempted, Rejected, Reneged } from '../errors.ts'
import type { Waitable } from '../process/waitable.ts'
import { type Refusal, Request, type ServerRequest } from './request.ts'
import { Service } from './service.ts'

/** What `tryAcquire` and `tryServe` return: a wait whose result is undefined if the request is not served. */
export interface Trying<T> extends Waitable<T | undefined>, Pick<ServerRequest, 'priority' | 'changePriority'> {
  /** Why it was not served: what `acquire` or `serve` would have thrown. */
  readonly refusal: Baulked | Rejected | Reneged | Preempted | undefined
}

/** A request that keeps its refusal and resumes its waiter with undefined, instead of throwing. */
export class TryingRequest extends Request {
  refusal: unknown = undefined

  override denyEntry(refusal: Refusal): void {
    this.tellOf(refusal)
  }

  protected override tellOf(refusal: unknown): void {
    this.refusal = refusal
    this.tell(this.waiter!)
    this.waiter!.arrival = undefined
  }
}

/** The same for a whole visit. */
export class TryingService extends Service {
  refusal: unknown = undefined

  override denyEntry(refusal: Refusal): void {
    this.tellOf(refusal)
  }

  protected override tellOf(refusal: unknown): void {
    this.refusal = refusal
    this.tell(this.waiter!)
    this.waiter!.arrival = undefined
  }
}
