import { count, rate, type Resolved, share } from '../../framework/model/definition.ts'
import { mixParameters } from '../../algorithms/anonymity/mix.ts'

export const parameters = {
  rate: rate('10/s', 'Poisson arrival rate of messages from all members together, lambda.'),
  ...mixParameters,
  members: count(1000, 'members', 'Number of members (possible senders), n.', { max: 10_000_000 }),
  online: share(1, 'Probability, q, that a member is online when another sends; if q < 1, intersection attacks work.'),
  rounds: count(
    1,
    'messages',
    'Number of messages from one sender, r, that an intersection attack observes before the remaining possible senders are counted.',
    { max: 1_000_000 },
  ),
}

export type Settings = Resolved<typeof parameters>
