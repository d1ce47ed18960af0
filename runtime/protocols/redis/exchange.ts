import type { Job } from '../../../models/systems/calls/job.ts'
import type { Call } from './execute.ts'

/** A command from its sending to its reply, or a pushed message. */
export class Exchange {
  /** On whose behalf the code reads the reply. */
  readonly request: Job | undefined
  call: Call | undefined = undefined
  job: Job | undefined = undefined
  /** What has become of the command: undefined while it is on its way or waits at the part. */
  fate: 'served' | 'lost' | { readonly error: string } | undefined = undefined
  reply = ''
  /** Trips through the network that its reply still waits for. */
  trips = 1

  constructor(request: Job | undefined) {
    this.request = request
  }
}
