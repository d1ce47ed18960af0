import type { Job } from '../../systems/calls/job.ts'
import type { Service } from '../../systems/calls/service.ts'

/** A service as one balancer knows it. */
export class Server {
  readonly name: string
  readonly service: Service
  /** The calls of this balancer that are in progress there; counted only by a balancer that follows its calls. */
  readonly connections = { inside: 0 }
  /** What policies compare. */
  readonly load: { readonly inside: number }
  /** As given in `weights`. */
  fullWeight = 1
  /** Less than the full weight during a slow start. */
  weight = 1
  isBackup = false
  isEjected = false
  /** Smooth weighted round-robin: by how much it is behind its share of the turns. */
  credit = 0
  /** Peak EWMA of its latency, s, and when that was last updated, s. */
  latency = 0
  latencyAt = 0

  /** @param countsOwn whether its load is the calls of this balancer, and not all jobs inside the service */
  constructor(service: Service, countsOwn: boolean) {
    this.name = service.name
    this.service = service
    this.load = countsOwn ? this.connections : service
  }
}

/** Picks the server for each job. */
export interface Policy {
  /** Is told the servers in rotation, at least one, and all servers, whenever these change. */
  meet?(available: readonly Server[], servers: readonly Server[]): void
  /** @param servers the list of those in rotation, or a part of it; at least one */
  choose(servers: readonly Server[], job: Job): Server
}
