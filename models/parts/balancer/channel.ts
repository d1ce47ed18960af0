/**
 * The balancer's side of policies with two sides: replies, probes and notes. A probe or a note takes the route of a call, through
 * the hosts, networks and faults on the way. It is sent once, waits for a pause, and is lost where a call would fail or be cut off.
 */
import type { Simulation } from '../../../engine/index.ts'
import { PolicyError } from '../../framework/model/policy/start.ts'
import { copyOfNote } from '../../framework/policies/note.ts'
import { type Caller, type Carry, type Exchange, messageSize } from '../../framework/systems/calls/exchange.ts'
import type { Reply, Responder } from '../../framework/systems/calls/exchange.ts'
import { FaultGate } from '../../framework/systems/calls/fault-gate.ts'
import { hosts } from '../../framework/systems/calls/host.ts'
import { poolOf } from '../../framework/systems/calls/seen.ts'
import { type Outcome, type Relay, type Service, statusOf } from '../../framework/systems/calls/service.ts'
import { Path } from '../../framework/systems/calls/steps.ts'

/** A part of the way. Between two hosts, the message has a name. */
type Leg = (...carried: [...Parameters<Carry>, name: string]) => void

/** Where a policy runs. */
export interface Origin {
  /** The balancer, or the copy of a service whose client it is. Its host is known only after it has been made. */
  part(): Service
  /** Whether the caller that it belongs to is down or cut off. */
  isOwnerDown?: boolean
  /** Why nothing can pass between this policy and its servers, if that is so. */
  readonly problem?: string | undefined
}

/** What a policy does when something arrives from one server. */
interface Receiver {
  readonly received: ((note: unknown) => void) | undefined
  readonly probed: ((reply: Reply, latency: number) => void) | undefined
}

/** The paths and networks in front of a server, and then the server. */
function routeTo(service: Service): Relay[] {
  const route: Relay[] = []
  for (let at: Relay | undefined = service; at; at = at instanceof Path ? at.farEnd : at.messageLink?.next)
    route.push(at)
  return route
}

/** Whether a station has an admission policy, which is shown the caller of each job. */
export const isAdmitting = (service: Service): boolean =>
  (routeTo(service).at(-1) as { readonly responder?: { readonly admitter: unknown } }).responder?.admitter !== undefined

/** A balancer as the admission policy of a server sees it. A getter in an object literal would give each a shape of its own. */
class CallerView implements Caller {
  readonly send: Caller['send']
  readonly #origin: Origin

  constructor(origin: Origin, send: Caller['send']) {
    this.#origin = origin
    this.send = send
    Object.freeze(this)
  }

  get name(): string {
    return this.#origin.part().name
  }
}

/** Between one balancer and one of its servers. */
export class Channel {
  private readonly sim: Simulation
  private readonly origin: Origin
  private readonly receiver: Receiver
  private readonly service: Service
  /** Undefined if the server cannot take part. */
  private readonly responder: Responder | undefined
  /** Made on demand, as are the legs: most of the many pairs of balancers and servers only pass calls. */
  private view: Caller | undefined = undefined
  private legs: readonly Leg[] | undefined = undefined
  private isOpen = true

  constructor(sim: Simulation, origin: Origin, service: Service, receiver: Receiver) {
    this.sim = sim
    this.origin = origin
    this.receiver = receiver
    this.service = service
    this.responder = origin.problem === undefined ? this.route.at(-1)!.openResponder?.() : undefined
    if (receiver.received !== undefined) this.require('has "received"').subscribe(this.caller, true)
  }

  /** The balancer, as the admission policy of the server sees it. */
  get caller(): Caller {
    return (this.view ??= new CallerView(this.origin, (note) => {
      const copy = copyOfNote(note)
      if (this.receiver.received !== undefined) this.send('note', () => this.receiver.received!(copy))
    }))
  }

  private get route(): readonly Relay[] {
    return routeTo(this.service)
  }

  /** It is closed when the balancer is gone, or no longer has this server. */
  setOpen(isOpen: boolean): void {
    this.isOpen = isOpen
    if (this.receiver.received !== undefined) this.responder!.subscribe(this.caller, isOpen)
  }

  /** What a call carries; undefined if the server cannot take part. */
  exchange(): Exchange | undefined {
    const { responder: server } = this
    return server && { server, channel: this, note: undefined, reply: undefined }
  }

  /** The reply that has come with the outcome of a call. One of a server that cannot take part fails when it is read. */
  replyOf(exchange: Exchange | undefined, outcome: Outcome): Reply | undefined {
    if (outcome !== undefined && statusOf(outcome) === undefined) return undefined
    if (exchange !== undefined) return exchange.reply
    const unknown = { get: () => this.require('reads a reply') }
    return Object.defineProperties({}, { inside: unknown, wait: unknown, work: unknown, note: unknown }) as Reply
  }

  get hearsProbes(): boolean {
    return this.receiver.probed !== undefined
  }

  probe(): void {
    const responder = this.require('sends a probe')
    const since = this.sim.now
    this.send('probe', () => {
      const reply = responder.probe()
      this.send('reply to probe', () => this.receiver.probed!(reply, this.sim.now - since))
    })
  }

  /** Capacity analysis would predict an endless backlog at a server that takes every job, although `dispatch` may reject some. */
  requireLimit(): void {
    const server = poolOf(this.route.at(-1)!.name)
    if (!this.require('has "dispatch"').mayReject)
      throw new PolicyError(
        `a balancing policy has "dispatch", which needs a server that can reject jobs. Give ${server} a queueLimit or an admission policy`,
      )
  }

  /** @param action of the policy, for the message */
  private require(action: string): Responder {
    if (this.responder !== undefined) return this.responder
    const problem =
      this.origin.problem ??
      `${poolOf(this.route.at(-1)!.name)} cannot answer. Let the balancer call stations or the copies of one service, directly or through remote`
    throw new PolicyError(`a balancing policy ${action}, but ${problem}`)
  }

  /** Delivers in an event of its own, even if no time passes. */
  private send(name: 'note' | 'probe' | 'reply to probe', onDelivered: () => void): void {
    const isBack = name !== 'probe'
    const legs = (this.legs ??= this.makeLegs())
    const cross = (crossed: number): void => {
      if (crossed < legs.length)
        legs[isBack ? legs.length - 1 - crossed : crossed]!(isBack, () => cross(crossed + 1), name)
      else this.sim.schedule(0, () => this.isOpen && onDelivered())
    }
    if (this.isOpen) cross(0)
  }

  private makeLegs(): Leg[] {
    const balancer = this.origin.part()
    const legs: Leg[] = [(_, next) => !this.origin.isOwnerDown && FaultGate.carry(balancer, true, next)]
    let host = hosts.get(balancer)
    for (const part of this.route) {
      const from = host
      const to = hosts.get(part)
      if (to !== undefined && to !== from) {
        if (from === undefined)
          throw new PolicyError(
            `${poolOf(balancer.name)} runs on the hosts of all its callers, so a probe or a note has no one place. Give it copies: per-caller, or name it under place of the network`,
          )
        legs.push((isBack, arrive, name) => {
          const message = { name, arrive }
          if (isBack) to.send(from, messageSize, message)
          else from.send(to, messageSize, message)
        })
        host = to
      }
      legs.push((isBack, next) => FaultGate.carry(part, isBack, next))
      if (part.messageLink !== undefined) legs.push(part.messageLink.carry)
    }
    return legs
  }
}
