import type { Gate, ProcessBody } from '../../../engine/index.ts'
import { FaultGate } from '../../../models/framework/systems/calls/fault-gate.ts'
import type { Service } from '../../../models/framework/systems/calls/service.ts'
import { Remote } from '../../../models/parts/remote/part.ts'

/**
 * The path of a connection from the user's code to its server. The server is the called part, or the first part behind
 * it that is no `remote` (a part that models a network).
 */
export class Route {
  readonly server: Service
  /** The fault state (crashed, partitioned) of those parts on the path that faults can strike. */
  readonly gates: readonly FaultGate[]
  private readonly networks: Remote[] = []

  constructor(called: Service) {
    let part = called
    for (; part instanceof Remote; part = part.next) this.networks.push(part)
    this.server = part
    this.gates = [...this.networks, part].flatMap((one) => FaultGate.of(one) ?? [])
  }

  /** The gate of the first part on the way that is down. */
  get outage(): FaultGate | undefined {
    return this.gates.find(({ up }) => !up.isOpen)
  }

  private get partition(): Gate | undefined {
    return this.gates.find(({ way }) => !way.isOpen)?.way
  }

  /** Waits until all parts on the way are up. */
  *restart(): ProcessBody<void> {
    for (let down; (down = this.outage) !== undefined;) yield* down.up
  }

  /** Carries a message that is no job, such as a handshake. It takes the time of the networks, waits for partitions to end, and is never lost. */
  *carry(direction: 'there' | 'back', bytes: number): ProcessBody<void> {
    for (let cut; (cut = this.partition) !== undefined;) yield* cut
    for (const network of this.networks) yield* network[direction].carry(bytes)
  }
}
