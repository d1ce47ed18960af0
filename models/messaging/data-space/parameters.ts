import { count, rate, type Resolved } from '../../definition.ts'

export const parameters = {
  outRate: rate('1/s', 'Tuples per second that producers leave, a Poisson process, lambda.'),
  inRate: rate('1/s', 'Consumers per second who want to take one, a Poisson process, mu.'),
  rdRate: rate('0.1/s', 'Readers per second, who leave what they read.'),
  kinds: count(1, 'kinds', 'Kinds of tuples, each as frequent as any other; who asks for one takes no other.'),
  room: count(10, 'tuples', 'Tuples that the space keeps at most, K; one more is refused.', { unlimited: true }),
  places: count(10, 'consumers', 'Consumers who may wait for a tuple, K; one more is refused.', {
    min: 0,
    unlimited: true,
  }),
}

export type Settings = Resolved<typeof parameters>
