import { count, type Resolved, share } from '../../definition.ts'
import { pathParameters } from '../../shared/anonymity/paths.ts'

export const parameters = {
  ...pathParameters,
  corrupt: count(100, 'members', 'Members who belong to the observer, c.', { min: 0 }),
  forwardProbability: share(
    0.75,
    'Probability that a member passes a request on to another one and not to the server, p.',
    { below: 1 },
  ),
  rounds: count(1, 'paths', 'Paths of one sender after which the observer names somebody.'),
}

export type Settings = Resolved<typeof parameters>
