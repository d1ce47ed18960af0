import { Preempted, SimulationError, type Baulked, type Rejected, type Reneged } from '../errors.ts'
import { Order } from '../time/order.ts'
import { Request, type AcquireOptions, type Refusal, type ServerRequest, type Servers } from './request.ts'

/** Options of `request`. */
export interface RequestOptions extends AcquireOptions {
  /**
   * Called if the request is refused: synchronously if it cannot join the queue, in a separate event if it is pushed
   * out later or reneges. Without it, the resource only counts the refusal.
   */
  onRefused?: (reason: Baulked | Rejected | Reneged) => void
  /** Called when the granted servers are preempted; required where that can happen. */
  onPreempted?: (reason: Preempted) => void
}

/**
 * Runs the callbacks of a resource in a loop, not recursively: one may release servers that are granted to the next,
 * and a long queue of customers who leave at once would overflow the stack.
 */
export class Callbacks {
  private running = false
  private readonly due: CallbackRequest[] = []

  /** Calls the `onGranted` of a request: at once or, if a callback is running, after it. */
  run(request: CallbackRequest): void {
    if (this.running) {
      this.due.push(request)
      return
    }
    this.running = true
    try {
      request.tellGranted()
      while (this.due.length > 0) this.due.shift()!.tellGranted()
    } finally {
      this.running = false
    }
  }
}

/** A request without a process: a callback is called at the grant. */
export class CallbackRequest extends Request {
  declare readonly options: RequestOptions
  private readonly onGranted: (lease: ServerRequest) => void
  private readonly callbacks: Callbacks
  /** Whether `resource.enter` has returned. No callback runs before, since the resource may be in mid-update. */
  private entered = false
  /** Whether `onGranted` has been called. */
  private heard = false

  constructor(
    resource: Servers,
    callbacks: Callbacks,
    onGranted: (lease: ServerRequest) => void,
    options: RequestOptions,
  ) {
    super(resource, options)
    this.callbacks = callbacks
    this.onGranted = onGranted
  }

  /** Asks for the servers. */
  enter(): void {
    this.resource.enter(this)
    this.entered = true
    this.tellGranted()
  }

  /** Asks for the servers once more, after they have been released. */
  enterAgain(): void {
    this.told = this.entered = this.heard = false
    this.enter()
  }

  /** Calls `onRefused` instead of throwing, which would cost more than ten requests. */
  override denyEntry(refusal: Refusal): void {
    this.told = true
    this.options.onRefused?.(refusal)
  }

  override grant(): void {
    this.endPatience()
    this.told = true
    this.since = this.resource.sim.now
    this.holding = true
    if (this.entered) this.callbacks.run(this)
  }

  /** Calls `onGranted` if the request holds its servers. */
  tellGranted(): void {
    // It may have been given up or preempted meanwhile.
    if (!this.holding) return
    this.heard = true
    this.onGranted(this)
  }

  /** Releases the servers, or leaves the queue. */
  override release(units?: number): void {
    if (this.holding) {
      if (!this.heard && units === undefined) this.resource.unheard(this)
      super.release(units)
    } else if (!this.told) {
      this.told = true
      this.endPatience()
      this.resource.abandon(this)
    }
  }

  override revoke(by: Request | undefined): void {
    const { onPreempted } = this.options
    const { name, sim } = this.resource
    if (onPreempted === undefined) {
      throw new SimulationError(
        `Resource "${name}" at t=${sim.now} s preempts a request that cannot be notified: give request(...) the ` +
          'option onPreempted.',
      )
    }
    this.holding = false
    const reason = new Preempted(name, this.since, by && by.holder)
    sim.schedule(0, () => onPreempted(reason), Order.before)
  }

  protected override tellOf(error: Rejected | Reneged): void {
    const { onRefused } = this.options
    this.told = true
    if (onRefused !== undefined) this.resource.sim.schedule(0, () => onRefused(error))
  }
}
