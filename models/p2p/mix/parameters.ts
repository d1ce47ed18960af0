import { count, rate, type Resolved, share } from '../../definition.ts'
import { mixParameters } from '../../shared/anonymity/mix.ts'

export const parameters = {
  rate: rate('10/s', 'Poisson arrival rate of messages from all members together, lambda.'),
  ...mixParameters,
  members: count(1000, 'members', 'Number of members (possible senders), n.', { max: 10_000_000 }),
  online: share(1, 'Probability that a member is online when another sends, b; below 1 allows an intersection attack.'),
  rounds: count(1, 'messages', 'Number of messages of one sender after which the suspects are counted, r.'),
}

export type Settings = Resolved<typeof parameters>
