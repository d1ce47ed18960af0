import { count, type Resolved, share } from '../../framework/model/definition.ts'
import { pathParameters } from '../../algorithms/anonymity/paths.ts'

export const parameters = {
  ...pathParameters,
  corrupt: count(100, 'members', 'Number of members controlled by the adversary, c.', { min: 0 }),
  forwardProbability: share(
    0.75,
    'Probability that a member forwards a request to another member instead of the server, p.',
    { below: 1 },
  ),
  rounds: count(1, 'paths', 'Number of paths of one sender that the adversary observes before guessing.', {
    max: 1_000_000,
  }),
}

export type Settings = Resolved<typeof parameters>
