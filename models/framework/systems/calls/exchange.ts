/** What passes between the policy of a balancer and a server besides jobs. `balancer/channel.ts` and `station/responder.ts` are the two sides. */

/** What a server says of itself in a reply, or in the answer to a probe. */
export interface Reply {
  /** The server's jobs, waiting or in service, without the one that it answers. */
  readonly inside: number
  /** How long the job waited there, s. For a probe: the last job that it has served, or 0. */
  readonly wait: number
  /** The service time of that job, without its calls, s; 0 if it was rejected. */
  readonly work: number
  /** What the admission policy of the server has added. */
  readonly note: unknown
}

/** A balancer as the admission policy of one server knows it. It stays the same object while that may choose the server. */
export interface Caller {
  /** Such as `pick.2`; for the client of a service, the name of its copy. */
  readonly name: string
  /** Sends a copy of a note to `received` of its policy. It takes the time of the network, and may be lost. */
  send(note?: unknown): void
}

/** The side of a server. */
export interface Responder {
  /** Whether it has a limit or an admission policy. */
  readonly mayReject: boolean
  /** The answer to a probe. */
  probe(): Reply
  /** A balancer begins or ceases to receive notes. */
  subscribe(caller: Caller, subscribes: boolean): void
}

/** One call from a balancer to a server. All copies of its job refer to it, until that server takes it. */
export interface Exchange {
  readonly server: Responder
  readonly channel: { readonly caller: Caller }
  /** On the request. */
  note: unknown
  /** Set when the server answers. The answer may still be lost. */
  reply: Reply | undefined
}

/** A network in front of a service. It calls back when a probe or a note has crossed it, and never if that is lost. */
export type Carry = (isBack: boolean, onDelivered: () => void) => void

/** The size of a probe, of its answer and of a note, bytes. */
export const messageSize = 100
