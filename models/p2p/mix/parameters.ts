import { count, rate, type Resolved, share } from '../../definition.ts'
import { mixParameters } from '../../shared/anonymity/mix.ts'

export const parameters = {
  rate: rate('10/s', 'Messages of all members per second, a Poisson process, lambda.'),
  ...mixParameters,
  members: count(1000, 'members', 'Members who may send, n.', { max: 10_000_000 }),
  online: share(1, 'Probability that one is online when another sends; below 1 the observer watches who is, b.'),
  rounds: count(1, 'messages', 'Messages of one sender after which the observer counts who is still suspect, r.'),
}

export type Settings = Resolved<typeof parameters>
